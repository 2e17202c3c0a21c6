import { isBot } from '../../model/bots.js';
import { foldName, nameMatcher } from '../../model/name-match.js';
import type { Store } from '../../storage/kv/store.js';
import type { Page, Profile, Time } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import { scanNames } from '../pagination/name-scan.js';
import { Pagination } from '../pagination/pagination.js';
import type { ScanLimiter } from '../pagination/scan-limiter.js';
import { parseWildcard, type Wildcard } from '../pagination/wildcard.js';
import type { AccountRecord } from '../tables/account-tables.js';
import type { RowOf } from '../tables/table.js';
import { tables } from '../tables/tables.js';
import { profileView } from './account-lookup.js';
import { botHomes } from './bot-homes.js';
import type { PeopleRequest } from './profiles.js';

const maxText = 128;

/** A page token contains the part of the results in which the page ends, and the last name. */
const position = ['number', 'text'] as const;
/**
 * The results have two parts: people whose usernames begin with the text, ordered by name, so that an exact
 * match comes first; then all others.
 */
const parts = { beginning: 0, rest: 1 };
/** Scans all names, of which only some may match. */
export const anyone: Wildcard = { ...parseWildcard('*'), prefixOnly: false };

/** Throws SEARCH_TEXT_TOO_LONG. */
export function requireShortText(text: string): void {
  if (text.length > maxText) throw new ChatError('SEARCH_TEXT_TOO_LONG');
}

/** Finds people by their names. See `FindPeople` in proto/holdfast/v1/people.proto. */
export class PeopleSearch {
  constructor(
    private readonly store: Store,
    private readonly searches: ScanLimiter,
    private readonly now: () => Time,
  ) {}

  /** Throws SEARCH_TEXT_TOO_LONG or SEARCHES_TOO_MANY. */
  async find({
    text,
    withinWords = false,
    withBots = false,
    ...request
  }: PeopleRequest): Promise<Page<Profile>> {
    requireShortText(text);
    const pagination = new Pagination([withinWords ? 'people within' : 'people', text], request, position);
    const beginning = foldName(text).trim().replace(/^@/, '');
    const isName = /^[a-z0-9._-]*$/.test(beginning);
    const matches = nameMatcher(text, withinWords);
    const bots = new Set<string>();
    if (withBots && beginning !== '')
      for await (const { accountId, available } of botHomes(this.store)) if (available) bots.add(accountId);
    const isListed = ({ id, username }: AccountRecord) => !isBot(username) || bots.has(id);
    let found: readonly Profile[] = [];
    if (isName && pagination.position?.[0] !== parts.rest) {
      const page = await this.scan(
        pagination,
        parts.beginning,
        parseWildcard(`${beginning}*`),
        pagination.size,
        isListed,
      );
      // Every username begins with an empty text, so there are no other results.
      if (page.nextPageToken !== '' || beginning === '') return page;
      found = page.items;
      if (found.length === pagination.size)
        return { ...page, nextPageToken: pagination.tokenAt([parts.rest, '']) };
    }
    const isOther = (record: AccountRecord) =>
      isListed(record) && !(isName && record.username.toLowerCase().startsWith(beginning)) && matches(record);
    const rest = await this.searches.run(async () =>
      this.scan(pagination, parts.rest, anyone, pagination.size - found.length, isOther),
    );
    return { items: [...found, ...rest.items], nextPageToken: rest.nextPageToken };
  }

  private async scan(
    pagination: Pagination<typeof position>,
    part: number,
    wildcard: Wildcard,
    size: number,
    isFound: (record: AccountRecord) => boolean,
  ): Promise<Page<Profile>> {
    const [begun, after = ''] = pagination.position ?? [];
    const shown = ({ record }: RowOf<typeof tables.account>) =>
      record.state === 'active' && isFound(record) ? profileView(record, this.now()) : undefined;
    return scanNames({
      store: this.store,
      wildcard,
      pagination: {
        size,
        position: begun === part ? [after] : undefined,
        tokenAt: ([name]) => pagination.tokenAt([part, name]),
      },
      at: (name) => tables.account.at(name),
      show: async (rows) => Promise.resolve(rows.map(shown)),
    });
  }
}
