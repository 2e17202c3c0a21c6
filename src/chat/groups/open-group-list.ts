import { foldName, nameMatcher } from '../../model/name-match.js';
import type { Entry } from '../../storage/kv/store.js';
import { readGroup, readMembers } from '../commits/groups/group-state.js';
import type { ChatContext } from '../context/chat-context.js';
import { isGroupId } from '../context/ids.js';
import type { Caller, GroupSummary, Page, PageRequest } from '../context/types.js';
import { isJoinable } from '../membership/group-permissions.js';
import { shownReceipts } from '../membership/read-receipt-settings.js';
import { namePosition, scanNames } from '../paging/name-scan.js';
import { Paging } from '../paging/paging.js';
import type { ScanLimiter } from '../paging/scan-limiter.js';
import { parseWildcard } from '../paging/wildcard.js';
import type { Wildcard } from '../paging/wildcard.js';
import { anyone, requireShortText } from '../people/people-search.js';
import type { Usernames } from '../people/usernames.js';
import { tables } from '../tables/tables.js';
import { handleRange } from '../tables/key-ranges.js';

/** A page token for a text contains the part of the results in which the page ends, and the last handle. */
const textPosition = ['number', 'text'] as const;
/** Groups whose handles begin with the text, so that the exact handle comes first; then all others. */
const parts = { beginning: 0, rest: 1 };

type Scan = {
  readonly wildcard: Wildcard;
  readonly paging: Parameters<typeof scanNames>[0]['paging'];
  readonly isFound: (group: GroupSummary) => boolean;
};

/** Lists open groups, by id, by the pattern of a handle or by words of handles and titles. */
export class OpenGroupList {
  constructor(
    private readonly store: ChatContext['store'],
    private readonly usernames: Usernames,
    private readonly searches: ScanLimiter,
  ) {}

  async matching(caller: Caller, request: PageRequest & { pattern: string }): Promise<Page<GroupSummary>> {
    const wildcard = parseWildcard(request.pattern);
    const paging = new Paging(['groups', request.pattern.toLowerCase()], request, namePosition);
    if (wildcard.nothing) return { items: [], nextPageToken: '' };
    return this.scan(caller, { wildcard, paging, isFound: () => true });
  }

  /** A private group gives the same empty page as an id that does not exist. */
  async withId({ accountId }: Caller, id: string): Promise<Page<GroupSummary>> {
    const state = isGroupId(id) ? await readGroup(this.store, id) : undefined;
    if (!state?.group || !isJoinable(state.group)) return { items: [], nextPageToken: '' };
    const folded = await this.usernames.of(accountId);
    await readMembers(this.store, id, state.members, [folded]);
    const own = state.members.get(folded);
    const joined = own?.accountId === accountId && own.state === 'in';
    const { handle, title, topic } = state.group;
    const { memberCount } = state.head;
    const group = {
      id,
      handle,
      title,
      topic,
      memberCount,
      joined,
      ...shownReceipts(state.group),
      ...(state.group.preview && { preview: true }),
    };
    return { items: [group], nextPageToken: '' };
  }

  /** Throws SEARCH_TEXT_TOO_LONG or SEARCHES_TOO_MANY. */
  async called(caller: Caller, request: PageRequest & { text: string }): Promise<Page<GroupSummary>> {
    const { text } = request;
    requireShortText(text);
    const paging = new Paging(['groups called', text], request, textPosition);
    const [begun, after = ''] = paging.position ?? [];
    const partOf = (part: number, size: number): Scan['paging'] => ({
      size,
      position: begun === part ? [after] : undefined,
      tokenAt: ([handle]) => paging.tokenAt([part, handle]),
    });
    const beginning = foldName(text).trim();
    const isHandle = /^[a-z0-9._-]+$/.test(beginning);
    let found: readonly GroupSummary[] = [];
    if (isHandle && begun !== parts.rest) {
      const wildcard = parseWildcard(`${beginning}*`);
      const first = partOf(parts.beginning, paging.size);
      const page = await this.scan(caller, { wildcard, paging: first, isFound: () => true });
      if (page.nextPageToken !== '') return page;
      found = page.items;
      if (found.length === paging.size) return { ...page, nextPageToken: paging.tokenAt([parts.rest, '']) };
    }
    const matches = nameMatcher(text);
    const isFound = ({ handle, title }: GroupSummary) =>
      !(isHandle && handle.toLowerCase().startsWith(beginning)) &&
      matches({ username: handle, displayName: title });
    const rest = await this.searches.run(async () =>
      this.scan(caller, {
        wildcard: anyone,
        paging: partOf(parts.rest, paging.size - found.length),
        isFound,
      }),
    );
    return { items: [...found, ...rest.items], nextPageToken: rest.nextPageToken };
  }

  private async scan(caller: Caller, { wildcard, paging, isFound }: Scan): Promise<Page<GroupSummary>> {
    const show = async (entries: readonly Entry[]) => {
      const groups = await this.summaries(caller, entries);
      return groups.map((group) => (group && isFound(group) ? group : undefined));
    };
    return scanNames({ store: this.store, wildcard, paging, range: handleRange, show });
  }

  /** Summaries of the open groups behind these handles; undefined for the others. */
  private async summaries(
    caller: Caller,
    entries: readonly Entry[],
  ): Promise<readonly (GroupSummary | undefined)[]> {
    const { store, usernames } = this;
    const folded = await usernames.of(caller.accountId);
    const ids = entries.map(({ value }) => tables.handle.decode(value).groupId);
    const shown: (GroupSummary | undefined)[] = [];
    for (let at = 0; at < ids.length; at += 150) {
      const part = ids.slice(at, at + 150);
      const { results } = await store.read(
        part.flatMap((id) => [
          { key: tables.group.key(id) },
          { key: tables.groupHead.key(id) },
          { key: tables.member.key(id, folded) },
        ]),
      );
      part.forEach((id, i) => {
        const [group, head, member] = [results[3 * i]?.[0], results[3 * i + 1]?.[0], results[3 * i + 2]?.[0]];
        const record = group && tables.group.decode(group.value);
        const state = head && tables.groupHead.decode(head.value);
        const handle = entries[at + i];
        const owns = record && handle && tables.handle.key(record.handle.toLowerCase());
        if (!record || !state || state.closed || !isJoinable(record) || !owns) return shown.push(undefined);
        if (!Buffer.from(handle.key).equals(owns)) return shown.push(undefined);
        const own = member && tables.member.decode(member.value);
        const joined = own?.accountId === caller.accountId && own.state === 'in';
        const { title, topic } = record;
        return shown.push({
          id,
          handle: record.handle,
          title,
          topic,
          memberCount: state.memberCount,
          joined,
          ...shownReceipts(record),
          ...(record.preview && { preview: true }),
        });
      });
    }
    return shown;
  }
}
