import { spawn, type ChildProcess, type SendHandle, type Serializable } from 'node:child_process';
import { once } from 'node:events';
import { eventually } from './deadline.js';
import { cpuTime, processTree, signalTree } from './process-tree.js';

export type ProgramSetup = {
  /** Name for error messages. */
  readonly name: string;
  /** The program file and its arguments. */
  readonly command: readonly string[];
  readonly env: NodeJS.ProcessEnv;
  /** Whether it is a Node.js program that answers `tell` and `ask`. */
  readonly listens?: boolean;
  /** Called with new output on stderr. */
  readonly onLog?: (text: string) => void;
  /** Milliseconds to wait for expected output, and for the end after a signal. Default: 30,000. */
  readonly patience?: number;
};

const running = new Set<Program>();
// Kills all started programs when this process exits. Only SIGKILL prevents this.
process.on('exit', () => {
  for (const { pid } of running) signalTree(pid, 'SIGKILL');
});

/** A program on this machine. It can be ended in several ways, and started again. */
export class Program {
  /** Output on stdout since the last start. */
  output = '';
  /** Output on stderr since the last start. */
  log = '';
  private child: ChildProcess | undefined;
  private closed: Promise<unknown> = Promise.resolve();
  private isOver = false;

  constructor(private readonly program: ProgramSetup) {}

  /** 0 if the program does not run. */
  get pid(): number {
    return running.has(this) ? (this.child?.pid ?? 0) : 0;
  }

  /** Starts the program without waiting for output. */
  async launch(): Promise<void> {
    const { name, command, env, listens = false, onLog } = this.program;
    if (this.isOver) throw new Error(`${name} was ended for good`);
    const [file = '', ...args] = command;
    const stdio = ['ignore' as const, 'pipe' as const, 'pipe' as const, ...(listens ? ['ipc' as const] : [])];
    const child = spawn(file, args, { env, stdio, serialization: 'advanced' });
    this.child = child;
    this.output = '';
    this.log = '';
    child.stdout?.setEncoding('utf8').on('data', (text: string) => (this.output += text));
    child.stderr?.setEncoding('utf8').on('data', (text: string) => {
      this.log += text;
      onLog?.(text);
    });
    this.closed = new Promise((resolve) => child.once('close', resolve));
    child.once('exit', () => running.delete(this));
    running.add(this);
    await once(child, 'spawn').catch((error: unknown) => {
      running.delete(this);
      throw error;
    });
  }

  /**
   * Waits for output on stdout that matches, and returns the match. Throws if the program ends first or takes
   * too long.
   */
  async printed(pattern: RegExp): Promise<RegExpExecArray> {
    const signal = AbortSignal.timeout(this.patience);
    for (;;) {
      const match = pattern.exec(this.output);
      if (match) return match;
      if (signal.aborted)
        throw new Error(`${this.program.name} has not printed ${pattern}: ${this.lastWords}`);
      const more = this.child?.stdout ? once(this.child.stdout, 'data', { signal }) : undefined;
      await this.unlessEnded(more?.catch(() => undefined));
    }
  }

  tell(message: Serializable, handle?: SendHandle): void {
    // Ignores the error if the program has ended, because `ask` reports that.
    this.child?.send(message, handle, () => undefined);
  }

  /** Sends a message and returns the next answer. Throws if the program ends first. */
  async ask(message: Serializable, handle?: SendHandle): Promise<unknown> {
    const answer = this.child && once(this.child, 'message');
    this.tell(message, handle);
    const [said] = (await this.unlessEnded(answer)) as [unknown];
    return said;
  }

  /** Waits for its end. Returns the exit status, or the name of the signal that ended it. */
  async ended(): Promise<number | string> {
    await this.closed;
    return this.child?.exitCode ?? this.child?.signalCode ?? 0;
  }

  /**
   * Sends a signal and waits for the end. Returns the same as `ended`. If it takes too long, kills the
   * program and throws.
   */
  async stop(signal: 'SIGTERM' | 'SIGINT' = 'SIGTERM'): Promise<number | string> {
    if (this.pid === 0) return this.ended();
    this.signal(signal);
    const late = setTimeout(() => void this.kill(), this.patience);
    const status = await this.ended();
    clearTimeout(late);
    if (status === 'SIGKILL') throw new Error(`${this.program.name} does not end: ${this.lastWords}`);
    return status;
  }

  /** Kills the program and its descendants, as a power failure would. Returns the ids of these processes. */
  async kill(): Promise<number[]> {
    const tree = signalTree(this.pid, 'SIGKILL');
    await this.ended();
    await eventually(`${this.program.name} and what it has started are gone`, () =>
      tree.every((pid) => processTree(pid).length === 0),
    );
    return tree;
  }

  /** Kills the program for good: later attempts to start it fail. */
  async end(): Promise<void> {
    this.isOver = true;
    await this.kill();
  }

  /** Suspends the program and its descendants. Returns the ids of these processes. */
  pause(): number[] {
    return signalTree(this.pid, 'SIGSTOP');
  }

  resume(): void {
    signalTree(this.pid, 'SIGCONT');
  }

  /** Sends a signal to the program, but not to its descendants. */
  signal(name: NodeJS.Signals): void {
    this.child?.kill(name);
  }

  /** CPU time of the program without its descendants, in milliseconds. */
  cpuTime(): number {
    return cpuTime(this.pid);
  }

  private get patience(): number {
    return this.program.patience ?? 60_000;
  }

  private get lastWords(): string {
    return `\n${this.output}${this.log.slice(-4_000)}`;
  }

  private async unlessEnded<T>(act: Promise<T> | undefined): Promise<T | undefined> {
    const ended = this.ended().then((status) => {
      throw new Error(`${this.program.name} has ended: ${status}${this.lastWords}`);
    });
    return Promise.race([act ?? ended, ended]);
  }
}
