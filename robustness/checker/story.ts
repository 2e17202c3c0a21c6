import { History } from '../history/history.js';
import type {
  HistoryRecord,
  Outcome,
  Repair,
  Request,
  Result,
  SeenMessage,
  StreamEvent,
} from '../history/record.js';
import { checkPromises } from './check.js';
import { Findings } from './violation.js';

/** [start, end], or one moment. A call at one moment takes half a unit of time. */
type When = number | readonly [number, number];
type Answer = { readonly outcome?: Outcome; readonly reason?: string; readonly node?: number };
type Without<T, K extends PropertyKey> = T extends unknown ? Omit<T, K> : never;

/** Builds a history for tests of the checker. All people write in the conversation `c`. */
export class Story {
  private readonly records: HistoryRecord[] = [];
  private count = 0;

  /** Adds a call with its end. `who`: name of the account, session and client. */
  call(
    who: string,
    when: When,
    request: Without<Request, 'account' | 'session'> & { session?: string },
    result: Result = {},
    answer: Answer = {},
  ): this {
    this.count += 1;
    const [start, end] = typeof when === 'number' ? [when, when + 0.5] : when;
    const { outcome = 'ok', reason, node = 0 } = answer;
    const id = `call-${this.count}`;
    const call = { account: who, session: who, ...request } as Request;
    this.records.push({ type: 'call', id, client: who, node, at: start, call });
    if (end !== Infinity)
      this.records.push({
        type: 'return',
        id,
        at: end,
        outcome,
        result,
        ...(reason !== undefined && { reason }),
      });
    return this;
  }

  /** Adds a send that was stored as `seq`. */
  send(who: string, when: When, seq: number, id = `m${seq}`, text = `text ${id}`): this {
    const message = said(who, seq, { clientMessageId: id, text });
    return this.call(who, when, { op: 'send', to: '#c', text, clientMessageId: id }, { message });
  }

  sendUnknown(who: string, when: number, id: string, text = `text ${id}`): this {
    return this.call(who, [when, Infinity], { op: 'send', to: '#c', text, clientMessageId: id });
  }

  /** Adds a page with the newest messages. */
  list(who: string, when: When, messages: readonly SeenMessage[], more = false): this {
    this.count += 1;
    const page = { listing: `listing-${this.count}`, number: 0 };
    return this.call(who, when, { op: 'listMessages', to: '#c', size: 100, page }, { messages, more });
  }

  stream(
    who: string,
    start: number,
    events: readonly (readonly [number, StreamEvent])[],
    more: {
      from?: 'now' | 'start' | 'token';
      chain?: string;
      end?: number;
      about?: 'groups' | 'changes';
    } = {},
  ): this {
    const { from = 'start', chain = `chain of ${who}`, end = 1_000, about } = more;
    const id = `call-${this.count + 1}`;
    this.call(who, [start, end], { op: 'subscribe', chain, from, ...(about && { about }) });
    for (const [at, event] of events) this.records.push({ type: 'event', id, at, event, token: true });
    return this;
  }

  /**
   * Adds a stream with one event every half unit of time, each with or without a token. It ends right after
   * the last one.
   */
  streamOf(
    who: string,
    start: number,
    events: readonly (readonly [StreamEvent, boolean])[],
    more: { from?: 'start' | 'token' | 'cursors'; cursors?: Record<string, number> } = {},
  ): this {
    const id = `call-${this.count + 1}`;
    const request = { op: 'subscribe' as const, chain: `chain of ${who}`, from: 'start' as const, ...more };
    this.call(who, [start, start + events.length], request);
    for (const [i, [event, token]] of events.entries())
      this.records.push({ type: 'event', id, at: start + (i + 1) / 2, event, token });
    return this;
  }

  note(at: number, note: string): this {
    this.records.push({ type: 'note', at, note });
    return this;
  }

  fault(
    kind: string,
    nodes: readonly number[],
    held: number,
    heal: number,
    { repair, recovery, end = heal + 1 }: { repair?: Repair; recovery?: number; end?: number } = {},
  ): this {
    this.count += 1;
    const fault = {
      type: 'fault' as const,
      id: `fault-${this.count}`,
      kind,
      nodes,
      stops: true,
      recovery,
      evidence: 'seen',
      ...(repair && { repair }),
    };
    this.records.push(
      { ...fault, at: held - 1, phase: 'begin' },
      { ...fault, at: held, phase: 'held' },
      { ...fault, at: heal, phase: 'heal' },
    );
    if (end !== Infinity) this.records.push({ ...fault, at: end, phase: 'end' });
    return this;
  }

  get history(): History {
    return new History(this.records);
  }

  /** The findings without duplicates, such as `G1 lost`. Does not check the assumptions about the run. */
  get found(): string[] {
    const findings = new Findings();
    checkPromises(this.history, 5, findings);
    return [...new Set(findings.all.map(({ promise, kind }) => `${promise} ${kind}`))].sort();
  }
}

/** The message `seq` as a server returns it. */
export function said(senderId: string, seq: number, more: Partial<SeenMessage> = {}): SeenMessage {
  const clientMessageId = more.clientMessageId ?? `m${seq}`;
  const text = `text ${clientMessageId}`;
  return {
    conversation: 'c',
    seq,
    senderId,
    clientMessageId,
    text,
    deleted: false,
    createTime: seq,
    ...more,
  };
}

/** The same message after it was deleted for everyone. */
export function gone(senderId: string, seq: number): SeenMessage {
  return said(senderId, seq, { text: '', deleted: true });
}
