import type { SeenState } from '../../history/change-record.js';
import type { Call, History } from '../../history/history.js';
import { turnedBy } from '../consistency/switch.js';
import type { Findings, Violation } from '../violation.js';
import { checkCopies } from './change-copies.js';
import { checkMarks } from './changed-marks.js';
import { changedMessages, type ChangedMessage } from './changed-message.js';
import { checkTexts } from './changed-texts.js';

/** Checks one conversation in which people edit, react, pin and delete. */
class Changes {
  private readonly owner: string | undefined;

  constructor(
    private readonly id: string,
    private readonly messages: ReadonlyMap<number, ChangedMessage>,
    private readonly history: History,
    private readonly findings: Findings,
  ) {
    this.owner = history.of('createGroup').find(({ result }) => result.group?.id === id)?.request.account;
  }

  check(): void {
    const ids = new Map<string, number>();
    for (const message of this.messages.values()) {
      // Entries about events in a group never change.
      if (!message.first || message.first.clientMessageId === '') continue;
      this.identity(message, ids);
      this.rights(message);
      checkTexts(message, this.findings);
      checkMarks(message, this.findings);
    }
    for (const call of this.history.calls) {
      if (call.outcome !== 'ok' || !('conversation' in call.request)) continue;
      if (call.request.conversation !== this.id) continue;
      if (call.request.op === 'readStates') this.page(call as Call<'readStates'>);
      else if (call.request.op === 'getMessages') this.wanted(call as Call<'getMessages'>);
      else if (call.request.op === 'listPinned') this.pinned(call as Call<'listPinned'>);
    }
    this.listings();
    this.lastReads();
    checkCopies(this.history, this.id, this.messages, this.findings);
  }

  private found(promise: Violation['promise'], kind: string, what: string, at?: number): void {
    this.findings.add({ promise, kind, what: `${what} in ${this.id}`, ...(at !== undefined && { at }) });
  }

  /** The sender of a message and the message that it answers never change. Each message exists once. */
  private identity(
    { seq, first, posts, sightings, delivered }: ChangedMessage,
    ids: Map<string, number>,
  ): void {
    const key = `${first?.senderId ?? ''} ${first?.clientMessageId ?? ''}`;
    const other = ids.get(key);
    if (other !== undefined) this.found('G3', 'change-doubled', `${key} is message ${other} and ${seq}`);
    ids.set(key, seq);
    const replyTo = posts[0]?.request.replyTo;
    for (const { id, start, state } of [...sightings, ...delivered]) {
      if (`${state.senderId} ${state.clientMessageId}` !== key)
        this.found('G1', 'change-replaced', `${id} shows another message ${seq}`, start);
      else if (!state.deleted && state.replyTo !== replyTo)
        this.found('G1', 'change-replaced', `${id} shows ${seq} as an answer to ${state.replyTo}`, start);
    }
  }

  /**
   * Only the author and the owner of a group may delete a message for everyone. Only the owner may pin in a
   * group.
   */
  private rights({ seq, first, erasures, pins }: ChangedMessage): void {
    const isOwner = (account: string) => account === this.owner;
    const erasure = erasures.find(
      ({ outcome, request: { account } }) =>
        outcome === 'ok' && account !== first?.senderId && !isOwner(account),
    );
    const pin = pins.find(
      ({ outcome, request }) => outcome === 'ok' && this.owner !== undefined && !isOwner(request.account),
    );
    for (const call of [erasure, pin]) {
      if (call)
        this.found('G11', 'change-rights', `${call.id} was allowed to ${call.request.op} ${seq}`, call.end);
    }
  }

  /** A page must not leave out messages. */
  private page({ id, start, request, result }: Call<'readStates'>): void {
    const seqs = (result.states ?? []).map(({ seq }) => seq);
    if (seqs.some((seq, i) => seq !== request.after + 1 + i))
      this.found('G4', 'change-gap', `${id} shows ${seqs.join()} after ${request.after}`, start);
    const next = request.after + seqs.length + 1;
    if (result.more !== true && (this.messages.get(next)?.known ?? Infinity) < start)
      this.found('G6', 'change-missing', `${id} ends before ${next}, which was known`, start);
  }

