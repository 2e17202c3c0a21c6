import { spawn, type ChildProcess } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  SearchIndexError,
  type IndexResponse,
  type IndexedPart,
  type IndexQuery,
  type IndexWrite,
  type SearchIndex,
} from '../../features/messaging/search/search-index.js';
import { keepRunning } from '../../platform/keep-running.js';
import { packagePath } from '../../platform/package-path.js';
import type { IndexJobResponse, IndexJobs, NumberedIndexJob } from './index-job.js';

const builtProgram = packagePath('dist/program/search-index.js');

/** Milliseconds after which a process that does not answer is replaced. */
const patience = 60_000;
/** Milliseconds after which an idle process ends, to free its memory. */
const idleTime = 120_000;

export type ProcessIndexOptions = {
  /** Folder for the index, which may not exist yet. */
  readonly folder: string;
  /** Default: 2 minutes. */
  readonly idleTime?: number;
  /** Path of the compiled program. Default: the one beside this program. */
  readonly program?: string;
};

/** A search index in a process of its own, which starts when it is needed, and may die at any time. */
export class ProcessIndex implements SearchIndex {
  private current: IndexProcess | undefined;
  private idle: NodeJS.Timeout | undefined;
  private closed = false;
  private incarnation = '';
  private onEmpty: () => void = () => undefined;

  constructor(private readonly options: ProcessIndexOptions) {}

  /** The id of the process, while there is one. */
  get pid(): number | undefined {
    return this.current?.pid;
  }

  begin(incarnation: string, onEmpty: () => void): void {
    this.incarnation = incarnation;
    this.onEmpty = onEmpty;
  }

  async parts(ids: readonly string[]): Promise<readonly (IndexedPart | undefined)[]> {
    return this.run('parts', ids);
  }

  async write(writes: readonly IndexWrite[]): Promise<void> {
    await this.run('write', writes);
  }

  async find(query: IndexQuery, isPatient: boolean): Promise<IndexResponse> {
    return this.run('find', { query, isPatient });
  }

  async known(after: string): Promise<readonly string[]> {
    return this.run('known', after);
  }

  async merge(signal: AbortSignal): Promise<void> {
    for (let isFirst = true; !signal.aborted && !(await this.run('merge', isFirst)); isFirst = false)
      await sleep(10);
  }

  async close(): Promise<void> {
    this.closed = true;
    await this.current?.stop();
    clearTimeout(this.idle);
  }

  private async run<Kind extends keyof IndexJobs>(
    kind: Kind,
    input: IndexJobs[Kind]['input'],
  ): Promise<IndexJobs[Kind]['output']> {
    if (this.closed) throw new SearchIndexError('the search index is closed');
    clearTimeout(this.idle);
    if (!this.current || this.current.ended) this.current = new IndexProcess(this.options, this.incarnation);
    const own = this.current;
    try {
      const { output, isNew } = await own.run({ kind, input } as NumberedIndexJob['job']);
      if (isNew) this.onEmpty();
      return output;
    } finally {
      if (own.isIdle) {
        // Several jobs can end at once.
        clearTimeout(this.idle);
        this.idle = setTimeout(() => void own.stop(), this.options.idleTime ?? idleTime).unref();
      }
    }
  }
}

class IndexProcess {
  private readonly child: ChildProcess;
  private readonly waiting = new Map<number, (answer: IndexJobResponse) => void>();
  private readonly exit: Promise<void>;
  private last = 0;
  /** The answer to the last job. The process answers in order. */
  private latest: Promise<unknown> = Promise.resolve();
  ended = false;

  constructor({ folder, program = builtProgram }: ProcessIndexOptions, incarnation: string) {
    this.child = spawn(
      process.execPath,
      ['--max-old-space-size=96', '--max-semi-space-size=2', program, folder, incarnation],
      {
        // None of the server's secrets.
        env: { MALLOC_ARENA_MAX: '2' },
        stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
        serialization: 'advanced',
      },
    );
    this.child.on('message', (answer: IndexJobResponse) => this.waiting.get(answer.id)?.(answer));
    this.exit = new Promise((resolve) => {
      const end = (how: string) => {
        this.end(how);
        resolve();
      };
      this.child.once('error', () => end('could not be started'));
      this.child.once('exit', (status, signal) => end(`exited (${signal ?? status ?? '?'})`));
    });
  }

  get pid(): number | undefined {
    return this.child.pid;
  }

  get isIdle(): boolean {
    return this.waiting.size === 0;
  }

  async run(job: NumberedIndexJob['job']): Promise<Exclude<IndexJobResponse, { readonly error: string }>> {
    this.last += 1;
    const id = this.last;
    keepRunning(this.child, true);
    const late = setTimeout(() => this.child.kill('SIGKILL'), patience);
    const answered = new Promise<IndexJobResponse>((settle) => {
      this.waiting.set(id, settle);
      if (this.ended) this.end('exited');
      // If it can't be sent, the process has ended.
      else if (this.child.connected) this.child.send({ id, job }, () => undefined);
    });
    this.latest = answered;
    const answer = await answered;
    clearTimeout(late);
    this.waiting.delete(id);
    if (this.isIdle) keepRunning(this.child, false);
    if ('error' in answer) throw new SearchIndexError(answer.error);
    return answer;
  }

  /** Ends the process after its last answer. */
  async stop(): Promise<void> {
    this.ended = true;
    keepRunning(this.child, true);
    await this.latest;
    if (this.child.connected) this.child.disconnect();
    await this.exit;
  }

  private end(how: string): void {
    this.ended = true;
    for (const [id, settle] of this.waiting) settle({ id, error: `the search index process ${how}` });
  }
}
