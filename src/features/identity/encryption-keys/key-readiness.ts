import type { ChatContext } from '../../../chat/context/chat-context.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import type { KeyReadiness } from '../../../model/drill.js';
import type { SetupStore } from '../../workspace/admin/setup-store.js';
import { approvedDevices, readAccountKeys } from './account-keys.js';

/**
 * Whether people could read an encrypted message right now, by account id. Empty unless the workspace allows encryption,
 * and it has had an encrypted conversation or one of these people has keys.
 */
export async function readKeyReadiness(
  context: ChatContext,
  setup: SetupStore,
  accountIds: readonly string[],
): Promise<ReadonlyMap<string, KeyReadiness>> {
  if (!(await setup.allowsEncryption())) return new Map();
  const [people, [conversations]] = await Promise.all([
    readAccountKeys(context, accountIds),
    // Any row of a conversation whose id begins with 'ge2ee-'.
    read(context.store, [tables.member.between(['ge2ee-'], ['ge2ee.']).first(1)]),
  ]);
  if (conversations.length === 0 && !people.some(({ identity }) => identity)) return new Map();
  return new Map(
    people.map((keys) => {
      if (!keys.identity) return [keys.accountId, 'notSetUp'];
      return [keys.accountId, approvedDevices(keys).length > 0 ? 'ready' : 'noDevice'];
    }),
  );
}
