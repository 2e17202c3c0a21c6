import { Code } from '@connectrpc/connect';
import { expect, it } from 'vitest';
import {
  failoverTo,
  hang,
  lost,
  refusal,
  type ScriptedServer,
} from '../../../test/testkit/client/scripted-servers.js';
import { ClientError } from '../client-error.js';
import { FileClient } from './file-client.js';
import type { FileTransfer } from './file-transfer.js';

const size = 1_000;
const content = { size };
const request = { name: 'a.txt', clientFileId: 'one', content };

/** Servers that share one file, and a transfer whose connections break at the positions in `breaks`. */
function setUp(servers: number, breaks: (number | undefined)[]) {
  let stored = 0;
  const told: string[] = [];
  const server: ScriptedServer = {
    files: {
      createFile: ({ clientFileId }) => ({
        file: {
          id: clientFileId,
          size: BigInt(size),
          storedBytes: BigInt(stored),
          complete: stored === size,
        },
      }),
    },
  };
  const transfer: FileTransfer<typeof content> = {
    upload: async ({ address, headers }, { offset, onSent, signal }) => {
      const until = breaks.shift();
      told.push(`${address} ${headers.authorization} from ${offset}`);
      if (until === Infinity) await new Promise((_, reject) => signal.addEventListener('abort', reject));
      stored = Math.max(offset, until ?? size);
      onSent(stored);
      if (until !== undefined) lost();
    },
    async *download({ address }, { offset }) {
      const until = breaks.shift();
      told.push(`${address} from ${offset}`);
      if (until === Infinity) await hang();
      for (let at = offset; at < (until ?? size); at += 100) yield await Promise.resolve(new Uint8Array(100));
      if (until !== undefined) lost();
    },
  };
  const list = Array.from({ length: servers }, () => server);
  const { failover, clock, list: known } = failoverTo(list, { token: 't' });
  return { clock, told, known, calls: new FileClient(failover, transfer) };
}

it('continues an upload through other servers from where it is', async () => {
  const { calls, clock, told } = setUp(3, [300, 700]);
  const sent: number[] = [];
  const file = await clock.run(calls.upload({ ...request, onProgress: (position) => sent.push(position) }));
  expect(file).toMatchObject({ id: 'one', complete: true });
  expect(told).toEqual(['a Bearer t from 0', 'b Bearer t from 300', 'c Bearer t from 700']);
  expect(sent).toEqual([0, 300, 300, 700, 700, 1_000]);
});

it('does not upload a file twice', async () => {
  const { calls, clock, told } = setUp(1, []);
  await clock.run(calls.upload(request));
  await clock.run(calls.upload(request));
  expect(told).toHaveLength(1);
});

it('is patient as long as an upload gets further', async () => {
  const breaks = Array.from({ length: 9 }, (_, i) => (i + 1) * 100);
  const far = setUp(1, breaks);
  await far.clock.run(far.calls.upload(request, { patience: 0 }));
  expect(far.told).toHaveLength(10);
  const stuck = setUp(1, [100, 100, 100, 100]);
  const call = stuck.calls.upload(request, { patience: 0 });
  await expect(stuck.clock.run(call)).rejects.toMatchObject({ reason: 'CONNECTION_LOST' });
  expect(stuck.told).toHaveLength(2);
});

it.each(['upload', 'download'] as const)('leaves a server that hangs during the %s', async (kind) => {
  const { calls, clock, told, known } = setUp(2, [Infinity]);
  const read = async () => {
    for await (const chunk of calls.download({ place: { fileId: 'one' } })) expect(chunk.length).toBe(100);
  };
  const transfer: Promise<unknown> = kind === 'upload' ? calls.upload(request) : read();
  // It goes on answering other calls.
  await clock.pass(1_000);
  known.answered('a');
  await clock.run(transfer);
  expect(told.map((line) => line.slice(0, 1))).toEqual(['a', 'b']);
  expect(clock.now()).toBe(30_000);
});

it('ends an upload at once if it is cancelled or the content cannot be read', async () => {
  const stop = new AbortController();
  const { calls, clock } = setUp(2, [Infinity]);
  const call = expect(calls.upload(request, { signal: stop.signal })).rejects.toThrow('enough');
  await clock.pass(1_000);
  stop.abort(new Error('enough'));
  await clock.run(call);
  expect(clock.now()).toBe(1_000);

  const { failover } = failoverTo([{ files: { createFile: () => ({ file: { id: 'one' } }) } }]);
  const changed = new ClientError(Code.FailedPrecondition, 'FILE_CHANGED', 'changed');
  const transfer = { upload: () => Promise.reject(changed), download: () => lost() };
  await expect(new FileClient(failover, transfer).upload(request)).rejects.toBe(changed);
});

it('continues a download on other servers from where it is', async () => {
  const { calls, clock, told } = setUp(3, [300, 700]);
  const read = async () => {
    let length = 0;
    for await (const chunk of calls.download({ place: { fileId: 'one' } })) length += chunk.length;
    return length;
  };
  expect(await clock.run(read())).toBe(size);
  expect(told).toEqual(['a from 0', 'b from 300', 'c from 700']);
});

it('tells at once why a file is refused', async () => {
  const tooLarge = () => {
    throw refusal(Code.InvalidArgument, 'FILE_TOO_LARGE');
  };
  const { failover } = failoverTo([{ files: { createFile: tooLarge } }]);
  const transfer = { upload: () => lost(), download: () => lost() };
  const calls = new FileClient(failover, transfer);
  await expect(calls.upload(request)).rejects.toMatchObject({ reason: 'FILE_TOO_LARGE' });
});

it('links begin with the address of a server where that is a URL', async () => {
  const server: ScriptedServer = { files: { createFileLink: () => ({ path: '/files/link/x' }) } };
  const transfer = { upload: () => lost(), download: () => lost() };
  const url = async (addresses: 'web' | 'grpc') => {
    const { failover } = failoverTo([server], { addresses });
    return (await new FileClient(failover, transfer).link({ fileId: 'one' })).url;
  };
  expect([await url('web'), await url('grpc')]).toEqual(['a/files/link/x', '/files/link/x']);
});
