import { Code } from '@connectrpc/connect';
import { describe, expect, it } from 'vitest';
import { failoverTo, lost, plainRandom } from '../../../test/testkit/client/scripted-servers.js';
import { FakeClock, quiet } from '../../../test/testkit/time/fake-clock.js';
import { ClientError } from '../client-error.js';
import { FileClient } from '../files/file-client.js';
import { Outbox } from '../outbox.js';
import type { Message } from '../types.js';
import { PersistedFiles, type OutboxFiles, type WaitingFile } from './outbox-files.js';
import type { OutboxSender } from './outbox-sender.js';
import { MemoryOutboxStorage } from './outbox-storage.js';

const ben = { username: 'ben' };
const fileOf = (id: string): WaitingFile => ({ clientFileId: id, name: `${id}.txt`, size: 10 });
const [one, two] = [fileOf('one'), fileOf('two')];
const both = [one, two];

type Upload = {
  readonly id: string;
  readonly signal: AbortSignal;
  readonly onSent: (sent: number) => void;
  readonly end: (error?: Error) => void;
};

/** An outbox whose uploads the test ends, and what was sent and removed. */
async function start(storage = new MemoryOutboxStorage()) {
  const clock = new FakeClock();
  const uploads: Upload[] = [];
  const sent: Parameters<OutboxSender['send']>[0][] = [];
  const removed: string[] = [];
  /** What happens to the sends with a text before they succeed. */
  const trouble = new Map<string, (signal: AbortSignal) => Promise<void>>();
  const files: OutboxFiles = {
    upload: ({ clientFileId: id }, { signal, onSent }) =>
      new Promise((resolve, reject) => {
        signal.addEventListener('abort', () => reject(signal.reason as Error));
        const end = (error?: Error) => (error ? reject(error) : resolve(`id of ${id}`));
        uploads.push({ id, signal, onSent, end });
      }),
    remove: ({ clientFileId }) => {
      removed.push(clientFileId);
      return Promise.resolve();
    },
  };
  const sender: OutboxSender = {
    send: (request, signal) => {
      sent.push(request);
      const files = request.fileIds?.map((id) => ({ id }));
      const message = { seq: sent.length, conversationId: 'c', files } as Message;
      return (trouble.get(request.text)?.(signal) ?? Promise.resolve()).then(() => message);
    },
    edit: () => Promise.reject(new Error('nothing is edited')),
    change: () => trouble.get('change')?.(new AbortController().signal) as Promise<undefined>,
    find: () => Promise.resolve({ conversationId: 'c', seq: 0 }),
  };
  const outbox = await Outbox.open({ storage, sender, files, clock, random: plainRandom() });
  outbox.start();
  const finishUpload = async (error?: Error) => {
    uploads.at(-1)?.end(error);
    await quiet();
  };
  return { outbox, storage, clock, uploads, sent, removed, trouble, finishUpload };
}

it('uploads the files of a message before it sends the message, in its place', async () => {
  const { outbox, uploads, sent, removed, finishUpload } = await start();
  await outbox.add({ target: ben, text: '', files: both });
  await outbox.add({ target: ben, text: 'later' });
  await quiet();
  uploads[0]?.onSent(5);
  expect(outbox.entries).toMatchObject([
    { state: 'sending', files: both, sentBytes: 5, tried: false },
    { state: 'waiting' },
  ]);
  await finishUpload();
  uploads[1]?.onSent(5);
  expect(outbox.entries[0]).toMatchObject({ sentBytes: 15 });
  expect(sent).toEqual([]);
  await finishUpload();
  expect(sent.map(({ text, fileIds }) => [text, fileIds])).toEqual([
    ['', ['id of one', 'id of two']],
    ['later', undefined],
  ]);
  expect([uploads.length, removed, outbox.entries]).toEqual([2, ['one', 'two'], []]);
});

