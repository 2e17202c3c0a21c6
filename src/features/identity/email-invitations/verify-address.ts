import type { ChatContext } from '../../../chat/context/chat-context.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { transact } from '../../../chat/store-access/transaction.js';
import { tables } from '../../../chat/tables/tables.js';
import { forgetMailIfDeleted } from '../../messaging/notifications/email/forget-mail.js';
import { newMailSecret } from '../../messaging/notifications/email/mail-store.js';
import { mailTables } from '../../messaging/notifications/email/mail-tables.js';
import { putInvitee } from './invitee-rows.js';
import { inviteeTables } from './tables.js';

/** In milliseconds, for an account whose creation was interrupted. */
const retry = { delay: 10_000, timeout: 3_600_000 };

/** Makes the address of an accepted invitation the account's verified address, unless it has one. Idempotent. */
export async function verifyAddress({ store, now, random }: ChatContext, accountId: string): Promise<void> {
  const place = inviteeTables.invitee.at(accountId);
  const [row, profile] = await read(store, [place, tables.profile.at(accountId)]);
  if (row?.record.state !== 'accepted' || row.record.dueTime === 0) return;
  const { address, language, updateTime } = row.record;
  const dueTime = !profile && now() < updateTime + retry.timeout ? now() + retry.delay : 0;
  await transact(store, async (tx) => {
    if (profile?.record.state !== 'active' || (await tx.readRow(mailTables.box.at(accountId)))) return;
    tx.put(mailTables.box.at(accountId), {
      address,
      language,
      withText: false,
      secret: newMailSecret(random),
      isThere: true,
      awayTime: now(),
      toldTime: 0,
      failures: 0,
      retryTime: 0,
    });
  });
  if (profile) await forgetMailIfDeleted(store, accountId);
  await transact(store, async (tx) => {
    const record = (await tx.readRow(place))?.record;
    if (record?.state === 'accepted') putInvitee(tx, accountId, record, { ...record, dueTime });
  });
}
