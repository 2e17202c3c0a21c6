import type { ChatContext } from '../../../../chat/context/chat-context.js';
import { readRowPages } from '../../../../chat/store-access/read-rows.js';
import { transact } from '../../../../chat/store-access/transaction.js';
import { newMailSecret } from './mail-store.js';
import { mailTables } from './mail-tables.js';

const pageSize = 100;

/** Ends the unsubscribe links of all emails, with which anybody could stop a person's pages. Returns the number of addresses. */
export async function rotateMailSecrets(
  { store, random }: Pick<ChatContext, 'store' | 'random'>,
  signal: AbortSignal | undefined,
): Promise<number> {
  let count = 0;
  for await (const page of readRowPages(store, mailTables.box.range(), pageSize)) {
    signal?.throwIfAborted();
    count += await transact(store, async (tx) => {
      const boxes = (await tx.read(page)).flatMap((box) => (box?.record.secret ? box : []));
      for (const box of boxes) tx.put(box, { ...box.record, secret: newMailSecret(random) }, { erase: true });
      tx.useReserve();
      return boxes.length;
    });
  }
  return count;
}
