import type { Core } from '../../../chat/chat-host.js';
import { deleteRows, type Transaction } from '../../../chat/store-access/transaction.js';
import type { RowOf } from '../../../chat/tables/table.js';
import type { Notices } from '../notices/notices.js';
import { onCallTables } from './tables.js';

const { untoldChange } = onCallTables;

export type ChangeNotice = Pick<RowOf<typeof untoldChange>, 'parts' | 'record'>;

export function putNotice(tx: Pick<Transaction, 'put'>, notice: ChangeNotice | undefined): void {
  if (notice) tx.put(untoldChange.at(...notice.parts), notice.record);
}

/** Tells people that their shifts have changed. Repeating it notifies nobody twice. */
export async function tellChange(
  { context, notices }: Pick<Core, 'context'> & { readonly notices: Notices },
  { parts: [schedule, id], record: { accountIds, startTimes } }: ChangeNotice,
): Promise<void> {
  const event = { kind: 'shifts-changed', conversationId: '', schedule, id, isPersonal: true } as const;
  await Promise.all(
    accountIds.map(async (accountId, i) =>
      notices.tell([accountId], { ...event, startTime: startTimes[i] ?? 0 }),
    ),
  );
  await deleteRows(context.store, [untoldChange.at(schedule, id)]);
}
