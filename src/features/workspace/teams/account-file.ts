import type { AccountFileHook } from '../../../chat/context/account-file-hook.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { teamsOf } from '../../../chat/people/team-lookup.js';

export function teamsInAccountFile({ store }: ChatContext): AccountFileHook {
  return {
    position: 150,
    async lines({ accountId, isGuest, caller }) {
      // Guests do not learn the names of teams.
      if (caller && isGuest) return [];
      return (await teamsOf(store, accountId)).map((name) => ({ type: 'team', name }));
    },
  };
}
