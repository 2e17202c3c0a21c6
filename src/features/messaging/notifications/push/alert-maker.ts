import { decodeBlocked } from '../../../../chat/blocking/ignored-senders.js';
import type { Core } from '../../../../chat/chat-host.js';
import { lruCache } from '../../../../chat/concurrency/lru-cache.js';
import { isGroupId } from '../../../../chat/context/ids.js';
import type { Message } from '../../../../chat/context/types.js';
import { conversationPages } from '../../../../chat/conversations/conversation-pages.js';
import { decodeKeywords } from '../../../../chat/keywords/keyword-store.js';
import type { Access } from '../../../../chat/membership/access.js';
import { notificationsOf } from '../../../../chat/membership/conversation-entries.js';
import { toMessage } from '../../../../chat/message-log/to-message.js';
import { read, readRow } from '../../../../chat/store-access/read-rows.js';
import { readIn } from '../../../../chat/tables/group-tables.js';
import { isReadable } from '../../../../chat/tables/readable-ranges.js';
import { tables } from '../../../../chat/tables/tables.js';
import type { OwnThread } from '../../../../chat/threads/thread-reader.js';
import { isHandledCall } from '../../../../model/content/ringing.js';
import { notificationLevel } from '../../../../model/notification-level.js';
import type { PushPayload } from '../../../../model/push-payload.js';
import { quietEffect } from '../../../../model/quiet/quiet-hours.js';
import { countedWithThreads, shouldNotify } from '../content/reply-alerts.js';
import { mentionNames } from '../content/mention-names.js';
import { senderName } from '../content/sender-name.js';
import { quietRules } from '../quiet-hours/quiet-periods.js';
import { neverQuiet, quietTables } from '../quiet-hours/quiet-tables.js';
import type { News } from './push-audience.js';
import { pushContent } from './push-content.js';
import { adds, mentionedBy } from './push-events.js';
import { pushPlace, pushThread } from './push-thread.js';
import { pushTables, type AlertRecord, type Device, type PushSubscriptionRecord } from './push-tables.js';

/** Number of messages before a deleted one among which the device's next notification is looked for. */
const before = 20;
/** Milliseconds for which display names are remembered. */
const nameTime = 60_000;

/** What a device shows of a conversation, and what it should show. */
export type ShownPush = {
  readonly subscription: PushSubscriptionRecord;
  readonly shown: AlertRecord | undefined;
  /** Undefined: nothing. */
  readonly message: Message | undefined;
  readonly payload: PushPayload;
  /** Without a message: the numbers of unread calls that were answered or declined. */
  readonly handled?: readonly number[];
};

type Snapshot = NonNullable<Awaited<ReturnType<AlertMaker['read']>>>;
type Name = { readonly text: string; readonly until: number };

/**
 * Decides what a device should show of a conversation, at the moment of the call. One snapshot has the session, the
 * membership and the messages (G11), and the rules for what is unread and worth a notification are those of the clients
 * (G12).
 */
export class AlertMaker {
  private readonly names = lruCache<string, Name>(10_000);

  constructor(
    private readonly core: Pick<
      Core,
      'context' | 'accesses' | 'conversations' | 'profiles' | 'threadReaders'
    >,
  ) {}

  /** What the device shows now; undefined: nothing. */
  async shown({ accountId, sessionId }: Device, conversationId: string): Promise<AlertRecord | undefined> {
    const place = pushTables.alert.at(accountId, sessionId, conversationId);
    return (await readRow(this.core.context.store, place))?.record;
  }

  /**
   * The device should show the newest message of `news`, or the one that it shows already, that is unread and of which the
   * person wants to be told. If that was deleted, it should show an earlier one, which it may never have received. Undefined
   * if the subscription or its session has ended.
   */
  async alert(device: Device, conversationId: string, news: News): Promise<ShownPush | undefined> {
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
    for await (const page of conversationPages(this.core.conversations, device))
      for (const one of page) unread += countedWithThreads(one, this.core.context.now());
    return unread;
  }

