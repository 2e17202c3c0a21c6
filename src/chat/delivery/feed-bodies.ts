import { lruCache } from '../concurrency/lru-cache.js';
import type { ChatContext } from '../context/chat-context.js';
import { isGroupId } from '../context/ids.js';
import type { EventBody } from '../context/types.js';
import type { GroupPeople } from '../membership/group-people.js';
import { directMembers, type MemberLookup } from '../message-log/member-lookup.js';
import { toMessage } from '../message-log/to-message.js';
import {
  peopleInUpdate,
  readReactors,
  updateBody,
  withOwn,
  type MessageUpdate,
} from '../message-views/message-updates.js';
import { readRow } from '../store-access/read-rows.js';
import { tables, type InfoRecord } from '../tables/tables.js';
import type { FeedChange } from './feed-change.js';

type NewMessage = FeedChange & { readonly type: 'message' };

/** `reactors`: each account's own emoji, if the event has to show them. */
type FoundUpdate = {
  readonly body: EventBody;
  readonly reactors: ReadonlyMap<string, ReadonlySet<string>> | undefined;
};

/** Composes the events for new and changed messages, which name the people in them. */
export class FeedBodies {
  /** Running look-ups, shared by several subscribers. */
  private readonly messages = new WeakMap<NewMessage, Promise<EventBody | undefined>>();
  private readonly updates = new WeakMap<MessageUpdate, Promise<FoundUpdate | undefined>>();
  private readonly infos = lruCache<string, InfoRecord>(10_000);

  constructor(
    private readonly store: ChatContext['store'],
    private readonly people: GroupPeople,
    /** The revision up to which the feed has passed on all changes. */
    private readonly revision: () => number,
  ) {}

  /** The event for a new message; undefined if its conversation is gone. */
  async ofMessage(change: NewMessage): Promise<EventBody | undefined> {
    if (change.body) return change.body;
    const known = this.messages.get(change);
    if (known) return known;
    const body = this.lookUp(change);
    this.messages.set(change, body);
    return body;
  }

  /** The event for a changed message, as one account gets it; undefined if its conversation is gone. */
  async ofUpdate(update: MessageUpdate, accountId: string): Promise<EventBody | undefined> {
    if (update.body) return update.body;
    const known = this.updates.get(update) ?? this.lookUpUpdate(update);
    this.updates.set(update, known);
    const found = await known;
    return found && withOwn(found.body, found.reactors?.get(accountId));
  }

  /** Like `ofMessage`, but only if no look-up is needed. */
  knownMessage(change: NewMessage): EventBody | undefined {
    const { conversationId, record } = change;
    if (isGroupId(conversationId)) {
      const people = this.people.known(conversationId, record);
      return people && bodyOf(change, people);
    }
    const info = this.infos.get(conversationId);
    return info && bodyOf(change, directMembers(info));
  }

  /** Like `ofUpdate`, but only if no look-up is needed and the event is the same for all subscribers. */
  knownUpdate(update: MessageUpdate): EventBody | undefined {
    const { conversationId: id, record, annotation } = update;
    if (record && annotation && annotation.emojis.length > 0) return undefined;
    if (isGroupId(id)) {
      const people = this.people.known(id, { sender: 0, mentions: peopleInUpdate(update), subjects: [] });
      return people && updateBody(update, people);
    }
    const info = this.infos.get(id);
    return info && updateBody(update, directMembers(info));
  }

  /** Keeps the members of a direct conversation, as the feed has brought them. */
  keep(conversationId: string, info: InfoRecord): void {
    this.infos.set(conversationId, info);
  }

  forget(conversationId: string): void {
    this.infos.delete(conversationId);
  }

  clear(): void {
    this.infos.clear();
  }

  /** The members of a direct conversation, at least as new as the feed. */
  private async info(conversationId: string): Promise<InfoRecord | undefined> {
    const known = this.infos.get(conversationId);
    if (known) return known;
    const revision = this.revision();
    const info = await readRow(this.store, tables.info.at(conversationId));
    // Don't cache a record that was read before a change the feed has passed on meanwhile.
    if (info && revision === this.revision()) this.infos.set(conversationId, info.record);
    return info?.record;
  }

  private async lookUp(change: NewMessage): Promise<EventBody | undefined> {
    const { conversationId, record } = change;
    if (isGroupId(conversationId)) return bodyOf(change, await this.people.of(conversationId, [record]));
    const info = await this.info(conversationId);
    return info && bodyOf(change, directMembers(info));
  }

  private async lookUpUpdate(update: MessageUpdate): Promise<FoundUpdate | undefined> {
    const { conversationId: id, seq, record, annotation } = update;
    const people = await this.peopleOfUpdate(update);
    if (!people) return undefined;
    const hasOwn = record !== undefined && annotation !== undefined && annotation.emojis.length > 0;
    const reactors = hasOwn ? await readReactors(this.store, id, seq) : undefined;
    return { body: updateBody(update, people), reactors };
  }

  private async peopleOfUpdate(update: MessageUpdate): Promise<MemberLookup | undefined> {
    const { conversationId: id } = update;
    if (isGroupId(id)) return this.people.of(id, [], peopleInUpdate(update));
    const info = await this.info(id);
    return info && directMembers(info);
  }
}

function bodyOf({ conversationId, seq, record }: NewMessage, people: MemberLookup): EventBody {
  return { type: 'message', message: toMessage(conversationId, seq, record, people) };
}
