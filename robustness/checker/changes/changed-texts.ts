import type { Call } from '../../history/history.js';
import { Value, contradiction, type Span } from '../consistency/register.js';
import type { Findings, Violation } from '../violation.js';
import type { ChangedMessage } from './changed-message.js';

/** Represents the text of a deleted message. Nobody writes this text. */
const erased = '\0';

/**
 * Checks the text of a message: all readers see the same edits in the same order, each edit happens once, and
 * a deletion is final.
 */
export function checkTexts(message: ChangedMessage, findings: Findings): void {
  const found = (promise: Violation['promise'], kind: string, what: string, at?: number) =>
    findings.add({ promise, kind, what: `${message.name}: ${what}`, ...(at !== undefined && { at }) });
  const texts = new Texts(message);
  for (const { id, start, end, state } of [...message.sightings, ...message.delivered]) {
    if ((texts.of(state)?.writing.start ?? Infinity) > end)
      found('G9', 'change-invented', `${id} shows ${quoted(state)}, which was done later or never`, start);
  }
  for (const { id, end, request } of message.edits.filter(({ outcome }) => outcome === 'ok')) {
    if (request.account !== message.first?.senderId)
      found('G11', 'change-rights', `${id} has edited what somebody else wrote`, end);
  }
  const undone = [...texts.values.values()].find((value) => value.isAfter(texts.erased.known));
  if (undone) found('G8', 'change-undone', `"${undone.name}" is there after the deletion`);
  const pair = contradiction([...texts.values.values()]);
  if (pair)
    found('G6', 'change-order', `no order of edits explains both "${pair[0].name}" and "${pair[1].name}"`);
  checkVersions(message, texts, found);
}

type Found = (promise: Violation['promise'], kind: string, what: string, at?: number) => void;

/** The texts that a message has had. Clients never write the same text twice. */
class Texts {
  readonly values = new Map<string, Value>();
  readonly erased: Value;

  constructor(message: ChangedMessage) {
    for (const calls of [message.posts, ...editsOf(message).values()]) {
      const writing = writingOf(calls);
      const text = calls[0]?.request.text ?? '';
      if (writing) this.values.set(text, new Value(text, writing));
    }
    this.erased = new Value(erased, writingOf(message.erasures) ?? { start: Infinity, end: Infinity });
    for (const call of message.erasures) if (call.outcome === 'ok') this.erased.seen(call);
    for (const { state, ...span } of message.sightings) this.of(state)?.seen(span);
    for (const { state, end } of message.delivered) this.of(state)?.was(end);
    for (const { result, end } of message.versions) {
      for (const text of result.texts ?? []) this.values.get(text)?.was(end);
    }
  }

  of({ deleted, text }: { readonly deleted: boolean; readonly text: string }): Value | undefined {
    return deleted ? this.erased : this.values.get(text);
  }
}

/** Returns all attempts of each edit. */
function editsOf({ edits }: ChangedMessage): Map<string, Call<'edit'>[]> {
  const byId = new Map<string, Call<'edit'>[]>();
  for (const call of edits) {
    const key = `${call.request.account} ${call.request.editId}`;
    byId.set(key, [...(byId.get(key) ?? []), call]);
  }
  return byId;
}

/** Returns when something was done after one or more attempts; undefined if all were refused. */
function writingOf(calls: readonly Pick<Call, 'start' | 'end' | 'outcome'>[]): Span | undefined {
  const tried = calls.filter(({ outcome }) => outcome !== 'refused');
  if (tried.length === 0) return undefined;
  const ends = tried.map(({ outcome, end }) => (outcome === 'ok' ? end : Infinity));
  return { start: Math.min(...tried.map(({ start }) => start)), end: Math.min(...ends) };
}

/** Each list contains all earlier texts once, in an order that never changes. */
function checkVersions(message: ChangedMessage, { values }: Texts, found: Found): void {
  const lists = message.versions.map(({ id, start, result }) => ({ id, start, texts: result.texts ?? [] }));
  lists.sort((a, b) => a.texts.length - b.texts.length);
  for (const [i, { id, start, texts }] of lists.entries()) {
    if (new Set(texts).size !== texts.length) found('G3', 'edit-doubled', `${id} lists a text twice`, start);
    const next = lists[i + 1];
    if (next && texts.some((text, place) => next.texts[place] !== text))
      found('G4', 'edit-reordered', `${id} and ${next.id} list the texts in other orders`, start);
    const strange = texts.find((text) => !values.has(text));
    if (strange !== undefined) found('G9', 'change-invented', `${id} lists "${strange}"`, start);
    for (const { name, writing } of values.values()) {
      if (writing.end < start && !texts.includes(name))
        found('G1', 'edit-lost', `${id} does not list "${name}", which was acknowledged`, start);
    }
    const written = texts.map((text) => values.get(text)?.writing);
    if (
      written.some(
        (one, place) => one && written.slice(0, place).some((other) => other && one.end < other.start),
      )
    )
      found('G4', 'edit-reordered', `${id} lists a text after one that was written later`, start);
  }
}

function quoted({ deleted, text }: { readonly deleted: boolean; readonly text: string }): string {
  return deleted ? 'it as deleted' : `"${text}"`;
}