  /** All that decides what the device should show, from one snapshot. */
  private async read({ accountId, sessionId }: Device, id: string, seqs: readonly number[]) {
    const isGroup = isGroupId(id);
    const { access, rows } = await this.core.accesses.find(accountId, id, [
      [tables.session.at(accountId, sessionId), pushTables.subscription.at(accountId, sessionId)],
      pushTables.alert.at(accountId, sessionId, id),
      [tables.block.range(accountId), quietTables.quiet.at(accountId), tables.keywords.at(accountId)],
      isGroup ? undefined : tables.entry.at(accountId, id),
      isGroup ? tables.groupEntry.at(accountId, id) : undefined,
      tables.group.at(id),
      tables.rewind.at(),
      seqs.map((seq) => [tables.message.at(id, seq), tables.hidden.at(accountId, id, seq)] as const),
    ]);
    const [
      [session, subscription],
      shown,
      [blocks, quiet, keywords],
      entry,
      groupEntry,
      group,
      rewind,
      messages,
    ] = rows;
    if (!session || !subscription || session.record.expireTime <= this.core.context.now()) return undefined;
    return {
      subscription: subscription.record,
      keywords: decodeKeywords(isGroup ? keywords : undefined),
      rewind: rewind?.record,
      shown: shown?.record,
      blocked: decodeBlocked(blocks),
      entry,
      groupEntry,
      title: group?.record.title ?? '',
      quiet: quiet?.record ?? neverQuiet,
      access,
      messages: messages.flatMap(([message, hidden]) =>
        message && !hidden ? [{ seq: message.parts[1], record: message.record }] : [],
      ),
    };
  }

  private async choose({ accountId }: Device, id: string, found: Snapshot): Promise<ShownPush> {
    const { subscription, shown, access, blocked, title, quiet } = found;
    const nothing = { subscription, shown, message: undefined, payload: { id, seq: 0 } };
    const settings = this.settings(found);
    if (!access || !settings) return nothing;
    const threads = await this.threadsOf(found);
    const heard = found.messages.filter(({ seq, record }) => {
      const called = access.kind === 'group' ? mentionedBy(record) : [];
      const isCalled = called.includes(0) || called.includes(access.self);
      const place = { thread: threads.get(record.thread), alsoToGroup: record.alsoToGroup };
      const hasKeyword = found.keywords.find(id, record) !== undefined;
      const isHeard = shouldNotify({ seq, isCalled, hasKeyword, ...place }, settings);
      const isSaid =
        record.event === ''
          ? isHeard
          : adds(id, record) && record.subjects.includes(access.self) && seq > settings.readSeq;
      const isOthers = record.text !== null && record.sender !== access.self;
      return isSaid && isOthers && isReadable(access.readable, seq);
    });
    const people = await this.core.accesses.membersIn(
      access,
      heard.map(({ record }) => record),
    );
    const now = this.core.context.now();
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
    const place = pushPlace(message, access.kind === 'group' ? title : undefined);
    const sender = await this.nameOf(message);
    const added = message.event && { added: true as const };
    const names = await mentionNames(message, async (person) => this.nameOf(person));
    const content = added ?? pushContent(message, subscription.withText, names);
    const history = found.rewind && { generation: found.rewind.generation };
    return {
      subscription,
      shown,
      message,
      payload: { id, seq: message.seq, ...history, ...place, ...pushThread(message), sender, ...content },
    };
  }

  /** The recipients of an urgent message get its own notification instead. */
  private async isAddressed({ conversationId, seq }: Message, { self }: Access): Promise<boolean> {
    const [rows] = await read(this.core.context.store, [tables.urgentRecipients.range(conversationId, seq)]);
    return rows.some(({ record }) => record.numbers.includes(self));
  }

  /** The threads in which the messages are answers, by their roots. */
  private async threadsOf({ access, groupEntry, entry, messages }: Snapshot) {
    const roots = [...new Set(messages.map(({ record }) => record.thread))].filter((root) => root > 0);
    const row = entry ?? groupEntry;
    if (!access || !row || roots.length === 0) return new Map<number, OwnThread>();
    const own = { id: access.id, access, entry: row.record, revision: row.revision };
    const found = await this.core.threadReaders.of(own).read(roots);
    return new Map(found.map((thread) => [thread.root, thread]));
  }

  /** Undefined if the conversation is not in the person's list. */
  private settings({ access, entry, groupEntry }: Snapshot) {
    const now = this.core.context.now();
    if (entry)
      return {
        readSeq: entry.record.readSeq,
        level: notificationLevel(notificationsOf(entry.record, now), now),
      };
    if (access?.kind !== 'group' || !groupEntry) return undefined;
    const { record } = groupEntry;
    const { memberCount } = access.head;
    const level = notificationLevel({ group: { memberCount }, ...notificationsOf(record, now) }, now);
    return { readSeq: readIn(record, access.member), level };
  }

  private async nameOf(message: Pick<Message, 'senderId' | 'sender'>): Promise<string> {
    const now = this.core.context.elapsed();
    const known = this.names.get(message.senderId);
    if (known && known.until > now) return known.text;
    const text = await senderName(this.core.profiles, message);
    this.names.set(message.senderId, { text, until: now + nameTime });
    return text;
  }
}
