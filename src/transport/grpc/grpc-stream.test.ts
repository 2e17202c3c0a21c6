import { EventEmitter } from 'node:events';
import { expect, it } from 'vitest';
import { generatorStream } from '../../rpc/generator-stream.js';
import { GrpcStream } from './grpc-stream.js';

it('has at most two large items at a time on their way', async () => {
  const sent: (() => void)[] = [];
  const call = Object.assign(new EventEmitter(), {
    call: { stream: {} },
    write: (_: Buffer, onSent?: () => void) => {
      sent.push(onSent ?? (() => undefined));
      // grpc-js says this for the first 16 items of any size.
      return true;
    },
    end: () => undefined,
  });
  let read = 0;
  async function* items(): AsyncGenerator<Buffer, undefined> {
    for (const size of [1_000, 1_000, 300_000, 300_000, 300_000, 1_000]) {
      read += 1;
      yield await Promise.resolve(Buffer.alloc(size));
    }
    return undefined;
  }
  const running = { hand: () => undefined, succeed: () => undefined, fail: () => undefined };
  const route = { toBytes: (item: Buffer) => item };
  const parts = [route, call, running, 60_000] as unknown as ConstructorParameters<typeof GrpcStream>;
  const ended = new Promise<void>((resolve) => (call.end = () => resolve() as undefined));
  await new GrpcStream(...parts).follow(async () => Promise.resolve({ items: generatorStream(items()) }));
  await expect.poll(() => sent).toHaveLength(4);
  expect(read).toBe(4);
  sent[2]?.();
  await expect.poll(() => sent).toHaveLength(5);
  expect(read).toBe(5);
  sent[3]?.();
  await ended;
  expect(read).toBe(6);
});
