import { spawn, spawnSync, type ChildProcess, type SpawnOptions } from 'node:child_process';

type DeathSignal = 'KILL' | 'TERM';

let hasSetpriv: boolean | undefined;

/**
 * Starts a program in a session of its own, so that Ctrl-C does not reach it. The program gets `signal` when this
 * process ends in any way. Call this from the main thread: Linux sends the signal when the calling thread ends.
 */
export function spawnTied(
  program: string,
  args: readonly string[],
  signal: DeathSignal,
  options: Pick<SpawnOptions, 'cwd' | 'env' | 'stdio'>,
): ChildProcess {
  const tie = ['--pdeathsig', signal, '--'];
  // macOS has no setpriv, and that of BusyBox lacks this option.
  hasSetpriv ??= spawnSync('setpriv', [...tie, 'true'], { stdio: 'ignore', timeout: 5_000 }).status === 0;
  if (hasSetpriv) return spawn('setpriv', [...tie, program, ...args], { ...options, detached: true });
  const child = spawn(program, args, { ...options, detached: true });
  startWatchdog(child, signal);
  return child;
}

/** The watchdog is a shell that waits for the end of a pipe, which the kernel closes together with this process. */
function startWatchdog(child: ChildProcess, signal: DeathSignal): void {
  if (child.pid === undefined) return;
  const watchdog = spawn('/bin/sh', ['-c', `read -r line; kill -s ${signal} ${child.pid}`], {
    env: {},
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
  });
  // Without a shell, the child runs untied.
  watchdog.on('error', () => undefined);
  watchdog.unref();
  // Another process may get the child's id afterwards.
  child.once('exit', () => watchdog.kill('SIGKILL'));
}
