import { createHash } from 'node:crypto';
import { isEmojiName, maxEmojiBytes, typedEmojiName } from '../../model/custom-emoji.js';
import type { ImportTarget, ImportedAccount } from '../../model/imports.js';
import { loadEmojiNames } from '../../model/slack/emoji-names.js';
import { normalized } from '../../platform/text/normalized.js';
import type { FileTransfer } from './file-transfer.js';
import { latinLetters } from './names.js';
import type { Archive } from './source/archive.js';
import type { Omissions, Omitted } from './source/omissions.js';
import type { SourceEmoji } from './source/source.js';

type EmojiImportOptions = {
  readonly target: ImportTarget;
  readonly sourceName: string;
  readonly files: FileTransfer;
  /** Exports do not say who has made an emoji, but every file needs an owner. */
  readonly owner: ImportedAccount | undefined;
  readonly archive: Archive;
  readonly omissions: Omissions;
  readonly dryRun: boolean;
  readonly signal: AbortSignal;
};

export type ImportedEmoji = {
  /** The names here, by those in the export. Without the emoji that are left out. */
  readonly names: ReadonlyMap<string, string>;
  /** Sentences for the report. */
  readonly notes: readonly string[];
};

/** The reasons as the summary has them. */
const summaries = {
  emoji_standard: 'same name as a standard emoji',
  emoji_too_large: 'image too large',
  emoji_image: 'invalid image',
  emoji_limit: "over the workspace's emoji limit",
  emoji_no_owner: 'the export has no people',
} satisfies Partial<Record<Omitted, string>>;
type Refused = { readonly why: keyof typeof summaries };

/** The refusals that leave one emoji out, and do not stop the import. */
const refusals = new Map<unknown, Refused['why']>([
  ['EMOJI_NAME_TAKEN', 'emoji_standard'],
  ['EMOJI_PICTURE_INVALID', 'emoji_image'],
  ['EMOJI_TOO_MANY', 'emoji_limit'],
]);

/** Adds the emoji that the service lacks. One that has the same name stays as it is. */
export async function importEmoji(
  all: readonly SourceEmoji[],
  options: EmojiImportOptions,
): Promise<ImportedEmoji> {
  const names = new Map<string, string>();
  const counts = new Map<string, number>();
  for (const { name: given, path } of all) {
    options.signal.throwIfAborted();
    const typed = normalized(typedEmojiName(given));
    const name = isEmojiName(typed) ? typed : permittedName(typed);
    const outcome = await importOne({ name, path }, options).catch((error: unknown) => {
      const why = error instanceof Error && 'reason' in error ? refusals.get(error.reason) : undefined;
      if (why === undefined) throw error;
      return { why };
    });
    if (typeof outcome === 'string') {
      names.set(given, name);
      if (name !== typed) options.omissions.add('emoji_renamed', `${given} → ${name}`);
    } else options.omissions.add(outcome.why, given);
    const label = typeof outcome === 'string' ? outcome : `skipped (${summaries[outcome.why]})`;
    counts.set(label, (counts.get(label) ?? 0) + 1);
  }
  const summary = Array.from(counts, ([label, count]) => `${count} ${label}`).join(', ');
  return { names, notes: summary === '' ? [] : [`Custom emoji: ${summary}.`] };
}

/** Released servers and clients know only short names in ASCII. The hash keeps names apart, and is the same in each run. */
function permittedName(name: string): string {
  const letters = (
    latinLetters(name)
      .toLowerCase()
      .match(/[a-z\d_+]+/g) ?? ['emoji']
  ).join('-');
  return `${letters.slice(0, 48)}-${createHash('sha256').update(name).digest('hex').slice(0, 8)}`;
}

async function importOne(
  { name, path }: SourceEmoji,
  { target, sourceName: source, files, archive, owner, dryRun }: EmojiImportOptions,
): Promise<'new' | 'already here' | Refused> {
  if (!owner) return { why: 'emoji_no_owner' };
  const request = { source, name, ownerId: owner.accountId };
  if ((await target.emoji({ ...request, fileId: '' })).existed) return 'already here';
  if ((await loadEmojiNames())(name) !== undefined) return { why: 'emoji_standard' };
  const file = { key: `emoji ${name}`, name, path };
  if (files.obstacle(file) ?? (archive.size(path) ?? 0) > maxEmojiBytes) return { why: 'emoji_too_large' };
  if (dryRun) return 'new';
  const stored = await files.store(file, owner);
  if ('why' in stored) return { why: 'emoji_image' };
  await target.emoji({ ...request, fileId: stored.fileId });
  return 'new';
}
