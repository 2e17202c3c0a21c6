import { expect, it } from 'vitest';
import { UploadWatchdog } from './upload-watchdog.js';

it('ends an upload that makes no progress, and no other', async () => {
  const pace = new UploadWatchdog({ period: 20 });
  const never = new Promise<never>(() => undefined);
  expect(await pace.follow(Promise.resolve('bytes'))).toBe('bytes');
  pace.add(100);
  await expect(pace.follow(never)).rejects.toMatchObject({ reason: 'UPLOAD_SLOW' });
  // The time is used up until enough has arrived.
  await expect(pace.follow(never)).rejects.toMatchObject({ reason: 'UPLOAD_SLOW' });
  pace.add(100_000);
  expect(await pace.follow(Promise.resolve('more'))).toBe('more');
});
