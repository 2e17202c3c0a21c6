import { spawn, type ChildProcess } from 'node:child_process';
import { keepRunning } from '../../platform/keep-running.js';
import { packagePath } from '../../platform/package-path.js';
import type { DecoderResponse, DecoderJob } from './decoder-job.js';

const program = packagePath('dist/program/decoder.js');

/** Kibibytes of data that the process and each program that it starts may have. */
const memory = 1_048_576;
/** Seconds of processor time, so that a process that hangs ends even without its parent. */
const processorTime = 300;
/** Milliseconds of work after which a process is replaced, long before the limit above. */
const workTime = 60_000;
/**
 * From Node.js 24 on, V8 maps 512 MiB writable for compiled code, which Linux counts as data although it is unused. Without
 * the compiler, the whole limit is left for pictures, which native code decodes.
 */
const nodeFlags = ['--max-old-space-size=128', ...(process.platform === 'linux' ? ['--jitless'] : [])];
/** Limits that are not supported are left out. */
const start = `ulimit -d ${memory} 2>/dev/null; ulimit -t ${processorTime} 2>/dev/null; exec "$0" "$@"`;

/** The picture was not decoded: it is damaged, or takes too long or too much memory. */
export class DecoderError extends Error {
  override readonly name = 'DecoderError';

  constructor(
    message: string,
    /** Nothing can be decoded on this machine. */
    readonly isOurs = false,
  ) {
    super(message);
  }
}

export type DecoderOptions = {
  /** The PATH of the programs that it starts. */
  readonly path?: string | undefined;
  /** Milliseconds that a job can take. */
  readonly patience?: number;
  /** Milliseconds after which an idle process ends. */
  readonly idleTime?: number;
};

/** Decodes in a process of its own, which starts when it is needed, and may die at any time. */
export class Decoder {
  private current: DecoderProcess | undefined;
  private idle: NodeJS.Timeout | undefined;
  private readonly path: string | undefined;
  private readonly patience: number;
  private readonly idleTime: number;

  constructor({ path, patience = 30_000, idleTime = 30_000 }: DecoderOptions = {}) {
    this.path = path;
    this.patience = patience;
    this.idleTime = idleTime;
  }

  /** The id of the process, while there is one. */
  get pid(): number | undefined {
    return this.current?.pid;
  }

  /** Throws DecoderError. */
  async run(job: DecoderJob): Promise<DecoderResponse> {
    clearTimeout(this.idle);
    if (!this.current || this.current.ended) this.current = new DecoderProcess(this.path);
    const own = this.current;
    try {
      return await own.run(job, this.patience);
    } finally {
      if (own.isSpent && own === this.current) this.current = undefined;
      if (own.isIdle) {
        if (own === this.current) this.idle = setTimeout(() => this.close(), this.idleTime).unref();
        else own.kill();
      }
    }
  }

  close(): void {
    clearTimeout(this.idle);
    this.current?.kill();
    this.current = undefined;
  }
}

type Waiting = { readonly settle: (answer: DecoderResponse | DecoderError) => void };

class DecoderProcess {
  private readonly child: ChildProcess;
  private readonly waiting = new Map<number, Waiting>();
  private last = 0;
  private worked = 0;
  private killed = false;
  ended = false;

  constructor(path: string | undefined) {
    const words = ['-c', start, process.execPath, ...nodeFlags, program];
    this.child = spawn('/bin/sh', words, {
      // None of the server's secrets.
      env: { PATH: path, MALLOC_ARENA_MAX: '2' },
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
      serialization: 'advanced',
      // A group of its own, which ends as a whole.
      detached: true,
    });
    this.child.on('message', (answer: DecoderResponse) => this.waiting.get(answer.id)?.settle(answer));
    this.child.once('error', () => this.end('could not be started'));
    this.child.once('exit', (status, signal) => this.end(`exited (${signal ?? status ?? '?'})`));
  }

  get pid(): number | undefined {
    return this.child.pid;
  }

  get isIdle(): boolean {
    return this.waiting.size === 0;
  }

  get isSpent(): boolean {
    return this.worked > workTime;
  }

  async run(job: DecoderJob, patience: number): Promise<DecoderResponse> {
    this.last += 1;
    const id = this.last;
    const began = performance.now();
    keepRunning(this.child, true);
    const answer = await new Promise<DecoderResponse | DecoderError>((settle) => {
      const late = setTimeout(() => {
        this.kill();
        this.end('took too long');
      }, patience);
      this.waiting.set(id, {
        settle: (outcome) => {
          clearTimeout(late);
          settle(outcome);
        },
      });
      if (this.ended) this.end('exited');
      // If it can't be sent, the process has ended.
      else if (this.child.connected) this.child.send({ id, job }, () => undefined);
    });
    this.waiting.delete(id);
    this.worked += performance.now() - began;
    if (this.isIdle) keepRunning(this.child, false);
    if (answer instanceof DecoderError) throw answer;
    if (answer.error) throw new DecoderError(answer.error.message, answer.error.isOurs);
    return answer;
  }

  kill(): void {
    this.ended = true;
    // The system can give the number to another process later.
    if (this.killed) return;
    this.killed = true;
    try {
      process.kill(-(this.child.pid ?? NaN), 'SIGKILL');
    } catch {
      // It has ended.
    }
  }

  private end(how: string): void {
    this.ended = true;
    // Programs that it has started can still run.
    this.kill();
    for (const { settle } of this.waiting.values())
      settle(new DecoderError(`the image decoder process ${how}`));
  }
}
