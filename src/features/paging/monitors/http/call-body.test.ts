import type { IncomingMessage } from 'node:http';
import { PassThrough, Readable } from 'node:stream';
import { expect, it, onTestFinished, vi } from 'vitest';
import { RequestMemory } from '../../../../rpc/limits/request-memory.js';
import { readCallBody } from './call-body.js';

const mebibyte = 2 ** 20;
const requestOf = (body: Readable) => Object.assign(body, { headers: {} }) as unknown as IncomingMessage;

it('holds about 2 MiB of an endless body, and stops at the limit', async () => {
  const memory = new RequestMemory();
  let most = 0;
  function* endless(): Generator<Buffer> {
    for (;;) {
      most = Math.max(most, memory.bytes);
      yield Buffer.alloc(65_536, 'x');
    }
  }
  const hold = memory.begin({ destroy: () => undefined });
  const { tail, refusal } = await readCallBody(requestOf(Readable.from(endless())), hold, 20 * mebibyte);
  expect([tail.length, refusal?.reason, Math.round(most / mebibyte)]).toEqual([
    mebibyte,
    'REQUEST_TOO_LARGE',
    2,
  ]);
});

it('refuses a body after 20 seconds, although it keeps arriving', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const body = new PassThrough();
  const reading = readCallBody(requestOf(body), new RequestMemory().begin(undefined), 20 * mebibyte);
  for (let i = 0; i < 3; i += 1) {
    body.write(Buffer.alloc(100_000));
    await vi.advanceTimersByTimeAsync(7_000);
  }
  body.end();
  expect((await reading).refusal?.reason).toBe('UPLOAD_SLOW');
});
