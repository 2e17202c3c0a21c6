import type { IncomingMessage } from 'node:http';
import { PassThrough } from 'node:stream';
import { expect, it, onTestFinished, vi } from 'vitest';
import { RequestMemory } from '../limits/request-memory.js';
import { bodyOf } from './request-body.js';

it('refuses a body that trickles after 20 seconds', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const body = new PassThrough();
  const reading = bodyOf(body as unknown as IncomingMessage, new RequestMemory().begin(undefined)).catch(
    (error: unknown) => error,
  );
  for (let i = 0; i < 3; i += 1) {
    body.write('x');
    await vi.advanceTimersByTimeAsync(7_000);
  }
  body.end();
  expect(await reading).toMatchObject({ reason: 'UPLOAD_SLOW' });
});
