import type { Change } from '../../storage/kv/store.js';
import type { ChatContext } from '../context/chat-context.js';
import { isGroupId } from '../context/ids.js';
import type { Caller, EventBody } from '../context/types.js';
import { isRefusal } from '../errors/chat-error.js';
import type { ListenerAccess } from '../membership/access.js';
import type { GroupPeople } from '../membership/group-people.js';
import { membersIn } from '../message-log/member-lookup.js';
import { readFollowers } from '../message-log/reply-rows.js';
import { closedBetween } from '../tables/readable-ranges.js';
import { noReplies, threadTables, type ThreadRecord } from '../tables/thread-tables.js';
import { sharedThread } from './thread-reader.js';
import type { ThreadReaders } from './thread-readers.js';
import { readNews } from './thread-scans.js';

/** A commit has changed a thread. */
export type ThreadChange = {
  readonly type: 'thread';
  readonly conversationId: string;
  readonly root: number;
  /** Undefined if only one member's position has changed, or whether it follows. */
  readonly row?: ThreadRecord;
  /** Number of the member who has begun or ceased to follow. */
  readonly follower?: number;
};

/** Undefined if the change concerns no thread. Throws StoreError `CORRUPT`. */
export function decodeThreadChange(change: Change): ThreadChange | undefined {
  const { key } = change;
  if (threadTables.follow.has(key)) {
    const [conversationId, follower, root] = threadTables.follow.partsOf(key);
    return { type: 'thread', conversationId, root, follower };
  }
  if (change.type === 'delete') return undefined;
  if (threadTables.position.has(key)) {
    const [, conversationId, root] = threadTables.position.partsOf(key);
    return { type: 'thread', conversationId, root };
  }
  if (!threadTables.thread.has(key)) return undefined;
  const [conversationId, root] = threadTables.thread.partsOf(key);
  return { type: 'thread', conversationId, root, row: threadTables.thread.decode(change.value) };
}

const nobody = membersIn(new Map());

type Shared = { readonly followers: ReadonlySet<number>; readonly body: EventBody };

/** Composes the events about threads. Only followers need reads of their own: all others share one event. */
export class ThreadEvents {
  private readonly shared = new WeakMap<ThreadChange, Promise<Shared>>();

  constructor(
    private readonly store: ChatContext['store'],
    private readonly people: GroupPeople,
    private readonly readers: ThreadReaders,
  ) {}

  /** Undefined if the subscriber may see nothing of the thread. */
  async of(change: ThreadChange, caller: Caller, part: ListenerAccess): Promise<EventBody | undefined> {
    const { root, row } = change;
    // In a direct conversation, everybody follows.
    if (
      row &&
      isGroupId(change.conversationId) &&
      closedBetween(part.readable, root, row.tail.at(-1) ?? root) === 0
    ) {
      const known = this.shared.get(change) ?? this.share(change, row);
      this.shared.set(change, known);
      const { followers, body } = await known;
      if (!followers.has(part.number ?? 0)) return body;
    }
    try {
      return await this.readers.using(caller, change.conversationId, async (reader) => {
        const [found, { news }] = await Promise.all([reader.read([root]), readNews(reader)]);
        const [shown] = await reader.show(found);
        // The only answer that a follower could see may just have been deleted, and the news with it.
        const empty = {
          ...sharedThread(reader.own.id, root, noReplies, nobody),
          following: true,
          readSeq: root,
        };
        const thread = shown ?? (found[0]?.following ? empty : undefined);
        return thread && { type: 'threadChanged', thread, news };
      });
    } catch (error) {
      if (isRefusal(error, 'CONVERSATION_NOT_FOUND')) return undefined;
      throw error;
    }
  }

  private async share({ conversationId: id, root }: ThreadChange, row: ThreadRecord): Promise<Shared> {
    const [followers, people] = await Promise.all([
      readFollowers(this.store, id, root),
      this.people.of(id, [], row.senders),
    ]);
    const thread = sharedThread(id, root, row, people);
    return { followers, body: { type: 'threadChanged', thread, news: undefined } };
  }
}
