// A single server: the real program with a new data folder, or with one that was filled before.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { noLimits } from '../../harness/no-limits.js';
import { Server } from '../../harness/server.js';
import { root } from '../root.js';
import { measuredFlags, showLog, stopProgram, type Listening } from './node-program.js';

/** Common settings of all measured servers and nodes. */
export const measured = {
  program: join(root, 'bin', 'holdfast.js'),
  flags: measuredFlags,
  env: { HOLDFAST_LOG: 'warn' },
  listens: true,
  onLog: showLog,
  patience: 90_000,
} as const;

/** Resolves once the server answers. `data`: the data folder. Default: a new, empty one. */
export async function startServer({
  data,
  search = true,
  push = {},
  mail,
  program: path = measured.program,
}: {
  readonly data?: string;
  readonly search?: boolean;
  readonly push?: object;
  readonly mail?: object;
  readonly program?: string;
} = {}): Promise<Listening & { readonly webAddress: string; readonly configPath: string }> {
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-bench-'));
  const config = {
    host: '127.0.0.1',
    limits: noLimits,
    search,
    push,
    mail,
    ...(data !== undefined && { server_data: data }),
  };
  const program = new Server({ ...measured, program: path, folder, config });
  const stop = async () => {
    await stopProgram(program);
    rmSync(folder, { recursive: true, force: true });
  };
  try {
    await program.start();
    const { address, webAddress, configPath } = program;
    return { address, webAddress, configPath, program, stop };
  } catch (error) {
    await stop();
    throw error;
  }
}
