import { z } from 'zod';
import { isoTime } from '../../../chat/context/iso-time.js';
import { moderationTables } from '../../../features/moderation/tables.js';
import { decodeKey } from '../../../storage/kv/key-codec.js';
import type { NewEntry } from '../../store-io/idempotent-writer.js';
import type { MomentReader } from '../../store-io/moment-reader.js';
import { reason } from './block-line.js';
import { conversationId, id, seq, time } from './line-fields.js';

const report = z.strictObject({
  /** Empty if the account was deleted. */
  account_id: id.or(z.literal('')),
  reason,
  time,
});

/** Messages reported to the service's administrators, in the order of their first reports. */
export const serviceReports = z
  .array(z.strictObject({ conversation_id: conversationId, seq, reports: z.array(report).min(1).max(20) }))
  .min(1)
  .max(500)
  .refine((all) => new Set(all.map((one) => `${one.conversation_id} ${one.seq}`)).size === all.length);

type ServiceReportsField = z.infer<typeof serviceReports>;

export async function readServiceReports(reader: MomentReader): Promise<ServiceReportsField> {
  const order = (await reader.read([{ key: moderationTables.list.key() }])).results[0]?.[0];
  if (!order) return [];
  const found = new Map<string, ServiceReportsField[number]['reports']>();
  for await (const { key, value } of reader.entries(moderationTables.report.range())) {
    const { reporterIds, reasons, times } = moderationTables.report.decode(value);
    const [, , , conversation, number] = decodeKey(key);
    found.set(
      `${String(conversation)} ${String(number)}`,
      reporterIds.map((accountId, i) => ({
        account_id: accountId,
        reason: reasons[i] ?? '',
        time: isoTime(times[i] ?? 0),
      })),
    );
  }
  const { conversationIds, seqs } = moderationTables.list.decode(order.value);
  return conversationIds.flatMap((conversation, i) => {
    const number = seqs[i] ?? 0;
    const reports = found.get(`${conversation} ${number}`);
    return reports ? [{ conversation_id: conversation, seq: number, reports }] : [];
  });
}

export function serviceReportRows(field: ServiceReportsField = []): readonly NewEntry[] {
  if (field.length === 0) return [];
  const rows = field.map((one) => ({
    key: moderationTables.report.key(one.conversation_id, one.seq),
    value: moderationTables.report.encode({
      reporterIds: one.reports.map(({ account_id }) => account_id),
      reasons: one.reports.map((given) => given.reason),
      times: one.reports.map((given) => Date.parse(given.time)),
    }),
  }));
  const order = {
    numbers: field.map((_, i) => i + 1),
    conversationIds: field.map((one) => one.conversation_id),
    seqs: field.map((one) => one.seq),
    firstIds: field.map(({ reports: [first] }) => first?.account_id ?? ''),
  };
  return [...rows, { key: moderationTables.list.key(), value: moderationTables.list.encode(order) }];
}
