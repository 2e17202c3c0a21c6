import { LRUCache } from 'lru-cache';
import { DirectLog, type DirectOperation, type DirectState } from '../commits/direct/direct-log.js';
import type { GroupOperation } from '../commits/groups/group-commit-builder.js';
import { GroupLog } from '../commits/groups/group-log.js';
import { changeFor } from '../commits/groups/group-requests.js';
import type { GroupState } from '../commits/groups/group-state.js';
import { ignoreAmendments } from '../commits/messages/amendment.js';
import { Semaphore } from '../concurrency/semaphore.js';
import type { ChatContext } from '../context/chat-context.js';
import { isGroupId } from '../context/ids.js';
import type { GroupPeople } from '../membership/group-people.js';
import { ReplicaReader } from '../store-access/replica-reader.js';
import { changeGroup } from './change-group.js';
import type { WriterDependencies } from './conversation-executor.js';
import { ConversationWriter, type GroupWriter } from './conversation-writer.js';
import { WriterCoordinator } from './forwarding/writer-coordinator.js';
import { SendOrder } from './send-order.js';

/**
 * Maximum bytes of idle writers. A writer that was dropped may have to read 10,000 messages for its next send, so even
 * the smallest machine has room for 64 long conversations.
 */
const idleSize = { full: 128 * 1_024 * 1_024, least: 48 * 1_024 * 1_024 };

/** Number of concurrent searches through old messages. Each can read a whole conversation. */
const scans = 2;

export type DirectWriter = ConversationWriter<DirectState, DirectOperation>;

/** Keeps one writer for each conversation that this node is writing to or wrote to recently. */
export class ConversationWriters {
  private readonly busy = new Map<string, DirectWriter | GroupWriter>();
  private readonly idle: LRUCache<string, DirectWriter | GroupWriter>;
  /**
   * All writers that anybody still holds. Two for one conversation would compete: a caller may hold a writer that left the
   * cache before the caller has used it.
   */
  private readonly held = new Map<string, WeakRef<DirectWriter | GroupWriter>>();
  private readonly dropped = new FinalizationRegistry<string>((id) => {
    if (!this.held.get(id)?.deref()) this.held.delete(id);
  });

  private readonly parts: WriterDependencies;

  /** `maxIdleSize`: of the idle writers, in bytes. */
  constructor(
    private readonly context: ChatContext,
    private readonly people: GroupPeople,
    {
      cacheScale = 1,
      maxIdleSize = Math.max(Math.round(cacheScale * idleSize.full), idleSize.least),
      coordinator = new WriterCoordinator(context),
      amendmentRule = ignoreAmendments,
    } = {},
  ) {
    this.parts = {
      context,
      coordinator,
      amendmentRule,
      scans: new Semaphore(scans),
      order: new SendOrder(),
      changeGroup: async (groupId, by, request, attempt) => {
        const change = changeFor({ store: context.store, people, groupId }, by, request);
        return changeGroup(this.group(groupId), change, attempt);
      },
    };
    this.idle = new LRUCache({ maxSize: maxIdleSize, sizeCalculation: (writer) => writer.size });
  }

  /** Size of the idle writers, in bytes. */
  get idleSize(): number {
    return this.idle.calculatedSize;
  }

  get(conversationId: string): DirectWriter | GroupWriter {
    const busy = this.busy.get(conversationId);
    if (busy) return busy;
    const writer =
      this.idle.get(conversationId) ??
      this.held.get(conversationId)?.deref() ??
      this.hold(conversationId, this.create(conversationId));
    this.idle.delete(conversationId);
    this.busy.set(conversationId, writer);
    return writer;
  }

  /** For a direct conversation. */
  direct(conversationId: string): DirectWriter {
    return this.get(conversationId) as DirectWriter;
  }

  /** Undefined unless the conversation has a writer already. */
  peek(id: string): DirectWriter | GroupWriter | undefined {
    return this.busy.get(id) ?? this.idle.peek(id);
  }

  /** The cached state of a direct conversation that has messages. */
  openedDirect(id: string): DirectState | undefined {
    return (this.peek(id) as DirectWriter | undefined)?.cachedState;
  }

  group(groupId: string): GroupWriter {
    return this.get(groupId) as GroupWriter;
  }

  private hold(id: string, writer: DirectWriter | GroupWriter): DirectWriter | GroupWriter {
    this.held.set(id, new WeakRef(writer));
    this.dropped.register(writer, id);
    return writer;
  }

  private create(id: string): DirectWriter | GroupWriter {
    const { context, parts } = this;
    const onIdle = (writer: DirectWriter | GroupWriter) => {
      this.busy.delete(id);
      // The cache measures a writer only when it is added, and writers grow: add it again.
      this.idle.delete(id);
      this.idle.set(id, writer);
    };
    const { store } = context;
    const replica = new ReplicaReader(store);
    if (isGroupId(id)) {
      const log = new GroupLog(store, replica, id, this.people);
      return new ConversationWriter<GroupState, GroupOperation>(parts, id, log, replica, onIdle);
    }
    const log = new DirectLog(id, replica);
    return new ConversationWriter<DirectState, DirectOperation>(parts, id, log, replica, onIdle);
  }
}
