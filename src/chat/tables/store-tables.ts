import type { Rewind } from '../../model/rewind.js';
import { defineRecord, kinds, type RecordOf } from './record.js';
import { keyIn } from './partitions.js';
import { defineTable } from './table.js';

const { text, number, time, oneOf } = kinds;

/** One record for the whole service: the last import that was started (docs/api/export-format.md). */
export type ImportRecord = RecordOf<typeof importRecord>;
const importRecord = defineRecord('import marker', {
  /** SHA-256 of the file, as given in its last line. */
  file: text,
  /** Identifies the process that runs the import. Another process takes over by writing its own id. */
  run: text,
  /** Number of the last line that is stored. */
  line: number,
  state: oneOf('unfinished', 'done'),
});

/** They describe the store itself, so no backup has them. */
export const storeTables = {
  importMarker: defineTable({ key: keyIn.store('import'), record: importRecord }),
  /** `GroupOwners.catchUp` is done. */
  ownersProvided: defineTable({
    key: keyIn.store('owners'),
    record: defineRecord('mark of provided owners', { time: number }),
  }),
  /** Signs the links of files. */
  linkSecret: defineTable({
    key: keyIn.store('links'),
    record: defineRecord('secret of links', { secret: kinds.bytes }),
  }),
  /** The public half of a key that signs tokens (src/chat/auth/secrets/signed-tokens.ts). */
  signingKey: defineTable({
    key: keyIn.store<[id: string]>('signers'),
    record: defineRecord('signing key', { publicKey: kinds.bytes, expireTime: time }),
  }),
  backupSecret: defineTable({
    key: keyIn.store('fingerprints'),
    record: defineRecord('secret of backups', { secret: kinds.bytes }),
  }),
  /** Written by 0.5.0 and 0.6.0, and not read. It is declared so that their stores have no unknown key. */
  dailySnapshots: defineTable({
    key: keyIn.store('daily-snapshots'),
    record: defineRecord('default of snapshots', { enabled: kinds.flag, since: time }),
  }),
  /** The last request to yield. Only its change in the feed counts (forwarding/writer-coordinator.ts). */
  yieldRequest: defineTable({
    key: keyIn.store('yield'),
    record: defineRecord('request to yield', { conversationId: text, node: text, milliseconds: number }),
  }),
  schema: defineTable({ key: keyIn.store('schema'), record: defineRecord('schema', { version: number }) }),
  rewind: defineTable({
    key: keyIn.store('rewind'),
    record: defineRecord<Rewind>('rewind', { keptUntil: number, reopenedAt: number, generation: number }),
  }),
  incarnation: defineTable({
    key: keyIn.store('incarnation'),
    record: defineRecord('incarnation', { id: text }),
  }),
};