  private wanted({ id, start, request, result }: Call<'getMessages'>): void {
    const shown = new Set(result.states?.map(({ seq }) => seq));
    const missing = request.seqs.find(
      (seq) => !shown.has(seq) && (this.messages.get(seq)?.known ?? Infinity) < start,
    );
    if (missing !== undefined)
      this.found('G6', 'change-missing', `${id} leaves out ${missing}, which was known`, start);
  }

  /** Messages that are pinned during the whole call must be listed. */
  private pinned(call: Call<'listPinned'>): void {
    const shown = new Set(call.result.states?.map(({ seq }) => seq));
    for (const { seq, pins, erasureTried } of this.messages.values()) {
      if (shown.has(seq) || pins.length === 0 || erasureTried <= call.end) continue;
      if (!turnedBy(pins, ({ remove }) => !remove).at(call).off)
        this.found('G6', 'pin', `${call.id} does not list ${seq}, which is pinned`, call.start);
    }
  }

  /**
   * Checks G6 for ListChanges: a client that asks for the changes since a number gets every message that was
   * changed since then.
   */
  private listings(): void {
    const clients = new Map<string, Call<'listChanges'>[]>();
    for (const call of this.history.of('listChanges')) {
      if (call.outcome !== 'ok' || call.request.conversation !== this.id) continue;
      const { after } = call.request;
      const known = clients.get(call.client) ?? [];
      const [first] = known;
      const before = after === undefined ? [] : after === first?.result.next ? known.slice(0, 1) : known;
      clients.set(call.client, [...before, call]);
      if (first && before.length > 0 && call.result.more === false)
        this.listing(first.end, [...before, call]);
    }
  }

  /** `calls`: consecutive calls, each of which continues where the previous one ended. */
  private listing(from: number, calls: readonly Call<'listChanges'>[]): void {
    const last = calls.at(-1);
    if (!last) return;
    for (const { seq, edits } of this.messages.values()) {
      const edit = edits.findLast(
        ({ start, end, outcome, request }) =>
          outcome === 'ok' &&
          start > from &&
          end < last.start &&
          !edits.some((other) => other.request.editId === request.editId && other.start < start),
      );
      if (!edit) continue;
      const isTold = calls.some(
        ({ end, result }) => end > edit.start && result.states?.some((state) => state.seq === seq),
      );
      if (!isTold) this.found('G6', 'change-missing', `${last.id} does not tell of ${edit.id}`, last.start);
    }
  }

  /** At the end, all people read all messages through every node, and must see the same. */
  private lastReads(): void {
    const began = this.history.noted('final reads');
    if (began === undefined || this.history.noted('end') === undefined) return;
    for (const { seq, sightings, posts } of this.messages.values()) {
      const late = sightings.filter(({ start, op }) => start > began && op !== 'post');
      const [first] = late;
      const sent = posts.find(({ outcome }) => outcome === 'ok');
      if (!first)
        this.found('G1', 'change-lost', `nobody finds ${seq} at the end (${sent?.id ?? 'seen before'})`);
      const other = late.find(({ state }) => first && faceOf(state) !== faceOf(first.state));
      if (first && other)
        this.found(
          'G6',
          'change-differs',
          `${first.id} and ${other.id} show other things of ${seq}`,
          other.start,
        );
    }
  }
}

/** The parts of a message that are the same for all readers. */
function faceOf({ text, deleted, replyTo, pinned, reactions }: SeenState): string {
  const shown = reactions.map(({ emoji, count }) => `${emoji} ${count}`).join();
  return [text, deleted, replyTo, pinned, shown].join(' | ');
}

/** Checks G1, G3 to G6, G8, G9 and G11 for messages that change after they were sent. */
export function checkChanges(history: History, findings: Findings): void {
  for (const [id, messages] of changedMessages(history)) new Changes(id, messages, history, findings).check();
}
