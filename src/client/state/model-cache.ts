import type { Clock } from '../async/clock.js';
import {
  cacheFormat,
  cacheKey,
  messagesIn,
  type CachedChat,
  type CachedOverview,
} from '../cache/cached-chat.js';
import type { ConversationList } from '../conversations/conversation-list.js';
import type { ReadMarks } from '../conversations/read-marks.js';
import type { ThreadStates } from '../conversations/thread-states.js';
import type { StreamPosition } from '../event-stream.js';
import { peopleInConversation, peopleInMessage, type People } from '../people.js';
import { threadKey } from '../rules/thread-key.js';
import type { Timeline } from '../timeline.js';
import type { BlockedPeople } from './blocked-people.js';
import type { Deliveries } from './deliveries.js';

/** Maximum number of conversations of the list that a device keeps. */
const mostListed = 200;
/** Milliseconds after which everything is loaded again, because reading all events since then would be more work. */
const lasting = 24 * 3_600_000;

export type ModelCacheDependencies = {
  readonly clock: Clock;
  readonly list: ConversationList;
  readonly people: People;
  readonly blocked: BlockedPeople;
  readonly marks: ReadMarks;
  readonly deliveries: Deliveries;
  readonly threads: ThreadStates;
};

/** Begins a model with what the device has kept, and tells what to keep of it. */
export class ModelCache {
  constructor(private readonly parts: ModelCacheDependencies) {}

  restore({ overview }: CachedChat): void {
    const { list, people, blocked, marks, deliveries } = this.parts;
    list.restore(overview.conversations);
    list.folders = overview.folders;
    people.learn(overview.profiles);
    blocked.restore(overview.blocked);
    marks.restore(overview.read);
    this.parts.threads.restore(overview.read);
    deliveries.restore(overview.unconfirmed);
  }

  /** Whether the events since then are to be read. */
  isFresh({ overview }: CachedChat): boolean {
    return this.parts.clock.time() - overview.time < lasting;
  }

  /** `position`: the stream's. `timelines`: the most recently used ones last. */
  read(position: StreamPosition, timelines: Iterable<Timeline>): CachedChat | undefined {
    const { clock, list, people, blocked, marks, deliveries } = this.parts;
    if (!this.parts.threads.isExact) return undefined;
    const all = new Map<string, Timeline>();
    for (const timeline of timelines) {
      const { conversationId: id, isExact } = timeline;
      if (!isExact) return undefined;
      if (id === undefined) continue;
      const key = threadKey(id, timeline.threadSeq);
      all.delete(key);
      all.set(key, timeline);
    }
    // Without a token, the servers would send everything from the first message on.
    if (position.resumeToken === '') return undefined;
    const kept = [...all.values()].flatMap((timeline) => timeline.keep() ?? []);
    const conversations = list.sorted().slice(0, mostListed);
    const writers = kept.flatMap((one) => [...messagesIn(one), ...one.quoted].flatMap(peopleInMessage));
    const overview: CachedOverview = {
      format: cacheFormat,
      time: clock.time(),
      position,
      conversations,
      ...(list.folders && { folders: list.folders }),
      profiles: people.known([...conversations.flatMap(peopleInConversation), ...writers]),
      blocked: blocked.keep(),
      read: marks.unsent,
      used: kept.map(cacheKey),
      unconfirmed: deliveries.uncertain,
    };
    return { overview, timelines: kept };
  }
}
