import type { Core } from '../../../chat/chat-host.js';
import { nameMatcher } from '../../../model/name-match.js';
import type { Key, Store } from '../../../storage/kv/store.js';
import { yieldToEventLoop } from '../../../chat/concurrency/yield-to-event-loop.js';
import { isGroupId } from '../../../chat/context/ids.js';
import type { ManagedGroup, Page, PageRequest } from '../../../chat/context/types.js';
import { Pagination } from '../../../chat/pagination/pagination.js';
import { requireShortText } from '../../../chat/people/people-search.js';
import { partitions } from '../../../chat/tables/partitions.js';
import { tables } from '../../../chat/tables/tables.js';
import { staffReader } from '../../../chat/service/staff-reader.js';
import { LegalHoldList } from '../../../chat/service/legal-hold-list.js';
import type { Actor } from '../../../chat/service/staff.js';
import { firstConversation, groupRange, smallRanges } from '../../../chat/store-access/conversation-ids.js';
import { isOrphaned } from './is-orphaned.js';

/** Maximum number of groups to examine for one page: each takes a read. */
const scanLimit = 1_000;

/** Lists all groups for administrators, who need not be members. Reads no messages. */
export class GroupList {
  constructor(private readonly parts: Pick<Core, 'context' | 'scans'>) {}

  /**
   * The groups whose title or handle matches, in the order of their ids. A page can be shorter than requested, or
   * empty, and still have a next one. Throws ADMINISTRATORS_ONLY, SEARCH_TEXT_TOO_LONG or SEARCHES_TOO_MANY.
   */
  async list(
    actor: Actor,
    { text, ...request }: PageRequest & { readonly text: string },
  ): Promise<Page<ManagedGroup>> {
    requireShortText(text);
    const pagination = new Pagination(['managed groups', text], request, ['text']);
    const matches = nameMatcher(text);
    const store = staffReader(this.parts.context.store, actor);
    return this.parts.scans.run(async () => {
      const holds = await LegalHoldList.read(store);
      const items: ManagedGroup[] = [];
      const after = pagination.position?.[0];
      let last = after ?? '';
      let scanned = 0;
      const start = after === undefined ? groupRange().start : partitions.conversation.of(after).end;
      for (const range of smallRanges({ start, end: groupRange().end })) {
        let id = (await firstConversation(store, range, [])).id;
        for (; id !== undefined; scanned += 1) {
          if (items.length === pagination.size || scanned === scanLimit) {
            return { items, nextPageToken: pagination.tokenAt([last]) };
          }
          const { group, owners = [], next }: Step = await readStep(store, id, range.end, holds);
          if (group && matches({ username: group.handle, displayName: group.title }))
            items.push((await isOrphaned(store, id, owners)) ? { ...group, orphaned: true } : group);
          last = id;
          id = next;
          if (scanned % 100 === 99) await yieldToEventLoop();
        }
      }
      return { items, nextPageToken: '' };
    });
  }
}

type Step = {
  /** Undefined if the conversation is no group, or was deleted. */
  readonly group: ManagedGroup | undefined;
  readonly owners?: readonly number[];
  /** Id of the conversation after it in its range. */
  readonly next: string | undefined;
};

async function readStep(
  store: Pick<Store, 'read'>,
  id: string,
  end: Key,
  holds: LegalHoldList,
): Promise<Step> {
  const rest = { start: partitions.conversation.of(id).end, end };
  const { id: next, rows } = await firstConversation(store, rest, [
    tables.group.at(id),
    tables.groupHead.at(id),
  ]);
  const [group, head] = rows;
  if (!isGroupId(id) || !group || !head) return { group: undefined, next };
  const { title, handle, createTime, retentionDays, retentionFixed, owners, join, readOnly } = group.record;
  const { closed, memberCount } = head.record;
  const about = { id, title, handle, memberCount, createTime, retentionDays, retentionFixed };
  const state = {
    held: holds.has(id),
    ...(readOnly && { readOnly }),
    ...(join === 'open' && { open: true as const }),
    ...(group.record.preview && { preview: true as const }),
  };
  return { group: closed ? undefined : { ...about, ...state }, owners, next };
}
