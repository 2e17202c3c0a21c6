import { z } from 'zod';
import { isoTime } from '../../../chat/context/iso-time.js';
import { accountLines } from '../../../export-format/export-part.js';
import { draftTables } from './tables.js';
import { conversationId, count, id, seq, text, time } from '../../../export-format/line-fields.js';
import {
  savedField,
  savedFieldTables,
  savedProblem,
  savedRows,
  toSavedField,
} from '../saved-messages/export-lines.js';

const personalLine = z.strictObject({
  type: z.literal('personal'),
  account_id: id,
  /** Version of the last change to a draft; 0 if there was none. */
  last_draft: count,
  saved: savedField,
});

const draftLine = z.strictObject({
  type: z.literal('draft'),
  account_id: id,
  conversation_id: conversationId,
  version: seq,
  save_time: time,
  text,
});

/** `personal` if the account has or had drafts or saved messages, then a `draft` for each, ordered by conversation. */
export const personalLines = accountLines({
  position: 20,
  schemas: [personalLine, draftLine],
  tables: [draftTables.head, draftTables.draft, ...savedFieldTables],
  toLines(rows): z.infer<typeof personalLine | typeof draftLine>[] {
    const { accountId } = rows;
    const head = rows.one(draftTables.head);
    const saved = toSavedField(rows);
    if (!head && !saved) return [];
    const drafts = rows.all(draftTables.draft).map(({ parts: [, id], record }) => ({
      type: 'draft' as const,
      account_id: accountId,
      conversation_id: id,
      version: record.version,
      save_time: isoTime(record.saveTime),
      text: record.text,
    }));
    return [
      { type: 'personal', account_id: accountId, last_draft: head?.lastVersion ?? 0, saved: saved ?? [] },
      ...drafts,
    ];
  },
  toRows(line) {
    const { account_id: accountId } = line;
    if (line.type === 'draft') {
      const record = { text: line.text, version: line.version, saveTime: Date.parse(line.save_time) };
      return [draftTables.draft.at(accountId, line.conversation_id).with(record)];
    }
    const head = draftTables.head.at(accountId).with({ lastVersion: line.last_draft, removed: '' });
    return [...(line.last_draft > 0 ? [head] : []), ...savedRows(accountId, line.saved)];
  },
  problem(line, previous, first) {
    if (line.type === 'personal') return previous ? 'is out of order' : savedProblem(line.saved);
    const isEarly = previous?.type === 'draft' && line.conversation_id <= previous.conversation_id;
    if (first?.type !== 'personal' || isEarly) return 'is a draft out of order';
    return line.version > first.last_draft ? 'is a draft of a later version than the last' : undefined;
  },
});
