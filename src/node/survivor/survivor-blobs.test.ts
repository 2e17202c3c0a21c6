import { status } from '@grpc/grpc-js';
import { expect, it } from 'vitest';
import { inOrder } from '../../data/store-io/in-order.js';
import { BlobError, blockBytes, hashOf } from '../../storage/blobs/blob-store.js';
import type { NodeAddress } from '../peers/node-client.js';
import { SurvivorBlobs } from './survivor-blobs.js';

const blocks = [Buffer.alloc(blockBytes, 'abc'), Buffer.from('the end')];
const whole = Buffer.concat(blocks);
const damaged = Buffer.from(whole).fill(0, blockBytes + 1);
const chunk = { name: 'name', size: whole.length, hashes: Buffer.concat(blocks.map(hashOf)) };

async function* respond(copy: Buffer | status, from: number, to: number): AsyncGenerator<Uint8Array> {
  if (typeof copy === 'number') throw new BlobError('MISSING', '', { cause: { code: copy } });
  yield* inOrder([copy.subarray(from, to)]);
}

/** `copies`: what each other node responds with. */
async function read(...copies: readonly (Buffer | status)[]): Promise<string> {
  const blobs = new SurvivorBlobs(
    { read: () => respond(status.NOT_FOUND, 0, 0) },
    { read: ({ nodeId }, _, from, to) => respond(copies[Number(nodeId)] ?? status.NOT_FOUND, from, to) },
    async () => Promise.resolve(copies.map((_, i) => ({ nodeId: String(i) }) as NodeAddress)),
  );
  let text = '';
  for await (const bytes of blobs.read(chunk, blockBytes - 2, blockBytes + 3))
    text += Buffer.from(bytes).toString();
  return text;
}

it('continues at the next node after a damaged block or a failure', async () => {
  expect(await read(status.NOT_FOUND, damaged, status.UNAVAILABLE, whole)).toBe('cathe');
});

it('calls a chunk lost only if no node that may have it has failed', async () => {
  await expect(read(status.NOT_FOUND, damaged)).rejects.toMatchObject({ code: 'MISSING' });
  await expect(read(status.DEADLINE_EXCEEDED, status.NOT_FOUND)).rejects.toMatchObject({
    code: 'UNAVAILABLE',
  });
});
