// Saved messages have no part of their own: the format puts them into the `personal` line, which also heads the drafts.
import { z } from 'zod';
import { isoTime } from '../../../chat/context/iso-time.js';
import type { AccountRows } from '../../../export-format/account-rows.js';
import { conversationId, seq, time } from '../../../export-format/line-fields.js';
import type { NewEntry } from '../../../storage/kv/store.js';
import { savedTables } from './tables.js';

/** In the order in which they were saved. */
export const savedField = z.array(z.strictObject({ conversation_id: conversationId, seq, time })).max(1_000);

type SavedField = z.infer<typeof savedField>;

export const savedFieldTables = [savedTables.head, savedTables.saved];

/** Undefined if the account has never saved a message. */
export function toSavedField(rows: AccountRows): SavedField | undefined {
  if (!rows.one(savedTables.head)) return undefined;
  return rows
    .all(savedTables.saved)
    .toSorted((one, other) => one.record.order - other.record.order)
    .map(({ parts: [, id, seq], record }) => ({ conversation_id: id, seq, time: isoTime(record.saveTime) }));
}

export function savedRows(accountId: string, saved: SavedField): readonly NewEntry[] {
  if (saved.length === 0) return [];
  return [
    savedTables.head.at(accountId).with({ count: saved.length, lastOrder: saved.length }),
    ...saved.map(({ conversation_id: id, seq, time }, i) =>
      savedTables.saved.at(accountId, id, seq).with({ order: i + 1, saveTime: Date.parse(time) }),
    ),
  ];
}

export function savedProblem(saved: SavedField): string | undefined {
  const places = new Set(saved.map((one) => `${one.conversation_id} ${one.seq}`));
  return places.size < saved.length ? 'has a saved message twice' : undefined;
}
