import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { createInterface } from 'node:readline';

/**
 * A process that responds to each line of input with a line, and ends with its input. It has its own process group, so
 * it can clean up after a signal to the group of this process.
 */
export class LineProcess {
  private log = '';
  private readonly lines: AsyncIterator<string, undefined>;
  private readonly closed: Promise<unknown>;

  private constructor(
    private readonly name: string,
    private readonly child: ChildProcessWithoutNullStreams,
  ) {
    this.lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
    this.closed = new Promise((resolve) => child.once('close', resolve));
    child.stderr.setEncoding('utf8').on('data', (text: string) => (this.log += text));
    child.on('error', ({ message }) => (this.log += message));
    // `request` reports that the process has ended.
    child.stdin.on('error', () => undefined);
  }

  static start(name: string, [file = '', ...args]: readonly string[]): LineProcess {
    return new LineProcess(name, spawn(file, args, { detached: true }));
  }

  get pid(): number {
    return this.child.pid ?? 0;
  }

  /** Throws if the process ends without a response. */
  async request(line: string): Promise<string> {
    this.child.stdin.write(`${line}\n`);
    const { value } = await this.lines.next();
    if (value !== undefined) return value;
    await this.closed;
    throw new Error(`${this.name} has ended: ${this.log.trim()}`);
  }

  /** Idempotent. */
  async close(): Promise<void> {
    this.child.stdin.end();
    await this.closed;
  }
}
