import type { ChildProcess } from 'node:child_process';

/** Sets whether a child process, with its channel, keeps this program running. An idle one should not. */
export function keepRunning(child: ChildProcess, isNeeded: boolean): void {
  if (isNeeded) {
    child.ref();
    child.channel?.ref();
  } else {
    child.unref();
    child.channel?.unref();
  }
}
