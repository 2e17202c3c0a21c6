// The process that reads an uploaded export. It has no access to the store. run-importer.ts starts it, and may kill it at any time.
import { serialize } from 'node:v8';
import { AddressRules } from '../../adapters/outbound-http/address-rules.js';
import { guardedFetch } from '../../adapters/outbound-http/guarded-fetch.js';
import { runTask } from '../../data/importers/run-task.js';
import type { ImportStep } from '../../model/importing/import-job.js';
import type { ImporterTask } from '../../model/importing/importer.js';
import type { ImportTarget } from '../../model/imports.js';
import { useProxy } from '../../platform/proxy/outgoing-proxy.js';
import { giveWay } from '../scheduled-backups/pacing.js';
import type { ToImporter, ToNode } from './process-messages.js';

/** Minimum of milliseconds between two reports of progress. */
const progressInterval = 250;
/** Milliseconds before further attempts to download a file. */
const pauses = [500, 5_000];
/** The node needs about eight times a message's size in memory, and a small zip file can hold a name of 100 MB. */
const maxMessageBytes = 16 * 1_024 * 1_024;
const tooLarge: ToNode = {
  type: 'outcome',
  outcome: { failure: 'unreadable', detail: 'The export has a name or a list that is too long.' },
};

const pending = new Map<number, PromiseExecutor>();
let lastId = 0;
let lastProgress = -Infinity;

type PromiseExecutor = { readonly resolve: (result: never) => void; readonly reject: (error: Error) => void };

function send(message: ToNode): void {
  const fits = serialize(message).length <= maxMessageBytes;
  process.send?.(fits ? message : tooLarge, undefined, undefined, () => undefined);
}

function method(name: keyof ImportTarget) {
  return async (request: unknown) =>
    new Promise<never>((resolve, reject) => {
      pending.set((lastId += 1), { resolve, reject });
      send({ type: 'call', id: lastId, name, request });
    });
}

const target: ImportTarget = {
  people: method('people'),
  get: method('get'),
  group: method('group'),
  file: method('file'),
  emoji: method('emoji'),
  messages: method('messages'),
  changes: method('changes'),
  members: method('members'),
};

function onProgress(step: ImportStep, part: number): void {
  if (performance.now() - lastProgress < progressInterval) return;
  lastProgress = performance.now();
  send({ type: 'progress', step, part });
}

async function work(task: ImporterTask): Promise<void> {
  giveWay();
  const link = { target, onProgress, signal: new AbortController().signal };
  const outcome = await runTask(task, link, { fetch: guardedFetch(new AddressRules([])), pauses });
  send({ type: 'outcome', outcome });
}

process.on('message', (message: ToImporter) => {
  if (message.type === 'task') {
    useProxy(message.proxy);
    return void work(message.task);
  }
  const call = pending.get(message.id);
  pending.delete(message.id);
  if (message.type === 'result') call?.resolve(message.result as never);
  else call?.reject(Object.assign(new Error(message.message), { reason: message.reason }));
});
process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'));
// These reach the node too, which then ends this process, and goes on with the import after its restart.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => undefined);