it('tries again after a failure, also in the next process', async () => {
  const first = await start();
  await first.outbox.add({ target: ben, text: 'see', files: both });
  await quiet();
  await first.finishUpload(new ClientError(Code.Unavailable, 'UNREACHABLE', 'down'));
  expect(first.outbox.entries).toMatchObject([{ state: 'waiting', problem: { reason: 'UNREACHABLE' } }]);
  await first.clock.until('it is tried again', () => first.uploads.length === 2);
  await first.outbox.close();
  expect([first.sent, first.removed]).toEqual([[], []]);

  const next = await start(first.storage);
  await quiet();
  await next.finishUpload();
  await next.finishUpload();
  expect(next.sent).toMatchObject([{ text: 'see', fileIds: ['id of one', 'id of two'] }]);
});

it('stops an upload and forgets its file when the message is dropped', async () => {
  const { outbox, uploads, sent, removed } = await start();
  const { key } = await outbox.add({ target: ben, text: '', files: [one] });
  await quiet();
  await outbox.drop(key);
  await quiet();
  expect([uploads[0]?.signal.aborted, sent, removed]).toEqual([true, [], ['one']]);
});

it('keeps a message that a server refuses for its files, until it is dropped', async () => {
  const { outbox, removed, sent, finishUpload } = await start();
  const { key } = await outbox.add({ target: ben, text: '', files: [one] });
  await quiet();
  await finishUpload(new ClientError(Code.InvalidArgument, 'FILE_TOO_LARGE', 'too large'));
  expect(outbox.entries).toMatchObject([{ state: 'refused', problem: { reason: 'FILE_TOO_LARGE' } }]);
  expect(removed).toEqual([]);
  await outbox.edit(key, '');
  await quiet();
  await finishUpload();
  expect([sent.length, removed]).toEqual([1, ['one']]);
});

it('uploads what is kept, and says so if it is gone', async () => {
  const { failover } = failoverTo([{ files: { createFile: () => ({ file: { id: 'f', complete: true } }) } }]);
  const calls = new FileClient<{ size: number }>(failover, { upload: () => lost(), download: () => lost() });
  const kept = new Map([['one', { size: 10 }]]);
  const files = new PersistedFiles(calls, {
    get: (id) => Promise.resolve(kept.get(id)),
    remove: (id) => Promise.resolve(void kept.delete(id)),
  });
  const options = { signal: new AbortController().signal, onSent: () => undefined };
  expect(await files.upload(one, options)).toBe('f');
  await files.remove(one);
  await expect(files.upload(one, options)).rejects.toMatchObject({ reason: 'FILE_UNUSABLE', final: true });
});

it('deletes what the servers have of an upload that is dropped', async () => {
  const deleted: string[] = [];
  const deleteFile = ({ fileId }: { fileId: string }) => {
    deleted.push(fileId);
    return {};
  };
  const { failover } = failoverTo([{ files: { createFile: () => ({ file: { id: 'f' } }), deleteFile } }]);
  const stop = new AbortController();
  const upload = () => {
    stop.abort(new Error('dropped'));
    return new Promise<never>(() => undefined);
  };
  const calls = new FileClient<{ size: number }>(failover, { upload, download: () => lost() });
  const contents = { get: () => Promise.resolve({ size: 10 }), remove: () => Promise.resolve() };
  const files = new PersistedFiles(calls, contents);
  const uploading = files.upload(one, { signal: stop.signal, onSent: () => undefined });
  await expect(uploading).rejects.toThrow('dropped');
  await files.remove(one);
  expect(deleted).toEqual(['f']);
});

