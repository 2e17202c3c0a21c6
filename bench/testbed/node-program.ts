// Starts Node.js programs with the same Node.js options as the benchmark itself. To profile both, run
// `node --cpu-prof scripts/bench.js`.
import { fileURLToPath } from 'node:url';
import { Program } from '../../harness/program.js';

/** Options for programs whose memory is measured. */
export const measuredFlags = [...process.execArgv, '--import', new URL('answers.js', import.meta.url).href];

/** A running server that accepts calls. */
export type Listening = {
  /** HOST:PORT. */
  readonly address: string;
  readonly program: Program;
  readonly stop: () => Promise<void>;
};

export function showLog(text: string): void {
  process.stderr.write(text);
}

/** `url`: the program's file. */
export async function startProgram(url: URL): Promise<Program> {
  const path = fileURLToPath(url);
  const command = [process.execPath, ...measuredFlags, path];
  const program = new Program({ name: path, command, env: process.env, listens: true, onLog: showLog });
  await program.launch();
  return program;
}

/** Starts one of the programs in `floors/`. Resolves once it listens. */
export async function startFloor(name: 'http2' | 'grpc' | 'websocket'): Promise<Listening> {
  const program = await startProgram(new URL(`../floors/${name}-program.js`, import.meta.url));
  const [, address = ''] = await program.printed(/listens on (\S+)/);
  return { address, program, stop: () => stopProgram(program) };
}

/**
 * Stops the program normally, so that its profile is written. If it must be killed, the measurements are
 * still valid.
 */
export async function stopProgram(program: Program): Promise<void> {
  await program.stop().catch((error: unknown) => showLog(`${String(error)}\n`));
}

/** Memory of the program after a garbage collection. */
export async function memoryOf(program: Program): Promise<NodeJS.MemoryUsage> {
  return (await program.ask('memory')) as NodeJS.MemoryUsage;
}
