import { newAccountId, type RandomBytes } from '../../chat/context/ids.js';
import { partitions } from '../../chat/tables/partitions.js';
import { tables } from '../../chat/tables/tables.js';
import { adminTables, initialSetup } from '../../features/workspace/admin/tables.js';
import type { KeyRange, Store } from '../../storage/kv/store.js';
import { IdempotentWriter } from './idempotent-writer.js';
import { ImportMarker } from './import-marker.js';
import { withRetries, type Wait } from './retry.js';
import { TransferError } from './transfer-error.js';

/** Data to fill an empty store with. */
export type Filling = {
  readonly noun: 'import' | 'restore';
  /** SHA-256 of the file. It identifies the file when an interrupted run is resumed. */
  readonly sha256: string;
  /** Number of lines before the last one. */
  readonly lines: number;
  readonly random: RandomBytes;
  readonly wait: Wait;
  /**
   * Called after the check that the store is empty or contains a part of the same file, and before anything
   * else is written. Throws an error if the store can't take such data.
   */
  readonly prepare?: (() => Promise<void>) | undefined;
};

/** `already`: the store already had all data, and nothing was changed. */
export type FillOutcome = { readonly already: boolean; readonly resumed: boolean };

/**
 * Fills an empty store by calling `write`. If an earlier run with the same file was interrupted, `write`
 * continues after the last line that was recorded. Until it is complete, a marker in the store keeps servers
 * from using it. Throws NOT_EMPTY or OTHER_IMPORT, and then has changed nothing.
 */
export async function fillStore(
  store: Store,
  filling: Filling,
  write: (done: number, note: (line: number) => Promise<void>) => Promise<void>,
): Promise<FillOutcome> {
  const claim = await claimStore(store, filling);
  if (!claim) return { already: true, resumed: false };
  const { sha256, lines } = filling;
  const { marker, run, line, resumed } = claim;
  if (line === 0) await discardInitialSetup(store, filling.wait);
  await write(line, (come) => marker.put({ file: sha256, run, line: come, state: 'unfinished' }));
  await marker.put({ file: sha256, run, line: lines, state: 'done' });
  return { already: false, resumed };
}

/** `line`: the last one that an earlier run has stored. */
type Claim = {
  readonly marker: ImportMarker;
  readonly run: string;
  readonly line: number;
  readonly resumed: boolean;
};

/** The first step of `fillStore`: writes the marker. Undefined if the store has all of this file already. */
export async function claimStore(
  store: Store,
  { noun, sha256, random, wait, prepare }: Omit<Filling, 'lines'>,
): Promise<Claim | undefined> {
  const marker = await ImportMarker.read(store, wait);
  const before = marker.record;
  const own = before?.file === sha256;
  if (own && before.state === 'done') return undefined;
  const resumed = before?.state === 'unfinished';
  if (resumed && !own) {
    throw new TransferError(
      'OTHER_IMPORT',
      'an import of a different file into this server was interrupted. Finish that import, or start over with an empty server.',
    );
  }
  if (!resumed) await requireEmpty(store, noun, wait);
  await prepare?.();
  if (!before && noun === 'restore') await discardSetupEntries(store, wait);
  const line = resumed ? before.line : 0;
  const run = newAccountId(random);
  await marker.put({ file: sha256, run, line, state: 'unfinished' });
  if (!resumed) {
    // Check again: the marker keeps servers from creating accounts from now on.
    await requireEmpty(store, noun, wait).catch(async (error: unknown) => {
      await marker.put(before);
      throw error;
    });
  }
  return { marker, run, line, resumed };
}

/** The data decides the default layout, even if it has no setup. */
async function discardInitialSetup(store: Store, wait: Wait): Promise<void> {
  const { key, value } = adminTables.setup.at().with(initialSetup);
  const [entry] = (await withRetries(wait, () => store.read([{ key }]))).results.flat();
  if (entry && Buffer.compare(entry.value, value) === 0)
    await new IdempotentWriter(store, wait).discard(entry);
}

/** Setting up a service leaves invitations, and audit entries with numbers that the backup uses too. */
async function discardSetupEntries(store: Store, wait: Wait): Promise<void> {
  const ranges: readonly KeyRange[] = [
    tables.serviceInvitation.range(),
    tables.log.range(),
    tables.signInLog.range(),
  ];
  const reads = [
    { key: tables.importMarker.key() },
    { ...tables.account.range(), limit: 1 },
    ...ranges.map((range) => ({ ...range, limit: 100 })),
    { key: tables.logHead.key() },
  ];
  for (;;) {
    const [marker = [], accounts = [], ...found] = (await withRetries(wait, () => store.read(reads))).results;
    if (marker.length + accounts.length > 0 || found.flat().length === 0) return;
    for (const entry of found.flat()) await new IdempotentWriter(store, wait).discard(entry);
  }
}

/** Throws NOT_EMPTY if the store contains chat data. */
async function requireEmpty(store: Store, noun: Filling['noun'], wait: Wait): Promise<void> {
  const ranges: readonly KeyRange[] = [
    tables.account.range(),
    partitions.user.all(),
    partitions.conversation.all(),
    tables.handle.range(),
    tables.task.range(),
  ];
  const { results } = await withRetries(wait, () =>
    store.read(ranges.map((range) => ({ ...range, limit: 1 }))),
  );
  if (results.every((entries) => entries.length === 0)) return;
  throw new TransferError(
    'NOT_EMPTY',
    `this server already has data. You can only ${noun} into an empty server.`,
  );
}
