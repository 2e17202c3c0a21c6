import { maxPageBytes } from '../../model/limits.js';
import { mentionedIn } from '../../model/markup/mentions.js';
import type { Caller, Message } from '../context/types.js';
import { sizeOf } from '../pagination/page-builder.js';

/**
 * For a list without pages, whose readers take a missing message for one that is gone. If it is too large, the returned
 * function leaves out the members of mentioned teams, which are most of a large message. The reader stays, and so do
 * people whom the text names, so clients show the same.
 */
export function abridgerFor({ accountId }: Caller, list: readonly unknown[]): (message: Message) => Message {
  if (sizeOf(list) <= maxPageBytes) return (message) => message;
  return (message) => {
    const { teams, mentions = [], text } = message;
    if (!teams) return message;
    const members = new Set(teams.flatMap(({ accountIds }) => accountIds));
    members.delete(accountId);
    const named = new Set(mentionedIn(text));
    return {
      ...message,
      mentions: mentions.filter(
        (one) => !members.has(one.accountId) || named.has(one.username.toLowerCase()),
      ),
      teams: teams.map((team) => {
        const accountIds = team.accountIds.filter((id) => id === accountId);
        return { ...team, accountIds, omittedCount: team.accountIds.length - accountIds.length };
      }),
    };
  };
}
