import { isHandledCall } from '../../../model/content/ringing.js';
import { notificationLevel } from '../../../model/notification-level.js';
import type { PushPayload } from '../../../model/push-payload.js';
import { quietEffect } from '../../../model/quiet-hours.js';
import type { Entry, ReadRequest } from '../../../storage/kv/store.js';
import { decodeBlocked } from '../../../chat/blocking/ignored-senders.js';
import { lruCache } from '../../../chat/concurrency/lru-cache.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { isGroupId } from '../../../chat/context/ids.js';
import type { Message } from '../../../chat/context/types.js';
import type { ConversationStore } from '../../../chat/conversations/conversation-store.js';
import { decodeKeywords } from '../../../chat/keywords/keyword-store.js';
import type { Access, Accesses } from '../../../chat/membership/access.js';
import { notificationsOf } from '../../../chat/membership/conversation-entries.js';
import { toMessage } from '../../../chat/message-log/to-message.js';
import type { ProfileStore } from '../../../chat/people/profile-store.js';
import { readIn } from '../../../chat/tables/group-tables.js';
import type { AlertRecord, PushSubscriptionRecord } from './push-tables.js';
import { neverQuiet, quietTables } from '../quiet-hours/quiet-tables.js';
import { isReadable } from '../../../chat/tables/readable-ranges.js';
import type { MessageRecord } from '../../../chat/tables/tables.js';
import { storedRecord } from '../../../chat/store-access/optimistic.js';
import type { OwnThread } from '../../../chat/threads/thread-reader.js';
import type { ThreadReaders } from '../../../chat/threads/thread-readers.js';
import { conversationPages } from '../../../chat/conversations/conversation-pages.js';
import { pushTables } from './push-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { countedWithThreads, shouldNotify } from '../content/reply-alerts.js';
import { senderName } from '../content/sender-name.js';
import { quietRules } from '../quiet-hours/quiet-periods.js';
import type { News } from './push-audience.js';
import { pushContent } from './push-content.js';
import { adds, mentionedBy } from './push-events.js';
import type { Device } from './push-events.js';

/** Number of messages before a deleted one among which the device's next notification is looked for. */
const before = 20;
/** Milliseconds for which display names are remembered. */
const nameTime = 60_000;

/** What a device shows of a conversation, and what it should show. */
export type Alert = {
  readonly subscription: PushSubscriptionRecord;
  readonly shown: AlertRecord | undefined;
  /** Undefined: nothing. */
  readonly message: Message | undefined;
  readonly payload: PushPayload;
  /** Without a message: the numbers of unread calls that were answered or declined. */
  readonly handled?: readonly number[];
};

type Name = { readonly text: string; readonly until: number };

/**
 * Decides what a device should show of a conversation, at the moment of the call. One snapshot has the session, the
 * membership and the messages (G11), and the rules for what is unread and worth a notification are those of the clients
 * (G12).
 */
export class AlertMaker {
  private readonly names = lruCache<string, Name>(10_000);

  constructor(
    private readonly context: ChatContext,
    private readonly accesses: Accesses,
    private readonly conversations: Pick<ConversationStore, 'list'>,
    private readonly profiles: Pick<ProfileStore, 'get'>,
    private readonly threads: Pick<ThreadReaders, 'of'>,
  ) {}

  /** What the device shows now; undefined: nothing. */
  async shown({ accountId, sessionId }: Device, conversationId: string): Promise<AlertRecord | undefined> {
    const key = pushTables.alert.key(accountId, sessionId, conversationId);
    return storedRecord((await this.context.store.read([{ key }])).results[0]?.[0], pushTables.alert)?.record;
  }

