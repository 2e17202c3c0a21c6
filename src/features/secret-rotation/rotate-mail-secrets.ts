import type { ChatContext } from '../../chat/context/chat-context.js';
import { applied, optimistically } from '../../chat/store-access/optimistic.js';
import { readPages } from '../../chat/store-access/read-pages.js';
import { mailTables } from '../notifications/email/mail-tables.js';

const pageSize = 100;

/** Ends the unsubscribe links of all emails, with which anybody could stop a person's pages. Returns the number of addresses. */
export async function rotateMailSecrets(
  { store, random }: Pick<ChatContext, 'store' | 'random'>,
  signal: AbortSignal | undefined,
): Promise<number> {
  let count = 0;
  for await (const { entries } of readPages(store, mailTables.box.range(), pageSize)) {
    signal?.throwIfAborted();
    count += await optimistically(async () => {
      const { results } = await store.read(entries.map(({ key }) => ({ key })));
      const boxes = results
        .flat()
        .map((entry) => ({ ...entry, record: mailTables.box.decode(entry.value) }))
        .filter(({ record }) => record.secret !== '');
      if (boxes.length === 0) return 0;
      const result = await store.commit({
        reserve: true,
        checks: boxes.map(({ key, revision }) => ({ key, revision })),
        writes: boxes.map(({ key, record }) => {
          const secret = Buffer.from(random(16)).toString('base64url');
          return { type: 'put', key, value: mailTables.box.encode({ ...record, secret }), erase: true };
        }),
      });
      return applied(result) && boxes.length;
    });
  }
  return count;
}
