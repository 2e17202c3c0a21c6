import type { Mention } from '../../model/markup/markup-node.js';
import type { TeamMention } from '../../model/teams.js';

/** Teams as names for `parseMarkup`. Those that have notified the reader get the reader's id, the others none. */
export function teamMentions(teams: readonly TeamMention[] = [], readerId = ''): readonly Mention[] {
  return teams.map(({ name, accountIds }) => ({
    username: name,
    accountId: accountIds.includes(readerId) ? readerId : '',
    everyone: false,
  }));
}