  /**
   * The device should show the newest message of `news`, or the one that it shows already, that is unread and of which the
   * person wants to be told. If that was deleted, it should show an earlier one, which it may never have received. Undefined
   * if the subscription or its session has ended.
   */
  async alert(device: Device, conversationId: string, news: News): Promise<Alert | undefined> {
    let isWhole = false;
    for (let seqs = [...news.keys()]; ;) {
      const found = await this.read(device, conversationId, seqs);
      if (!found) return undefined;
      const known = [found.shown?.seq ?? 0, found.shown?.waiting ?? 0];
      let missing = known.filter((seq) => seq > 0 && !seqs.includes(seq));
      const alert = await this.choose(device, conversationId, found);
      // It replaces them.
      if (alert.message && alert.message.seq > Math.max(0, ...missing)) return alert;
      if (missing.length === 0) {
        // An answer, too, can be read while earlier messages are not.
        const deleted = found.messages
          .filter(
            ({ seq, record }) => record.text === null || record.thread > 0 || alert.handled?.includes(seq),
          )
          .map(({ seq }) => seq);
        if (deleted.length === 0 || isWhole) return alert;
        isWhole = true;
        const last = Math.max(...deleted);
        const earlier = Array.from({ length: before }, (_, i) => last - 1 - i);
        missing = earlier.filter((seq) => seq > 0 && !seqs.includes(seq));
      }
      seqs = [...seqs, ...missing];
    }
  }

  /** Number of unread messages in all conversations, as the title of the page shows it. */
  async unread(device: Device): Promise<number> {
    let unread = 0;
    for await (const page of conversationPages(this.conversations, device))
      for (const one of page) unread += countedWithThreads(one, this.context.now());
    return unread;
  }

  /** All that decides what the device should show, from one snapshot. */
  private async read({ accountId, sessionId }: Device, id: string, seqs: readonly number[]) {
    const isGroup = isGroupId(id);
    const requests: ReadRequest[] = [
      { key: tables.session.key(accountId, sessionId) },
      { key: pushTables.subscription.key(accountId, sessionId) },
      { key: pushTables.alert.key(accountId, sessionId, id) },
      tables.block.range(accountId),
      { key: isGroup ? tables.groupEntry.key(accountId, id) : tables.entry.key(accountId, id) },
      { key: tables.group.key(id) },
      { key: quietTables.quiet.key(accountId) },
      ...(await this.accesses.requests(accountId, id)),
      ...seqs.flatMap((seq) => [
        { key: tables.message.key(id, seq) },
        { key: tables.hidden.key(accountId, id, seq) },
      ]),
      { key: tables.keywords.key(accountId) },
      { key: tables.rewind.key() },
    ];
    const { results } = await this.context.store.read(requests);
    const session = storedRecord(results[0]?.[0], tables.session);
    const subscription = storedRecord(results[1]?.[0], pushTables.subscription);
    if (!session || !subscription || session.record.expireTime <= this.context.now()) return undefined;
    return {
      subscription: subscription.record,
      keywords: decodeKeywords(isGroup ? results.at(-2)?.[0] : undefined),
      rewind: storedRecord(results.at(-1)?.[0], tables.rewind)?.record,
      shown: storedRecord(results[2]?.[0], pushTables.alert)?.record,
      blocked: decodeBlocked(results[3]),
      entry: results[4]?.[0],
      title: storedRecord(results[5]?.[0], tables.group)?.record.title ?? '',
      quiet: storedRecord(results[6]?.[0], quietTables.quiet)?.record ?? neverQuiet,
      access: this.accesses.decode(accountId, id, results.slice(7, 9)),
      messages: seqs.flatMap((seq, i) => {
        const [message, hidden] = [results[9 + 2 * i]?.[0], results[10 + 2 * i]?.[0]];
        return message && !hidden ? [{ seq, record: tables.message.decode(message.value) }] : [];
      }),
    };
  }

