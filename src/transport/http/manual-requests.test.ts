import type { IncomingMessage, ServerResponse } from 'node:http';
import { expect, it, vi } from 'vitest';
import { RequestMemory } from '../../rpc/limits/request-memory.js';
import { sendManualFile } from './manual-requests.js';

const file = vi.hoisted(() => ({ size: 1, mtimeMs: 1, isFile: () => true }));
vi.mock('node:fs/promises', () => ({
  stat: () => Promise.resolve({ ...file }),
  readFile: () => Promise.resolve(Buffer.from(String(file.mtimeMs))),
}));

async function get(): Promise<Buffer | undefined> {
  const end = vi.fn<(bytes: Buffer) => void>();
  const response = { writeHead: () => undefined, end } as unknown as ServerResponse;
  const hold = new RequestMemory().begin(undefined);
  await sendManualFile({ headers: {} } as IncomingMessage, '/help/assets/search.json', response, hold);
  return end.mock.calls[0]?.[0];
}

it('holds a file in memory once for simultaneous requests, and notices a new build', async () => {
  const [first, second] = await Promise.all([get(), get()]);
  expect(String(first)).toBe('1');
  expect(second).toBe(first);
  file.mtimeMs = 2;
  expect(String(await get())).toBe('2');
});