describe('an urgent message', () => {
  const target = { conversationId: 'c' };
  const urgent = { target, text: 'fire', content: { type: 'urgent', mode: 'any' } } as const;
  const noBucket = new ClientError(Code.Unavailable, 'FILES_UNAVAILABLE', 'down');
  const hang = () => new Promise<void>(() => undefined);
  const fail = () => Promise.reject(noBucket);
  const textsOf = (sent: readonly { text: string }[]) => sent.map(({ text }) => text);

  it('overtakes an upload at once, and the ordinary messages keep their order', async () => {
    const { outbox, sent, finishUpload } = await start();
    await outbox.add({ target, text: 'logs', files: [one] });
    await outbox.add({ target, text: 'before' });
    await outbox.add(urgent);
    await outbox.add({ target, text: 'after' });
    await quiet();
    expect(textsOf(sent)).toEqual(['fire']);
    await finishUpload();
    expect(textsOf(sent)).toEqual(['fire', 'logs', 'before', 'after']);
  });

  it('overtakes a failed send and a failed edit at once', async () => {
    for (const kind of ['old', 'change']) {
      const { outbox, sent, trouble } = await start();
      trouble.set(kind, fail);
      if (kind === 'old') await outbox.add({ target: ben, text: 'old' });
      else await outbox.change({ kind: 'edit', ...target, seq: 1, text: 'new' });
      await outbox.add(urgent);
      await quiet();
      expect(textsOf(sent)).toContain('fire');
    }
  });

  it('keeps its place behind a send that is on its way, but only for half a second', async () => {
    const { outbox, clock, sent, trouble } = await start();
    trouble.set('old', hang);
    await outbox.add({ target, text: 'old' });
    await outbox.add(urgent);
    await clock.until('it is sent', () => sent.length === 2);
    expect([textsOf(sent), clock.now()]).toEqual([['old', 'fire'], 500]);
  });

  it('needs none of the slots that uploads to other conversations take', async () => {
    const { outbox, sent, uploads } = await start();
    for (let i = 0; i < 9; i += 1)
      await outbox.add({ target: { conversationId: `${i}` }, text: '', files: [one] });
    await outbox.add(urgent);
    await quiet();
    expect([uploads.length, textsOf(sent)]).toEqual([8, ['fire']]);
  });

  it('has its files if they are uploaded in time', async () => {
    const { outbox, sent, removed, finishUpload } = await start();
    await outbox.add({ ...urgent, files: [one] });
    await quiet();
    await finishUpload();
    expect([sent, removed, outbox.entries]).toMatchObject([
      [{ text: 'fire', fileIds: ['id of one'] }],
      ['one'],
      [],
    ]);
  });

  it.each([
    ['is slow', undefined, 1_000],
    ['fails', noBucket, 0],
    ['is refused', new ClientError(Code.InvalidArgument, 'FILE_TOO_LARGE', 'too large'), 0],
  ])('goes without its files if their upload %s, and they follow in its place', async (_, error, time) => {
    const { outbox, clock, sent, removed, finishUpload } = await start();
    await outbox.add({ ...urgent, text: '', files: [one], clientMessageId: 'id' });
    await outbox.add({ target, text: 'after' });
    await quiet();
    if (error) await finishUpload(error);
    await clock.until('it is sent', () => sent.length === 1);
    await quiet();
    expect([clock.now(), sent[0]?.text, sent[0]?.fileIds, removed]).toEqual([time, 'one.txt', undefined, []]);
    expect(outbox.entries).toMatchObject([{ files: [one], followsUrgent: true }, { text: 'after' }]);
    await finishUpload();
    expect(sent.slice(1)).toMatchObject([
      { clientMessageId: 'id-files', text: '', fileIds: ['id of one'], replyTo: 1, knownSeq: 1 },
      { text: 'after' },
    ]);
    expect([sent[1]?.content, removed, outbox.entries]).toEqual([undefined, ['one'], []]);
  });

  it('keeps its files if it is refused, and sends none of them', async () => {
    const { outbox, sent, trouble, finishUpload } = await start();
    trouble.set('fire', () =>
      Promise.reject(new ClientError(Code.FailedPrecondition, 'URGENT_DENIED', 'no')),
    );
    await outbox.add({ ...urgent, files: [one] });
    await quiet();
    await finishUpload(noBucket);
    expect([sent.length, outbox.entries]).toMatchObject([1, [{ state: 'refused', files: [one] }]]);
  });

  it('repeats its id and sends its files once, if the process ends before the entry is removed', async () => {
    const first = await start();
    const remove = first.storage.remove.bind(first.storage);
    first.storage.remove = () => Promise.reject(new Error('the process has ended'));
    await first.outbox.add({ ...urgent, files: [one], clientMessageId: 'id' });
    await quiet();
    await first.finishUpload(noBucket);
    await first.outbox.close();
    first.storage.remove = remove;
    const next = await start(first.storage);
    await quiet();
    await next.finishUpload(noBucket);
    await next.finishUpload();
    expect(next.sent.map(({ clientMessageId }) => clientMessageId)).toEqual(['id', 'id-files']);
    expect(await next.storage.load()).toEqual([]);
  });
});
