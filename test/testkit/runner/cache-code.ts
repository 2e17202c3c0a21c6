import { existsSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Server } from '../../../harness/server.js';
import { cachedCodeFlags } from './engine-flags.js';

/** Before all tests: starts and stops a server once, so that later ones find its compiled code (cached-code.cjs). */
export async function setup(): Promise<void> {
  if (cachedCodeFlags.length === 0 || existsSync('dist/cached-code')) return;
  const folder = await mkdtemp(join(tmpdir(), 'holdfast-'));
  const env = { HOLDFAST_TEST_WRITE_CODE: '1' };
  const server = new Server({ program: 'bin/holdfast.js', folder, flags: cachedCodeFlags, env });
  try {
    await server.start();
    await server.stop();
  } finally {
    await server.end();
    await rm(folder, { recursive: true, force: true });
  }
}
