import { parseEmoji, parseReaction } from '../../model/emoji.js';
import { maxFiles } from '../../model/file-name.js';
import { importLimits, type ImportedAccount } from '../../model/imports.js';
import { maxTextBytes } from '../../model/limits.js';
import type { EmojiNames } from '../../model/slack/emoji-names.js';
import { divideText } from './divide-text.js';
import { idOf } from './seq-table.js';
import type { SourceReaction } from './source/source.js';
import type { Tally, Why } from './tally.js';

export type Reaction = { readonly emoji: string; readonly people: readonly ImportedAccount[] };

/** A message as it will be stored, except for the numbers, which are known when it is sent. */
export type Part = {
  readonly id: Buffer;
  readonly author: ImportedAccount;
  readonly createTime: number;
  readonly editTime: number;
  readonly text: string;
  /** The id of the first message of its thread. */
  readonly root: Buffer | undefined;
  readonly alsoToGroup: boolean;
  readonly pinned: boolean;
  readonly reactions: readonly Reaction[];
  readonly fileIds: readonly string[];
  readonly mentions: readonly ImportedAccount[];
};

/** What an export can have of a message that is stored already. `text`: '' if it stays. */
export type Changed = Pick<Part, 'reactions' | 'text' | 'editTime'>;

/** What fits into one commit with all parts of a message. Further files and reactions follow in other commits. */
export const most = { textBytes: 300_000, files: 100, reactions: 100 };

/** Leaves room for the time that a late message gets before its text. */
export const partBytes = maxTextBytes - 32;

/** Divides a message with more text or files than one can have here. The first part has the reactions and the pin. */
export function partsOf(whole: Part): readonly Part[] {
  if (whole.text.length * 3 <= partBytes && whole.fileIds.length <= maxFiles) return [whole];
  const texts = divideText(whole.text, partBytes);
  const count = Math.max(texts.length, Math.ceil(whole.fileIds.length / maxFiles));
  return Array.from({ length: count }, (_, i) => ({
    ...whole,
    ...(i > 0 && { id: idOf(`${whole.id.toString('hex')} ${i}`), pinned: false, reactions: [] }),
    text: texts[i] ?? '',
    fileIds: whole.fileIds.slice(i * maxFiles, (i + 1) * maxFiles),
  }));
}

/** The reactions that can be kept. Counts the others. `find`: a person's account, or why there is none. */
export function keptReactions(
  all: readonly SourceReaction[],
  names: EmojiNames,
  find: (key: string) => ImportedAccount | Why,
  tally: Tally,
): readonly Reaction[] {
  const kept = new Map<string, Map<string, ImportedAccount>>();
  for (const { name, people, unnamed = 0 } of all) {
    const emoji = parseReaction(names(name) ?? '') ?? parseEmoji(name);
    if (emoji === undefined || (!kept.has(emoji) && kept.size >= importLimits.emojis)) {
      tally.leave('reactions', emoji === undefined ? 'custom_emoji' : 'too_many', people.length + unnamed, {
        name,
      });
      continue;
    }
    tally.leave('reactions', 'unnamed', unnamed, { name });
    for (const person of people.map(find)) {
      const who = kept.get(emoji) ?? new Map<string, ImportedAccount>();
      if (typeof person === 'string') tally.leave('reactions', person);
      else if (who.has(person.accountId)) tally.leave('reactions', 'twice');
      else kept.set(emoji, who.set(person.accountId, person));
    }
  }
  return [...kept].map(([emoji, who]) => ({ emoji, people: [...who.values()] }));
}

export function countOf(reactions: readonly Reaction[]): number {
  return reactions.reduce((sum, { people }) => sum + people.length, 0);
}

/** The reactions from position `from` up to `to`, counted person by person. */
export function someOf(reactions: readonly Reaction[], from: number, to: number): readonly Reaction[] {
  let at = 0;
  return reactions.flatMap(({ emoji, people: all }) => {
    const people = all.slice(Math.max(0, from - at), Math.max(0, to - at));
    at += all.length;
    return people.length > 0 ? [{ emoji, people }] : [];
  });
}
