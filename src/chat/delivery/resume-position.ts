import { firstWhere } from '../../platform/sorted/first-where.js';
import type { ConversationKind } from '../context/types.js';
import { makeToken, readToken } from '../pagination/checked-token.js';

const maxSegments = 64;

/** A range of conversation ids, up to the start of the next segment. */
type Segment = {
  readonly from: string;
  /** All changes up to this revision were delivered. */
  readonly base: number;
  /** Only for a single conversation: its messages up to this number were delivered, whatever `base` says. */
  readonly seq: number | undefined;
};

/**
 * The kinds of conversations in a stream. The revision tells where the stream starts in conversations from
 * which nothing was delivered yet.
 */
export type Starts = Readonly<Partial<Record<ConversationKind, number>>> & {
  /** The stream includes edits, reactions and pins. */
  readonly changes?: true;
};

export type ParsedPosition = {
  readonly accountId: string;
  readonly incarnation: string;
  readonly position: ResumePosition;
  readonly starts: Starts;
  /** The highest revision in the token. */
  readonly newest: number;
};

/** The smallest text that sorts after this conversation id. */
function after(conversationId: string): string {
  return `${conversationId}\0`;
}

/**
 * How far a subscriber has received events: a revision for each range of conversation ids. Catching up goes
 * through the conversations in the order of their ids, so those already done have a newer revision than the
 * rest. If it is interrupted, the next stream continues from these ranges.
 */
export class ResumePosition {
  /** Shared between subscribers, because most of them wait at the same revision. */
  private static last: { readonly revision: number; readonly position: ResumePosition } | undefined;

  private shared: { readonly incarnation: string; readonly kinds: string; readonly text: string } | undefined;

  private constructor(private readonly segments: readonly Segment[]) {}

  /** The position after all changes up to a revision. */
  static at(revision: number): ResumePosition {
    if (ResumePosition.last?.revision !== revision) {
      const position = new ResumePosition([{ from: '', base: revision, seq: undefined }]);
      ResumePosition.last = { revision, position };
    }
    return ResumePosition.last.position;
  }

  /** The position after these messages, with nothing delivered from other conversations. */
  static of(cursors: ReadonlyMap<string, number>): ResumePosition {
    const sorted = [...cursors].sort(([a], [b]) => (a < b ? -1 : 1));
    return new ResumePosition([
      { from: '', base: 0, seq: undefined },
      ...sorted.flatMap(([id, seq]): Segment[] => [
        { from: id, base: 0, seq },
        { from: after(id), base: 0, seq: undefined },
      ]),
    ]);
  }

  /** How far a conversation was delivered. */
  find(conversationId: string): { readonly base: number; readonly seq: number | undefined } {
    return this.segments[this.indexOf(conversationId)] ?? { base: 0, seq: undefined };
  }

  /** Index of the segment that contains a conversation. */
  private indexOf(conversationId: string): number {
    return firstWhere(this.segments, ({ from }) => from > conversationId, 1) - 1;
  }

  /**
   * The position after delivering message `seq` while catching up to `revision`: all conversations before
   * this one are complete. Undefined if it has too many segments for a token.
   */
  within(conversationId: string, seq: number, revision: number): ResumePosition | undefined {
    const next = after(conversationId);
    const start = this.indexOf(next) + 1;
    if (this.segments.length - start + 3 > maxSegments) return undefined;
    const rest = this.segments.slice(start);
    const follower = this.find(next);
    return new ResumePosition([
      { from: '', base: revision, seq: undefined },
      { from: conversationId, base: this.find(conversationId).base, seq },
      { from: next, base: follower.base, seq: follower.seq },
      ...rest,
    ]);
  }

  /** Encodes the position as a resume token. Empty if it has too many segments. */
  token(accountId: string, incarnation: string, starts: Starts = { direct: 0 }): string {
    if (this.segments.length > maxSegments) return '';
    const { direct, group, changes } = starts;
    const [first] = this.segments;
    if (group !== undefined && this.segments.length === 1 && first?.seq === undefined) {
      const text = this.sharedToken(incarnation, [
        direct === undefined ? null : 0,
        0,
        ...(changes ? [1] : []),
      ]);
      return `${text}.${accountId}`;
    }
    const flat = this.segments.map(({ from, base, seq }) => [from, base, seq ?? null]);
    // Servers without groups read only the first three values.
    const kinds =
      group === undefined && !changes ? [] : [direct ?? null, group ?? null, ...(changes ? [1] : [])];
    return makeToken('resume', [accountId, incarnation, flat, ...kinds]);
  }

  /**
   * Makes the token once for all subscribers at the same revision, who can be many in a large group. Each
   * subscriber's account id is appended to it. In this case, the start revisions of the stream don't matter.
   */
  private sharedToken(incarnation: string, starts: readonly (number | null)[]): string {
    const kinds = starts.join();
    if (this.shared?.incarnation !== incarnation || this.shared.kinds !== kinds) {
      const flat = this.segments.map(({ from, base }) => [from, base, null]);
      const text = makeToken('resume', ['', incarnation, flat, ...starts]);
      this.shared = { incarnation, kinds, text };
    }
    return this.shared.text;
  }

  /** Decodes a resume token; undefined if it is invalid. */
  static parse(token: string): ParsedPosition | undefined {
    const [text = '', owner] = token.split('.');
    const [named, incarnation, flat, direct = 0, group = null, changes = 0] = readToken('resume', text) ?? [];
    const accountId = named === '' ? owner : named;
    if (typeof accountId !== 'string' || typeof incarnation !== 'string' || !Array.isArray(flat)) {
      return undefined;
    }
    const segments = parseSegments(flat);
    if (!segments || !isStart(direct) || !isStart(group)) return undefined;
    const starts = {
      ...(direct !== null && { direct }),
      ...(group !== null && { group }),
      ...(changes === 1 && { changes: true as const }),
    };
    const newest = Math.max(direct ?? 0, group ?? 0, ...segments.map(({ base }) => base));
    return { accountId, incarnation, position: new ResumePosition(segments), starts, newest };
  }
}

/** Resume tokens can be forged: validate them like any other input. */
function parseSegments(flat: readonly unknown[]): Segment[] | undefined {
  const segments: Segment[] = [];
  if (flat.length === 0 || flat.length > maxSegments) return undefined;
  for (const one of flat) {
    if (!Array.isArray(one) || one.length !== 3) return undefined;
    const [from, base, seq] = one as unknown[];
    const before = segments.at(-1);
    if (typeof from !== 'string' || (before ? from <= before.from : from !== '')) return undefined;
    if (!isCount(base) || (seq !== null && !isCount(seq))) return undefined;
    segments.push({ from, base, seq: seq ?? undefined });
  }
  return segments;
}

function isStart(value: unknown): value is number | null {
  return value === null || isCount(value);
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
