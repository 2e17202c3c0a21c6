import { z } from 'zod';
import { isoTime } from '../../../chat/context/iso-time.js';
import { read, readRow } from '../../../chat/store-access/read-rows.js';
import { moderationTables } from './tables.js';
import { reason } from '../../../export-format/block-line.js';
import { serviceField } from '../../../export-format/export-part.js';
import { conversationId, id, seq, time } from '../../../export-format/line-fields.js';

const report = z.strictObject({
  /** Empty if the account was deleted. */
  account_id: id.or(z.literal('')),
  reason,
  time,
});

const reportedMessages = z
  .array(z.strictObject({ conversation_id: conversationId, seq, reports: z.array(report).min(1).max(20) }))
  .min(1)
  .max(500)
  .refine((all) => new Set(all.map((one) => `${one.conversation_id} ${one.seq}`)).size === all.length);

/** Messages reported to the service's administrators, in the order of their first reports. */
export const reportsField = serviceField({
  name: 'reports',
  position: 20,
  schema: reportedMessages,
  async read(reader) {
    const order = (await readRow(reader, moderationTables.list.at()))?.record;
    if (!order) return undefined;
    const places = order.conversationIds.map((id, i) => moderationTables.report.at(id, order.seqs[i] ?? 0));
    const rows = (await read(reader, places)).filter((row) => row !== undefined);
    if (rows.length === 0) return undefined;
    return rows.map(({ parts: [id, seq], record: { reporterIds, reasons, times } }) => ({
      conversation_id: id,
      seq,
      reports: reporterIds.map((accountId, i) => ({
        account_id: accountId,
        reason: reasons[i] ?? '',
        time: isoTime(times[i] ?? 0),
      })),
    }));
  },
  toRows: (messages) => [
    ...messages.map(({ conversation_id: id, seq, reports }) =>
      moderationTables.report.at(id, seq).with({
        reporterIds: reports.map((one) => one.account_id),
        reasons: reports.map((one) => one.reason),
        times: reports.map((one) => Date.parse(one.time)),
      }),
    ),
    moderationTables.list.at().with({
      numbers: messages.map((_, i) => i + 1),
      conversationIds: messages.map((one) => one.conversation_id),
      seqs: messages.map((one) => one.seq),
      firstIds: messages.map(({ reports: [first] }) => first?.account_id ?? ''),
    }),
  ],
});
