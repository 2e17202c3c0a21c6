import { foldName, nameMatcher } from '../../model/name-match.js';
import { readGroup, readMembers } from '../commits/groups/group-state.js';
import type { ChatContext } from '../context/chat-context.js';
import { isGroupId } from '../context/ids.js';
import type { Caller, GroupSummary, Page, PageRequest } from '../context/types.js';
import { hasPreview } from '../membership/access.js';
import { isJoinable } from '../membership/group-permissions.js';
import { shownReceipts } from '../membership/read-receipt-settings.js';
import { namePosition, scanNames, type NamePaging } from '../pagination/name-scan.js';
import { Pagination } from '../pagination/pagination.js';
import type { ScanLimiter } from '../pagination/scan-limiter.js';
import { parseWildcard, type Wildcard } from '../pagination/wildcard.js';
import { anyone, requireShortText } from '../people/people-search.js';
import type { Usernames } from '../people/usernames.js';
import { read } from '../store-access/read-rows.js';
import type { GroupHeadRecord, GroupRecord, MemberRecord } from '../tables/group-tables.js';
import type { RowOf } from '../tables/table.js';
import { tables } from '../tables/tables.js';

/** A page token for a text contains the part of the results in which the page ends, and the last handle. */
const textPosition = ['number', 'text'] as const;
/** Groups whose handles begin with the text, so that the exact handle comes first; then all others. */
const parts = { beginning: 0, rest: 1 };

type HandleRow = RowOf<typeof tables.handle>;

type Scan = {
  readonly wildcard: Wildcard;
  readonly pagination: NamePaging;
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
    const pagination = new Pagination(['groups', request.pattern.toLowerCase()], request, namePosition);
    return this.scan(caller, { wildcard, pagination, isFound: () => true });
  }

  /** A private group gives the same empty page as an id that does not exist. */
  async withId({ accountId }: Caller, id: string): Promise<Page<GroupSummary>> {
    const state = isGroupId(id) ? await readGroup(this.store, id) : undefined;
    if (!state?.group || !(isJoinable(state.group) || hasPreview(state.group, state.head)))
      return { items: [], nextPageToken: '' };
    const folded = await this.usernames.of(accountId);
    await readMembers(this.store, id, state.members, [folded]);
    const group = summaryOf(id, state.group, state.head, accountId, state.members.get(folded));
    return { items: [group], nextPageToken: '' };
  }

  /** Throws SEARCH_TEXT_TOO_LONG or SEARCHES_TOO_MANY. */
  async called(caller: Caller, request: PageRequest & { text: string }): Promise<Page<GroupSummary>> {
    const { text } = request;
    requireShortText(text);
    const pagination = new Pagination(['groups called', text], request, textPosition);
    const [begun, after = ''] = pagination.position ?? [];
    const partOf = (part: number, size: number): Scan['pagination'] => ({
      size,
      position: begun === part ? [after] : undefined,
      tokenAt: ([handle]) => pagination.tokenAt([part, handle]),
    });
    const beginning = foldName(text).trim();
    const isHandle = /^[a-z0-9._-]+$/.test(beginning);
    let found: readonly GroupSummary[] = [];
    if (isHandle && begun !== parts.rest) {
      const wildcard = parseWildcard(`${beginning}*`);
      const first = partOf(parts.beginning, pagination.size);
      const page = await this.scan(caller, { wildcard, pagination: first, isFound: () => true });
      if (page.nextPageToken !== '') return page;
      found = page.items;
      if (found.length === pagination.size)
        return { ...page, nextPageToken: pagination.tokenAt([parts.rest, '']) };
    }
    const matches = nameMatcher(text);
    const isFound = ({ handle, title }: GroupSummary) =>
      !(isHandle && handle.toLowerCase().startsWith(beginning)) &&
      matches({ username: handle, displayName: title });
    const rest = await this.searches.run(async () =>
      this.scan(caller, {
        wildcard: anyone,
        pagination: partOf(parts.rest, pagination.size - found.length),
        isFound,
      }),
    );
    return { items: [...found, ...rest.items], nextPageToken: rest.nextPageToken };
  }

  private async scan(caller: Caller, { wildcard, pagination, isFound }: Scan): Promise<Page<GroupSummary>> {
    const show = async (handles: readonly HandleRow[]) => {
      const groups = await this.summaries(caller, handles, wildcard.literal);
      return groups.map((group) => (group && isFound(group) ? group : undefined));
    };
    return scanNames({ store: this.store, wildcard, pagination, at: (name) => tables.handle.at(name), show });
  }

  /** Summaries of the open groups behind these handles; undefined for the others. `withArchives`: also of archived groups that have a preview. */
  private async summaries(
    caller: Caller,
    handles: readonly HandleRow[],
    withArchives: boolean,
  ): Promise<readonly (GroupSummary | undefined)[]> {
    const { store, usernames } = this;
    const folded = await usernames.of(caller.accountId);
    const shown: (GroupSummary | undefined)[] = [];
    for (let at = 0; at < handles.length; at += 150) {
      const part = handles.slice(at, at + 150);
      const ids = part.map(({ record }) => record.groupId);
      const rows = await read(
        store,
        ids.map(
          (id) => [tables.group.at(id), tables.groupHead.at(id), tables.member.at(id, folded)] as const,
        ),
      );
      for (const [i, [group, head, own]] of rows.entries()) {
        const hasHandle = group && group.record.handle.toLowerCase() === part[i]?.parts[0];
        const isOpen =
          hasHandle &&
          head &&
          !head.record.closed &&
          (isJoinable(group.record) || (withArchives && hasPreview(group.record, head.record)));
        shown.push(
          isOpen
            ? summaryOf(group.parts[0], group.record, head.record, caller.accountId, own?.record)
            : undefined,
        );
      }
    }
    return shown;
  }
}

/** `own`: the row under the account's username. */
export function summaryOf(
  id: string,
  group: GroupRecord,
  { memberCount }: GroupHeadRecord,
  accountId: string,
  own: MemberRecord | undefined,
): GroupSummary {
  const { handle, title, topic, preview } = group;
  const joined = own?.accountId === accountId && own.state === 'in';
  return {
    id,
    handle,
    title,
    topic,
    memberCount,
    joined,
    ...shownReceipts(group),
    ...(preview && { preview }),
    ...(group.readOnly && { readOnly: true as const }),
  };
}
