import { expect, it, vi } from 'vitest';
import { decompress } from './decompress.js';

const waiting = vi.hoisted((): (() => void)[] => []);

vi.mock('node:zlib', () => ({
  gunzip: (bytes: Uint8Array, _: object, done: (error: null, result: Uint8Array) => void) =>
    waiting.push(() => done(null, bytes)),
  inflate: vi.fn(),
}));

it("leaves libuv's other threads to commits", async () => {
  const all = Array.from({ length: 10 }, (_, i) => decompress(Buffer.of(i), 'gzip'));
  for (const _ of all) {
    await new Promise((resolve) => setImmediate(resolve));
    expect(waiting.length).toBeLessThanOrEqual(2);
    waiting.shift()?.();
  }
  expect(await Promise.all(all)).toHaveLength(10);
});

it.each(['br', 'constructor'])('refuses the encoding %s', async (encoding) => {
  await expect(decompress(Buffer.of(0), encoding)).rejects.toMatchObject({
    reason: 'REQUEST_COMPRESSION_UNKNOWN',
  });
});
