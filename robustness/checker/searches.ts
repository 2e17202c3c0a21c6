import type { FoundTexts } from '../history/search-record.js';
import type { Call, History } from '../history/history.js';
import { learn, type Deed } from './facts.js';
import type { Findings, Violation } from './violation.js';

type Place = 'alone' | 'group';

/** A text of a message. `gone`: when its author replaced it or deleted the message. */
type Text = {
  readonly message: string;
  readonly text: string;
  readonly written: Deed;
  readonly replaced: Deed;
};

type Message = {
  readonly author: string;
  readonly place: Place;
  /** The time that the server has given it; 0 if it was not acknowledged. */
  readonly time: number;
  readonly sent: Deed;
  readonly deleted: Deed;
};

/** A time during which the reader was a member of the group. */
type Stay = { readonly admitted: Deed; readonly expelled: Deed };

type Span = Pick<Call, 'start' | 'end'>;

const never: Deed = { tried: Infinity, done: Infinity };

/** Everything that was written for searches. */
class Texts {
  readonly all: readonly Text[];
  private readonly messages = new Map<string, Message>();
  private readonly stays: readonly Stay[];

  constructor(history: History) {
    const versions = new Map<string, { readonly text: string; readonly written: Deed }[]>();
    const deletions = new Map<string, Deed>();
    for (const call of history.of('deleteText')) learn(deletions, call.request.message, call);
    for (const call of history.of('writeText')) {
      const { message, account: author, place, text } = call.request;
      const sent = deedOf(call);
      const deleted = deletions.get(message) ?? never;
      this.messages.set(message, { author, place, time: call.result.time ?? 0, sent, deleted });
      versions.set(message, [{ text, written: sent }]);
    }
    for (const call of history.of('replaceText')) {
      const { message, text } = call.request;
      versions.get(message)?.push({ text, written: deedOf(call) });
    }
    this.all = [...versions].flatMap(([message, list]) =>
      list.map((one, i) => ({ message, ...one, replaced: list[i + 1]?.written ?? never })),
    );
    const expelled = history.of('expelReader').map(deedOf);
    this.stays = history
      .of('admitReader')
      .map((call, i) => ({ admitted: deedOf(call), expelled: expelled[i] ?? never }));
  }

  message({ message }: Text): Message {
    const found = this.messages.get(message);
    if (!found) throw new Error(`nobody has sent ${message}`);
    return found;
  }

  /** Whether the account could read the message during the whole search. */
  surelyReads(account: string, { author, place, sent }: Message, { start, end }: Span): boolean {
    if (account === author) return true;
    const isIn = this.stays.some(({ admitted, expelled }) => admitted.done < start && expelled.tried > end);
    const wasIn = this.stays.some(
      ({ admitted, expelled }) => admitted.done < sent.tried && expelled.tried > sent.done,
    );
    return place === 'group' && isIn && wasIn;
  }

  /** Whether the account could not read the message at any time of the search. */
  surelyCannotRead(account: string, { author, place, sent }: Message, { start, end }: Span): boolean {
    if (account === author) return false;
    const isOut = this.stays.every(({ admitted, expelled }) => admitted.tried > end || expelled.done < start);
    // Members read what was sent while they were members.
    const wasOut = this.stays.every(
      ({ admitted, expelled }) => admitted.tried > sent.done || expelled.done < sent.tried,
    );
    return place === 'alone' || isOut || wasOut;
  }
}

/**
 * Checks searches: whoever searches finds every text that was acknowledged before, on any node (G6). Replaced texts (G6),
 * deleted ones (G8), and those that the person may not read (G11) are never found after the change was acknowledged.
 */
export function checkSearches(history: History, findings: Findings): void {
  const texts = new Texts(history);
  for (const call of history.of('search')) {
    const { found } = call.result;
    if (call.outcome !== 'ok' || !found) continue;
    const add = (promise: Violation['promise'], kind: string, text: string, why: string) => {
      const what = `${call.id} (${call.request.query} on node${call.node + 1}) ${why}: ${text}`;
      findings.add({ promise, kind, what, at: call.start });
    };
    const shown = new Set(found.texts);
    if (shown.size < found.texts.length)
      add('G3', 'search-doubled', [...shown].join(', '), 'shows a text twice');
    const known = new Set<string>();
    for (const text of texts.all) {
      known.add(text.text);
      const message = texts.message(text);
      const isWanted = call.request.text === '' || call.request.text === text.text;
      if (!shown.has(text.text)) {
        if (isWanted && mustFind(texts, text, call, found)) add('G6', 'search-missing', text.text, 'misses');
      } else if (!isWanted || text.written.tried > call.end) {
        add('G6', 'search-wrong', text.text, 'shows another text');
      } else if (message.deleted.done < call.start) {
        add('G8', 'search-deleted', text.text, 'shows a deleted text');
      } else if (text.replaced.done < call.start) {
        add('G6', 'search-replaced', text.text, 'shows a replaced text');
      } else if (texts.surelyCannotRead(call.request.account, message, call)) {
        add('G11', 'search-outsider', text.text, 'shows a text to somebody who may not read it');
      }
    }
    for (const text of shown) if (!known.has(text)) add('G6', 'search-wrong', text, 'shows an unknown text');
  }
}

function mustFind(
  texts: Texts,
  text: Text,
  call: Call<'search'>,
  { missingBefore, cut }: FoundTexts,
): boolean {
  const message = texts.message(text);
  return (
    text.written.done < call.start &&
    text.replaced.tried > call.end &&
    message.deleted.tried > call.end &&
    texts.surelyReads(call.request.account, message, call) &&
    !cut &&
    message.time >= missingBefore
  );
}

function deedOf({ start, end, outcome }: Pick<Call, 'start' | 'end' | 'outcome'>): Deed {
  return { tried: start, done: outcome === 'ok' ? end : Infinity };
}
