import { typedEmojiName } from '../../model/custom-emoji.js';
import type { ImportTarget, ImportedAccount } from '../../model/imports.js';
import type { FileTransfer } from './file-transfer.js';
import type { SourceEmoji } from './source/source.js';

type EmojiImportOptions = {
  readonly target: ImportTarget;
  readonly sourceName: string;
  readonly files: FileTransfer;
  /** Exports do not say who has made an emoji, but every file needs an owner. */
  readonly owner: ImportedAccount | undefined;
  readonly dryRun: boolean;
  readonly signal: AbortSignal;
};

export type ImportedEmoji = {
  /** The names here, by those in the export. Without the emoji that are left out. */
  readonly names: ReadonlyMap<string, string>;
  /** Sentences for the report. */
  readonly notes: readonly string[];
};

/** The refusals that leave one emoji out, and do not stop the import. */
const refusals = new Map<unknown, string>([
  ['EMOJI_NAME_INVALID', 'invalid name'],
  ['EMOJI_NAME_TAKEN', 'same name as a standard emoji'],
  ['EMOJI_PICTURE_INVALID', 'invalid image'],
  ['EMOJI_TOO_MANY', "over the workspace's emoji limit"],
  ['UPGRADE_UNFINISHED', 'the servers need an upgrade'],
  ['UNIMPLEMENTED', 'the servers need an upgrade'],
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
    const name = typedEmojiName(given).toWellFormed();
    const outcome = await importOne({ name, path }, options).catch((error: unknown) => {
      const why = error instanceof Error && 'reason' in error ? refusals.get(error.reason) : undefined;
      if (why === undefined) throw error;
      return { why };
    });
    if (typeof outcome === 'string') names.set(given, name);
    const label = typeof outcome === 'string' ? outcome : `skipped (${outcome.why})`;
    counts.set(label, (counts.get(label) ?? 0) + 1);
  }
  const summary = Array.from(counts, ([label, count]) => `${count} ${label}`).join(', ');
  return { names, notes: summary === '' ? [] : [`Custom emoji: ${summary}.`] };
}

async function importOne(
  { name, path }: SourceEmoji,
  { target, sourceName: source, files, owner, dryRun }: EmojiImportOptions,
): Promise<'new' | 'already here' | { readonly why: string }> {
  if (!owner) return { why: 'the export has no people' };
  const request = { source, name, ownerId: owner.accountId };
  if ((await target.emoji({ ...request, fileId: '' })).existed) return 'already here';
  const file = { key: `emoji ${name}`, name, path };
  if (files.obstacle(file)) return { why: 'invalid image' };
  if (dryRun) return 'new';
  const stored = await files.store(file, owner);
  if ('why' in stored) return { why: 'invalid image' };
  await target.emoji({ ...request, fileId: stored.fileId });
  return 'new';
}
