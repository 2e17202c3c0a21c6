// Presses and replies have copies of text, which must not outlast their message, conversation or bot (G8).
import { isGroupId } from '../../../../chat/context/ids.js';
import { eachUnlessUnreadable } from '../../../../chat/errors/unreadable-pack.js';
import { read, readRow, readRowPages, readRows } from '../../../../chat/store-access/read-rows.js';
import { deleteRows } from '../../../../chat/store-access/transaction.js';
import { tables } from '../../../../chat/tables/tables.js';
import type { Store } from '../../../../storage/kv/store.js';
import { interactionTables, type PressRecord } from './interaction-tables.js';

/**
 * Leaves out the presses whose message is deleted. One in a pack that can't be read counts: a deletion is in the store at
 * first, and `HookJob` removes its presses at once.
 */
export async function withMessages(
  store: Store,
  presses: readonly PressRecord[],
): Promise<readonly PressRecord[]> {
  const onMessages = presses.filter(({ seq }) => seq > 0);
  if (onMessages.length === 0) return presses;
  const areDeleted = await eachUnlessUnreadable(onMessages, async (some) => {
    const rows = await read(
      store,
      some.map(({ conversationId, seq }) => tables.message.at(conversationId, seq)),
    );
    return rows.map((row) => typeof row?.record.text !== 'string');
  });
  const withdrawn = new Set(onMessages.filter((_, i) => areDeleted[i]));
  return presses.filter((press) => !withdrawn.has(press));
}

/** Deletes the presses and replies whose message, conversation or bot has been deleted. `pressed`: gets the conversations that have presses. */
export async function deleteWithdrawn(
  store: Store,
  pressed: Set<string>,
  signal: AbortSignal,
): Promise<void> {
  // Each account with such rows has a timer.
  const accountIds = new Set<string>();
  for await (const timers of readRowPages(store, interactionTables.timer.range(), 200))
    for (const { parts } of timers) accountIds.add(parts[1]);
  for (const accountId of accountIds) {
    if (signal.aborted) return;
    const presses = await readRows(store, interactionTables.press.range(accountId));
    for (const { record } of presses) pressed.add(record.conversationId);
    const kept = new Set(
      await withMessages(
        store,
        presses.map(({ record }) => record),
      ),
    );
    for (const row of presses)
      if (!kept.has(row.record) || (await isClosed(store, row.record.conversationId)))
        await deleteRows(store, [row]);
    for (const row of await readRows(store, interactionTables.ephemeral.range(accountId))) {
      const { conversationId, botId } = row.record;
      if ((await isClosed(store, conversationId)) || !(await readRow(store, tables.profile.at(botId))))
        await deleteRows(store, [row]);
    }
  }
}

async function isClosed(store: Store, id: string): Promise<boolean> {
  const head = isGroupId(id)
    ? await readRow(store, tables.groupHead.at(id))
    : await readRow(store, tables.head.at(id));
  return head?.record.closed === true;
}
