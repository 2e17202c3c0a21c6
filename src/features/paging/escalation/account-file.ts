import type { AccountFileHook } from '../../../chat/context/account-file-hook.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { readRows } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';

export function sharedPoliciesInAccountFile({ store }: ChatContext): AccountFileHook {
  return {
    position: 233,
    async lines({ accountId, isGuest, caller }) {
      // Guests do not learn the names of shared policies.
      if (caller && isGuest) return [];
      return (await readRows(store, tables.sharedPolicy.range())).flatMap(({ parts: [name], record }) => {
        const owner = record.ownerIds.includes(accountId);
        const paged = record.steps.some(({ accountIds }) => accountIds.includes(accountId));
        return owner || paged ? [{ type: 'shared_policy', name, owner, paged }] : [];
      });
    },
  };
}
