import { spawn } from 'node:child_process';
import { dirname } from 'node:path';
import type { Logger } from 'pino';
import type { ImportFailure } from '../../model/importing/import-job.js';
import type { Importer, ImporterOutcome } from '../../model/importing/importer.js';
import { machineMemory } from '../../platform/machine-memory.js';
import { packagePath } from '../../platform/package-path.js';
import { proxySettings } from '../../platform/proxy/outgoing-proxy.js';
import { Refusal } from '../../rpc/refusal.js';
import { patientTarget } from './patient-target.js';
import type { ToImporter, ToNode } from './process-messages.js';

const program = packagePath('dist/program/importer.js');
const mebibyte = 1_024 * 1_024;
/** Of the importer's heap. It sorts the messages on the disk, so most exports need a tenth of this. */
const maxHeapBytes = 2_048 * mebibyte;
/** Milliseconds without a message after which the process is killed. Longer than a call waits for the cluster. */
const stallTimeout = 600_000;

/** Runs the importer in a child process, so that no export can block the node's event loop or use up its memory. */
export function processImporter(logger: Pick<Logger, 'error'>, heapBytes = defaultHeap()): Importer {
  return async (task, { signal, onProgress, ...link }) => {
    signal.throwIfAborted();
    const target = patientTarget(link.target, signal);
    const child = spawn(
      process.execPath,
      [`--max-old-space-size=${Math.floor(heapBytes / mebibyte)}`, program],
      {
        // The system's temporary folder is often in memory.
        env: { ...process.env, MALLOC_ARENA_MAX: '2', TMPDIR: dirname(task.path) },
        stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
        serialization: 'advanced',
      },
    );
    const send = (message: ToImporter) => void child.send(message, () => undefined);
    const answer = async ({ id, name, request }: Extract<ToNode, { type: 'call' }>) => {
      try {
        send({ type: 'result', id, result: await target[name](request as never) });
      } catch (cause) {
        if (signal.aborted) return;
        const { error } = Refusal.from(cause);
        if (error.reason === 'INTERNAL') logger.error({ err: error.cause }, 'a step of an import failed');
        send({ type: 'refusal', id, reason: error.reason, message: error.message });
      }
    };
    return new Promise((resolve) => {
      const end = (outcome: ImporterOutcome): void => {
        clearTimeout(watchdog);
        signal.removeEventListener('abort', onAbort);
        child.removeAllListeners('message');
        child.kill('SIGKILL');
        resolve(outcome);
      };
      const fail = (failure: ImportFailure, detail: string) => end({ failure, detail });
      const onAbort = () => fail('internal', 'The importer was stopped.');
      const watchdog = setTimeout(
        () => fail('internal', `The importer made no progress for ${stallTimeout / 60_000} minutes.`),
        stallTimeout,
      );
      signal.addEventListener('abort', onAbort);
      child.on('message', (message: ToNode) => {
        watchdog.refresh();
        if (message.type === 'call') void answer(message);
        else if (message.type === 'progress') onProgress(message.step, message.part);
        else end(message.outcome);
      });
      child.on('error', ({ message }) => fail('internal', `The importer could not be started: ${message}`));
      child.on('exit', (status, killedBy) => {
        // V8 aborts when its heap is full, and the kernel kills when the machine's memory is.
        const isMemory = killedBy === 'SIGABRT' || killedBy === 'SIGTRAP' || killedBy === 'SIGKILL';
        fail(
          isMemory ? 'memory' : 'internal',
          `The importer exited with ${killedBy ?? `status ${String(status)}`}.`,
        );
      });
      // A process that could not be started has no channel.
      if (child.connected) send({ type: 'task', task, proxy: proxySettings() });
    });
  };
}

/** Leaves most of a small machine, or of a container, to the node. */
function defaultHeap(): number {
  return Math.min(maxHeapBytes, machineMemory() / 3);
}
