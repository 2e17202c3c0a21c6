import { nameMatcher } from '../../model/name-match.js';
import type { Store } from '../../storage/kv/store.js';
import type { Caller, Member, Page } from '../context/types.js';
import type { Accesses } from '../membership/access.js';
import { authorize } from '../membership/group-permissions.js';
import { namePosition, scanNames } from '../pagination/name-scan.js';
import { Pagination } from '../pagination/pagination.js';
import type { ScanLimiter } from '../pagination/scan-limiter.js';
import { parseWildcard } from '../pagination/wildcard.js';
import { anyone, requireShortText } from '../people/people-search.js';
import { foldUsername } from '../people/username.js';
import { read } from '../store-access/read-rows.js';
import type { MemberRecord } from '../tables/group-tables.js';
import type { RowOf } from '../tables/table.js';
import { tables } from '../tables/tables.js';
import type { ListMembersRequest } from './groups.js';

/** Lists a group's members or the people banned from it, by name. */
export class MemberList {
  constructor(
    private readonly store: Pick<Store, 'read'>,
    private readonly accesses: Accesses,
    private readonly searches: ScanLimiter,
  ) {}

  async list(caller: Caller, request: ListMembersRequest): Promise<Page<Member>> {
    const { conversationId: groupId, pattern, text = '', banned } = request;
    const { store } = this;
    requireShortText(text);
    const { member } = await this.accesses.requireGroup(caller, groupId);
    if (banned) authorize(member, 'moderate');
    const asked = text === '' ? parseWildcard(pattern) : anyone;
    // Few names belong to banned people, so the scan reads many at once.
    const wildcard = banned ? { ...asked, prefixOnly: false } : asked;
    const query = ['members', groupId, pattern.toLowerCase(), banned ? 1 : 0, ...(text === '' ? [] : [text])];
    const pagination = new Pagination(query, request, namePosition);
    const wanted = banned ? 'banned' : 'in';
    const show = async (rows: readonly RowOf<typeof tables.member>[]) => {
      const members = rows.map(({ record }) => record);
      const found = text === '' ? members : await this.called(text, members);
      return members.map((one): Member | undefined => {
        const { accountId, username, state, role } = one;
        return state === wanted && found.includes(one)
          ? { accountId, username, deleted: false, role }
          : undefined;
      });
    };
    const at = (name: string) => tables.member.at(groupId, name);
    const scan = async () => scanNames({ store, wildcard, pagination, at, show });
    const page = await (text === '' ? scan() : this.searches.run(scan));
    // The caller may have been removed during the search, and must not see who has joined since.
    await this.accesses.require(caller, groupId);
    return page;
  }

  /** The members whose username or display name matches. Display names are only stored in the accounts. */
  private async called(text: string, members: readonly MemberRecord[]): Promise<readonly MemberRecord[]> {
    const matches = nameMatcher(text);
    const accounts = await read(
      this.store,
      members.map(({ username }) => tables.account.at(foldUsername(username))),
    );
    return members.filter(({ accountId, username }, i) => {
      const account = accounts[i]?.record;
      const displayName = account?.id === accountId ? account.displayName : '';
      return matches({ username, displayName });
    });
  }
}
