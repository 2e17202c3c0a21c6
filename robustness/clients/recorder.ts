import type { DescMessage, DescMethodUnary, MessageInitShape, MessageShape } from '@bufbuild/protobuf';
import type { HistoryWriter } from '../history/history-writer.js';
import type { Outcome, Request, Result } from '../history/record.js';
import type { Transport } from '../history/transport-record.js';
import type { Connections } from './connections.js';
import type { NodeConnection } from './node-connection.js';
import type { Failure } from './transports/channel.js';

/** The end of a recorded call. `reply` is present if it succeeded. */
export type Ended<T> = {
  readonly outcome: Outcome;
  readonly reason: string;
  readonly reply?: T;
};

export type Recorded<I extends DescMessage, O extends DescMessage> = {
  readonly client: string;
  readonly node: number;
  /** Milliseconds. */
  readonly deadline: number;
  /** Empty for calls without a session. */
  readonly token: string;
  /** The request as it is recorded. */
  readonly call: Request;
  readonly method: DescMethodUnary<I, O>;
  readonly request: MessageInitShape<I>;
  /** Converts the reply to its record. */
  readonly result: (reply: MessageShape<O>) => Result;
  /** For reads. Estimates cannot be checked, and must be as rare as refusals, so they are recorded as such. */
  readonly isEstimate?: (reply: MessageShape<O>) => boolean;
};

/** Reasons of errors after which the outcome is unknown. */
const open = new Set(['', 'OUTCOME_UNKNOWN', 'INTERNAL', 'REQUEST_TIMED_OUT', 'REQUEST_CANCELLED']);

/** The end of a call that has thrown this. Throws errors that are no Failure. */
export function endOf(error: unknown): Ended<never> {
  const { code, reason, unanswered = false } = error as Failure;
  if (typeof code !== 'number') throw error;
  return {
    outcome: unanswered || open.has(reason) ? 'unknown' : 'refused',
    reason: reason || `code ${code}`,
  };
}

/** Makes calls and records them. */
export class Recorder {
  private count = 0;

  /** `name`: must be unique for each process. `slowdown`: a factor for the pauses of its clients. */
  constructor(
    private readonly name: string,
    private readonly history: HistoryWriter,
    private readonly connections: Connections,
    readonly slowdown = 1,
  ) {}

  nextId(): string {
    this.count += 1;
    return `${this.name}-${this.count}`;
  }

  get nodeCount(): number {
    return this.connections.nodeCount;
  }

  connection(node: number): NodeConnection {
    return this.connections.pick(node);
  }

  /** Errors of the server are returned, not thrown. */
  async call<I extends DescMessage, O extends DescMessage>(
    recorded: Recorded<I, O>,
  ): Promise<Ended<MessageShape<O>>> {
    const { client, node, token, deadline, method, request } = recorded;
    const id = this.nextId();
    const connection = this.connection(node);
    const ready = await connection.ready();
    const transport = token === '' ? 'unary' : connection.transport;
    this.history.add({ type: 'call', id, client, node, transport, call: recorded.call });
    if (!ready) return this.end(id, { outcome: 'refused', reason: 'NOT_CONNECTED' });
    let reply;
    try {
      reply = await connection.call(method, request, { token, deadline });
    } catch (error) {
      return this.end(id, endOf(error));
    }
    if (recorded.isEstimate?.(reply))
      return this.end(id, { outcome: 'refused', reason: 'STORE_UNAVAILABLE' });
    return this.end(id, { outcome: 'ok', reason: '', reply }, recorded.result(reply));
  }

  /**
   * Records the start of a call that is made elsewhere, for example by the client library. Returns its id.
   */
  begin(client: string, node: number, call: Request, transport?: Transport): string {
    const id = this.nextId();
    this.history.add({ type: 'call', id, client, node, ...(transport && { transport }), call });
    return id;
  }

  end<T>(id: string, ended: Ended<T>, result: Result = {}): Ended<T> {
    const { outcome, reason } = ended;
    this.history.add({ type: 'return', id, outcome, ...(reason !== '' && { reason }), result });
    return ended;
  }

  event(id: string, event: Parameters<HistoryWriter['add']>[0] & { type: 'event' }): void {
    this.history.add({ ...event, id });
  }
}