  private async choose(
    { accountId }: Device,
    id: string,
    found: NonNullable<Awaited<ReturnType<AlertMaker['read']>>>,
  ): Promise<Alert> {
    const { subscription, shown, access, blocked, entry, title, quiet } = found;
    const nothing = { subscription, shown, message: undefined, payload: { id, seq: 0 } };
    if (!access || !entry) return nothing;
    const { level, readSeq } = this.settings(access, entry);
    const threads = await this.threadsOf(access, entry, found.messages);
    const heard = found.messages.filter(({ seq, record }) => {
      const called = access.kind === 'group' ? mentionedBy(record) : [];
      const isCalled = called.includes(0) || called.includes(access.self);
      const place = { thread: threads.get(record.thread), alsoToGroup: record.alsoToGroup };
      const hasKeyword = found.keywords.find(record) !== undefined;
      const isHeard = shouldNotify({ seq, isCalled, hasKeyword, ...place }, { level, readSeq });
      const isSaid =
        record.event === ''
          ? isHeard
          : adds(record) && record.subjects.includes(access.self) && seq > readSeq;
      const isOthers = record.text !== null && record.sender !== access.self;
      return isSaid && isOthers && isReadable(access.readable, seq);
    });
    const people = await this.accesses.membersIn(
      access,
      heard.map(({ record }) => record),
    );
    const now = this.context.now();
    const username =
      access.kind === 'group' ? access.member.username : (access.info.memberNames[access.self] ?? '');
    // Quiet hours take away nothing that is shown already.
    const isSilent = (one: Message) =>
      one.seq > (shown?.seq ?? 0) &&
      quietEffect(quietRules(quiet, one.createTime, now, id), one, { username, now }) === 'silent';
    const unread: Message[] = [];
    for (const { seq, record } of heard) {
      const one = toMessage(id, seq, record, people);
      if (one.content?.type !== 'urgent' || !(await this.isAddressed(one, access))) unread.push(one);
    }
    const message = unread
      .filter((one) => !blocked.has(one.senderId) && !isSilent(one) && !isHandledCall(one))
      .reduce<Message | undefined>((last, one) => (last && last.seq > one.seq ? last : one), undefined);
    if (!message || accountId === message.senderId)
      return { ...nothing, handled: unread.filter(isHandledCall).map(({ seq }) => seq) };
    const place =
      access.kind === 'group'
        ? { group: title, ...(message.threadSeq && { thread: message.threadSeq }) }
        : { with: message.sender };
    const sender = await this.nameOf(message);
    const added = message.event && { added: true as const };
    const content = added ?? pushContent(message, subscription.withText);
    const history = found.rewind && { generation: found.rewind.generation };
    return {
      subscription,
      shown,
      message,
      payload: { id, seq: message.seq, ...history, ...place, sender, ...content },
    };
  }

  /** The recipients of an urgent message get its own notification instead. */
  private async isAddressed({ conversationId, seq }: Message, { self }: Access): Promise<boolean> {
    const [rows = []] = (await this.context.store.read([tables.urgentRecipients.range(conversationId, seq)]))
      .results;
    return rows.some(({ value }) => tables.urgentRecipients.decode(value).numbers.includes(self));
  }

  /** The threads in which these messages are answers, by their roots. */
  private async threadsOf(
    access: Access,
    entry: Entry,
    messages: readonly { readonly record: MessageRecord }[],
  ) {
    const roots = [...new Set(messages.map(({ record }) => record.thread))].filter((root) => root > 0);
    if (access.kind !== 'group' || roots.length === 0) return new Map<number, OwnThread>();
    const own = {
      id: access.id,
      access,
      entry: tables.groupEntry.decode(entry.value),
      revision: entry.revision,
    };
    const found = await this.threads.of(own, new Set()).read(roots);
    return new Map(found.map((thread) => [thread.root, thread]));
  }

  private settings(access: Access, { value }: Entry) {
    const now = this.context.now();
    if (access.kind === 'direct') {
      const entry = tables.entry.decode(value);
      return { readSeq: entry.readSeq, level: notificationLevel(notificationsOf(entry, now), now) };
    }
    const entry = tables.groupEntry.decode(value);
    const { memberCount } = access.head;
    const level = notificationLevel({ group: { memberCount }, ...notificationsOf(entry, now) }, now);
    return { readSeq: readIn(entry, access.member), level };
  }

  private async nameOf(message: Message): Promise<string> {
    const now = this.context.elapsed();
    const known = this.names.get(message.senderId);
    if (known && known.until > now) return known.text;
    const text = await senderName(this.profiles, message);
    this.names.set(message.senderId, { text, until: now + nameTime });
    return text;
  }
}
