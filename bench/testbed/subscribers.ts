// Many subscribers in several processes, because the number of connections of one process is limited.
import type { Program } from '../../harness/program.js';
import { startProgram, stopProgram } from './node-program.js';

/** Number of subscribers in each process, below the usual limit of systems. */
const perProgram = 5_000;

/** The answer of a process: its number of open subscriptions, and the bytes that they have received. */
type Answer = { readonly open: number; readonly bytes: number };

/** `stream`: a gRPC stream of its own. The others are an exchange, over gRPC or a WebSocket. */
export type SubscriberTransport = 'stream' | 'exchange' | 'websocket';

export class Subscribers {
  private programs: Program[] = [];
  private opened = 0;

  /** `address`: HOST:PORT of the server. */
  constructor(
    private readonly address: string,
    private readonly transport: SubscriberTransport = 'stream',
  ) {}

  get count(): number {
    return this.opened;
  }

  /**
   * Resolves once each subscriber has received its first event. `live`: whether their accounts appear online.
   * Default: false.
   */
  async open(tokens: readonly string[], { live = false } = {}): Promise<void> {
    for (let at = 0; at < tokens.length; at += perProgram) {
      const part = tokens.slice(at, at + perProgram);
      const program = await startProgram(new URL('subscribers-program.js', import.meta.url));
      this.programs.push(program);
      await program.printed(/ready/);
      await program.ask({ address: this.address, tokens: part, live, transport: this.transport });
      this.opened += part.length;
    }
  }

  /** Number of bytes that all subscribers have received. */
  async received(): Promise<number> {
    return (await this.ask()).reduce((sum, { bytes }) => sum + bytes, 0);
  }

  /**
   * Throws if a subscription was closed, because the results with fewer subscribers would look too good. Call
   * this after each measurement.
   */
  async requireAll(): Promise<void> {
    const open = (await this.ask()).reduce((sum, one) => sum + one.open, 0);
    if (open !== this.opened) throw new Error(`${open} of ${this.opened} subscribers are left`);
  }

  async close(): Promise<void> {
    await Promise.all(this.programs.map(stopProgram));
    this.programs = [];
    this.opened = 0;
  }

  private async ask(): Promise<Answer[]> {
    const answers: Answer[] = [];
    for (const program of this.programs)
      answers.push((await program.ask({ address: this.address, tokens: [] })) as Answer);
    return answers;
  }
}
