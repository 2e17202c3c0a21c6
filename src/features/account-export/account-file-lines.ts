import type { EphemeralReply } from '../../model/content/interactions.js';
import { decodeKey } from '../../storage/kv/key-codec.js';
import type { Entry, ReadRequest } from '../../storage/kv/store.js';
import { blockedPerson } from '../../chat/blocking/block-store.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import { isGroupId } from '../../chat/context/ids.js';
import type { FileInfo, Message, Time } from '../../chat/context/types.js';
import { drillsOf } from '../drills/drill-rows.js';
import { readFolders } from '../folders/stored-folders.js';
import { readKeywords } from '../../chat/keywords/keyword-store.js';
import type { Access, Accesses } from '../../chat/membership/access.js';
import { notificationsOf } from '../../chat/membership/conversation-entries.js';
import { decodeAnnotations, annotationRequests, withAnnotation } from '../../chat/message-log/annotations.js';
import type { Annotations } from '../../chat/message-log/annotations.js';
import type { MemberLookup } from '../../chat/message-log/member-lookup.js';
import { readMessages } from '../../chat/message-log/message-log.js';
import type { StoredMessage } from '../../chat/message-log/message-log.js';
import { toMessage } from '../../chat/message-log/to-message.js';
import { emojiOfKey } from '../../chat/message-log/votes.js';
import { decodeHours } from '../notifications/quiet-hours/quiet-changes.js';
import { namesOf } from '../notifications/quiet-hours/quiet-store.js';
import { teamsOf } from '../../chat/people/team-lookup.js';
import { foldUsername } from '../../chat/people/username.js';
import { toFile } from '../../chat/tables/attached-file.js';
import { hasApp } from '../../chat/tables/factor-tables.js';
import type { FactorsRecord } from '../../chat/tables/factor-tables.js';
import type { QuietRecord } from '../notifications/quiet-hours/quiet-tables.js';
import { isReadable, readableFrom } from '../../chat/tables/readable-ranges.js';
import type { EntryRecord } from '../../chat/tables/tables.js';
import { tables } from '../../chat/tables/tables.js';
import { findGrant } from '../single-sign-on/break-glass/break-glass-grants.js';
import { Staff } from '../../chat/service/staff.js';
import { readRecord } from '../../chat/store-access/optimistic.js';
import { readAll, readRange } from '../../chat/store-access/read-all.js';
import { hiddenRange } from '../../chat/tables/key-ranges.js';
import { draftTables } from '../drafts/tables.js';
import { emojiTables } from '../emoji/tables.js';
import { mailTables } from '../notifications/email/mail-tables.js';
import { quietTables } from '../notifications/quiet-hours/quiet-tables.js';
import { reminderTables } from '../reminders/tables.js';
import { savedTables } from '../saved-messages/tables.js';
import { scheduledTables } from '../scheduled-messages/tables.js';
import { stickerTables } from '../stickers/tables.js';
import { signInTables } from '../single-sign-on/tables.js';
import { acknowledgementLines } from './acknowledgement-lines.js';
import { threadLines } from './thread-lines.js';

/** Whose account the file describes, and for whom it is made: that person or an administrator. */
export type FileSubject = {
  readonly accountId: string;
  /** As typed when the account was made. */
  readonly username: string;
  readonly isOwn: boolean;
  /** The ephemeral replies that the person can see now. */
  readonly replies?: readonly EphemeralReply[];
};

/** `next`: number of the message to continue from; 0 at the end of the conversation. */
type Stretch = { readonly lines: readonly string[]; readonly next: number };

/** What the person has set up for logging in, without what proves anything. */
function factorLines(record: FactorsRecord): readonly object[] {
  const { secretTime, passkeys, recoveryCodes } = record;
  return [
    ...(hasApp(record) ? [{ type: 'authenticator_app', create_time: iso(secretTime) }] : []),
    ...passkeys.map(({ name, domain, createTime, useTime }) => {
      return { type: 'passkey', name, domain, create_time: iso(createTime), use_time: iso(useTime) };
    }),
    ...(recoveryCodes.length > 0 ? [{ type: 'recovery_codes', left: recoveryCodes.length }] : []),
  ];
}

/** Number of messages per read. */
const together = 200;

/**
 * Produces the lines of the file with everything that the service stores about one account
 * (docs/api/account-file.md). The person gets the conversations that it can read now (G11), and its own messages
 * in groups that it has left. An administrator gets only what the person wrote.
 */
export class FileLines {
  constructor(
    private readonly context: Pick<ChatContext, 'store' | 'now'>,
    private readonly accesses: Accesses,
  ) {}

  async about({ accountId, username: name, isOwn, replies = [] }: FileSubject): Promise<string[]> {
    const { store, now } = this.context;
    const { results } = await store.read([
      { key: tables.account.key(foldUsername(name)) },
      { key: tables.staff.key() },
      tables.session.range(accountId),
      tables.block.range(accountId),
      { key: mailTables.box.key(accountId) },
      { key: quietTables.quiet.key(accountId) },
      { key: tables.factors.key(accountId) },
      signInTables.link.range(accountId),
      scheduledTables.message.range(accountId),
    ]);
    const [accounts, staff, sessions = [], blocks = [], boxes, quiets, factors, links = [], scheduled = []] =
      results;
    const lines: object[] = [
      {
        ...{ type: 'header', format: 'holdfast-account', version: 1, time: iso(now()) },
        for: isOwn ? 'account' : 'administrator',
      },
    ];
    const account = accounts?.[0] && tables.account.decode(accounts[0].value);
    if (account?.id === accountId) {
      const { username, displayName, status, createTime, state, role, silenced } = account;
      lines.push({
        ...{ type: 'account', id: accountId, username, display_name: displayName, status },
        ...{ create_time: iso(createTime), state, role: Staff.from(staff?.[0]).roleOf(accountId) ?? role },
        ...{ silenced, hides_presence: account.hidesPresence, hides_typing: account.hidesTyping },
        hides_reading: account.hidesReading,
      });
    }
    for (const { value } of sessions) {
      const { deviceName, createTime, expireTime, ...session } = tables.session.decode(value);
      const { client, browser, system, address } = session;
      const times = { create_time: iso(createTime), expire_time: iso(expireTime) };
      const device = { device_name: deviceName, client, browser, system, address };
      lines.push({ type: 'session', ...device, ...times });
    }
    const box = boxes?.[0] && mailTables.box.decode(boxes[0].value);
    if (box && box.address !== '') lines.push({ type: 'mail', address: box.address });
    if (quiets?.[0]) lines.push(await this.quietHours(quietTables.quiet.decode(quiets[0].value)));
    const { words } = await readKeywords(store, accountId);
    if (words.length > 0) lines.push({ type: 'keywords', words });
    for (const { drill, result } of await drillsOf(store, accountId))
      lines.push({
        type: 'drill',
        create_time: iso(drill.createTime),
        reach: result.reach,
        ...(result.answerTime !== null && { answer_time: iso(result.answerTime) }),
      });
    if (await findGrant(store, accountId)) lines.push({ type: 'break_glass' });
    if (factors?.[0]) lines.push(...factorLines(tables.factors.decode(factors[0].value)));
    for (const { value } of links) {
      const { provider, issuer, label, createTime } = signInTables.link.decode(value);
      lines.push({ type: 'sign_in', provider, issuer, label, create_time: iso(createTime) });
    }
    // Like drafts, they are only for the person itself.
    for (const { value } of isOwn ? scheduled : []) {
      const { conversationId, text, sendTime } = scheduledTables.message.decode(value);
      lines.push({ type: 'scheduled', conversation_id: conversationId, text, send_time: iso(sendTime) });
    }
    for (const { value } of await readRange(store, stickerTables.sticker.range(accountId)))
      lines.push({ type: 'sticker', files: [fileFields(toFile(stickerTables.sticker.decode(value).file))] });
    for (const { value } of isOwn ? await readRange(store, reminderTables.reminder.range(accountId)) : []) {
      const { conversationId, seq, remindTime } = reminderTables.reminder.decode(value);
      lines.push({ type: 'reminder', conversation_id: conversationId, seq, remind_time: iso(remindTime) });
    }
    for (const { conversationId, bot, text, createTime } of replies) {
      lines.push({
        type: 'ephemeral',
        conversation_id: conversationId,
        bot,
        text,
        create_time: iso(createTime),
      });
    }
    for (const { value } of await readRange(store, emojiTables.emoji.range())) {
      const { name, creatorId } = emojiTables.emoji.decode(value);
      if (creatorId === accountId) lines.push({ type: 'emoji', name });
    }
    for (const { name, conversationIds } of (await readFolders(store, accountId)).folders)
      lines.push({ type: 'folder', name, conversation_ids: conversationIds });
    const knowsTeams = !isOwn || account?.role !== 'guest';
    for (const name of knowsTeams ? await teamsOf(store, accountId) : []) lines.push({ type: 'team', name });
    const layout = (await readRecord(store, tables.preferences.key(accountId), tables.preferences))?.record
      .layout;
    if (layout) lines.push({ type: 'preferences', layout });
    const people = await blockedPeople(store, blocks);
    for (const { username, createTime } of people)
      lines.push({ type: 'block', username, time: iso(createTime) });
    return lines.map((line) => JSON.stringify(line));
  }

  private async quietHours(record: QuietRecord): Promise<object> {
    const { timeZone, askedUntil, people, words, mentions, conversationIds, conversationHours } = record;
    const names = await namesOf(this.context.store, people);
    return {
      ...{ type: 'quiet_hours', time_zone: timeZone, hours: decodeHours(record.hours) },
      ...(askedUntil > this.context.now() && { until: iso(askedUntil) }),
      ...{ people: names.map(({ username }) => username), words, mentions },
      ...(record.urgent && { urgent: true }),
      conversations: conversationIds.map((id, i) => ({ id, hours: decodeHours(conversationHours[i] ?? []) })),
    };
  }

  /** The line that introduces a conversation. Empty if the conversation has no messages yet. */
  async conversation(subject: FileSubject, id: string): Promise<string[]> {
    const { accountId, isOwn } = subject;
    const isGroup = isGroupId(id);
    const { results } = await this.context.store.read([
      ...membership(subject, id),
      { key: isGroup ? tables.groupEntry.key(accountId, id) : tables.entry.key(accountId, id) },
      { key: draftTables.draft.key(accountId, id) },
      ...(isGroup ? [{ key: tables.group.key(id) }] : []),
    ]);
    const [about, , entries, drafts, groups] = results;
    const entry = entries?.[0];
    const access = this.accesses.decode(accountId, id, results);
    // Only the person itself gets its drafts.
    const draft = isOwn && drafts?.[0] ? { draft: draftTables.draft.decode(drafts[0].value).text } : {};
    if (isGroup) {
      const record = entry && tables.groupEntry.decode(entry.value);
      const group = groups?.[0] && tables.group.decode(groups[0].value);
      // A person who has left a group does not learn its current title.
      const named = (access !== undefined || !isOwn) && group;
      const line = {
        ...{ type: 'group', id, member: access !== undefined },
        ...(named && { title: group.title, handle: group.handle }),
        ...(access?.kind === 'group' && { role: access.member.role, read_seq: record?.readSeq ?? 0 }),
        ...(record && this.choices(record)),
        ...draft,
      };
      const threads = await threadLines(this.context.store, accountId, id, numberOf(subject, id, about?.[0]));
      return [line, ...threads].map((one) => JSON.stringify(one));
    }
    if (!about?.[0] || !entry) return [];
    const { memberIds, memberNames } = tables.info.decode(about[0].value);
    const other = memberIds.length === 1 ? 0 : memberIds.findIndex((member) => member !== accountId);
    const record = tables.entry.decode(entry.value);
    const line = { type: 'conversation', id, with: memberNames[other] ?? '', read_seq: record.readSeq };
    return [JSON.stringify({ ...line, ...this.choices(record), ...draft })];
  }

  /** Lines for the messages from number `from` on. Stops early after about `room` characters. */
  async messages(subject: FileSubject, id: string, from: number, room: number): Promise<Stretch> {
    const { store } = this.context;
    const { accountId, isOwn } = subject;
    const to = from + together;
    const about = membership(subject, id);
    const annotationRanges = annotationRequests(id, accountId, from, to);
    const { messages, beside } = await readMessages(
      store,
      [{ id, from, to }],
      [
        ...about,
        hiddenRange(accountId, id, from, to),
        savedRange(accountId, id, from, to),
        keptRange(id, from, to),
        ...annotationRanges,
      ],
    );
    const found = messages[0] ?? [];
    const access = isOwn ? this.accesses.decode(accountId, id, beside) : undefined;
    const [marks = [], keeps = [], held = [], ...changes] = beside.slice(about.length);
    const annotations = await decodeAnnotations(store, annotationRanges, changes);
    const number = numberOf(subject, id, beside[0]?.[0]);
    const hidden = new Set(marks.map(({ key }) => decodeKey(key)[4]));
    const kept = new Map(isOwn ? [] : held.map(({ key, value }) => [decodeKey(key)[3], value]));
    const saved = new Set(isOwn ? keeps.map(({ key }) => decodeKey(key)[4]) : []);
    const isShown = ({ seq, record }: StoredMessage) => {
      if (record.text === null) return false;
      if (!access) return record.sender === number && record.event === '';
      return isReadable(access.readable, seq) && !hidden.has(seq);
    };
    const shown = new Set(found.filter(isShown));
    const people = await this.membersIn(subject, access, [...shown]);
    const lines: string[] = [];
    let size = 0;
    for (const message of found) {
      const { seq, record } = message;
      if (size >= room) return { lines, next: seq };
      if (shown.has(message)) {
        const earlier = record.sender === number ? await this.earlier(id, seq, annotations) : {};
        const line = JSON.stringify({
          ...messageLine(id, isOwn && !access ? asWritten(message) : message, people, access && annotations),
          ...(saved.has(seq) && { saved: true }),
          ...earlier,
        });
        lines.push(line);
        size += line.length;
      }
      const last = record.text === null && record.sender === number ? kept.get(seq) : undefined;
      if (last) {
        const text = await this.heldLine(subject, id, message, last);
        lines.push(text);
        size += text.length;
      }
      // An administrator's file names other people's messages only by number.
      if (!access || shown.has(message)) lines.push(...reactionLines(id, seq, annotations));
      if (record.content?.type === 'urgent' || kept.has(seq))
        lines.push(...(await acknowledgementLines(store, id, seq, number)));
    }
    const next = access ? (readableFrom(access.readable, to) ?? 0) : to;
    return { lines, next: found.length < together && next === to ? 0 : next };
  }

  /** The line for a deleted message whose texts a legal hold keeps. */
  private async heldLine(
    { username }: FileSubject,
    id: string,
    { seq, record }: StoredMessage,
    last: Uint8Array,
  ): Promise<string> {
    const { text } = tables.version.decode(last);
    return JSON.stringify({
      ...{ type: 'message', conversation_id: id, seq, sender: username, create_time: iso(record.createTime) },
      ...{ text, deleted: true, ...(await this.versions(id, seq)) },
    });
  }

  /** The earlier texts of an edited message. */
  private async earlier(id: string, seq: number, { bySeq }: Annotations) {
    return (bySeq.get(seq)?.versions ?? 0) === 0 ? {} : this.versions(id, seq);
  }

  private async versions(id: string, seq: number) {
    const [versions = []] = (await this.context.store.read([tables.version.range(id, seq)])).results;
    if (versions.length === 0) return {};
    return {
      earlier: versions.map(({ value }) => {
        const { text, time } = tables.version.decode(value);
        return { text, time: iso(time) };
      }),
    };
  }

  private async membersIn(
    { accountId, username }: FileSubject,
    access: Access | undefined,
    messages: readonly StoredMessage[],
  ): Promise<MemberLookup> {
    if (!access) return () => ({ accountId, username, deleted: false });
    return this.accesses.membersIn(
      access,
      messages.map(({ record }) => record),
    );
  }

  /** What the person has chosen for a conversation. */
  private choices(entry: Pick<EntryRecord, 'notifications' | 'notificationsUntil' | 'section'>) {
    const { level, until } = notificationsOf(entry, this.context.now()).notifications ?? {};
    return {
      ...(level && { notifications: level }),
      ...(until !== undefined && { notifications_until: iso(until) }),
      ...(entry.section !== 'main' && { section: entry.section }),
    };
  }
}

/** The person's saved messages with from <= seq < to. */
function savedRange(accountId: string, id: string, from: number, to: number): ReadRequest {
  return { start: savedTables.saved.key(accountId, id, from), end: savedTables.saved.key(accountId, id, to) };
}

/** Texts of deleted messages with from <= seq < to that a legal hold keeps. */
function keptRange(id: string, from: number, to: number): ReadRequest {
  return { start: tables.kept.key(id, from), end: tables.kept.key(id, to) };
}

/** The requests for `Accesses.decode`, also for a person who has left the group. */
function membership({ username }: FileSubject, id: string): ReadRequest[] {
  return isGroupId(id)
    ? [{ key: tables.member.key(id, foldUsername(username)) }, { key: tables.groupHead.key(id) }]
    : [{ key: tables.info.key(id) }, { key: tables.head.key(id) }];
}

/** The number by which messages refer to the person; -1 if it was never in the conversation. */
function numberOf({ accountId }: FileSubject, id: string, about: Entry | undefined): number {
  if (!about) return -1;
  if (!isGroupId(id)) return tables.info.decode(about.value).memberIds.indexOf(accountId);
  const member = tables.member.decode(about.value);
  return member.accountId === accountId ? member.number : -1;
}

/** For a former member. A moderator may have given the title of a changed message after the membership (G11). */
function asWritten(message: StoredMessage): StoredMessage {
  const { record } = message;
  return record.appended === null ? message : { ...message, record: { ...record, title: '' } };
}

function messageLine(
  id: string,
  { seq, record }: StoredMessage,
  people: MemberLookup,
  annotations: Annotations | undefined,
) {
  const plain = toMessage(id, seq, record, people);
  const message: Message = annotations
    ? withAnnotation(plain, annotations.bySeq.get(seq), annotations.own)
    : plain;
  const { sender, event, replyTo, forwardedFrom, editTime, reactions, files } = message;
  const text = message.withoutText ? '' : message.text;
  const common = { conversation_id: id, seq, sender, create_time: iso(record.createTime) };
  if (event) {
    const members = event.members.map(({ username }) => username);
    return { type: 'event', ...common, event: event.kind, members, text: event.role ?? event.text };
  }
  return {
    ...{ type: 'message', ...common, text },
    ...(record.content?.type === 'urgent' && { urgent: record.content.mode }),
    ...(replyTo !== undefined && { reply_to: replyTo }),
    ...(record.thread > 0 && { thread: record.thread }),
    ...(record.alsoToGroup && { also_to_group: true }),
    ...(record.title !== '' && { title: record.title }),
    ...(forwardedFrom !== undefined && { forwarded_from: forwardedFrom }),
    ...(editTime !== undefined && { edit_time: iso(editTime) }),
    ...(files && {
      files: files.map(fileFields),
    }),
    ...(reactions && { reactions: reactions.map(({ emoji, count }) => ({ emoji, count })) }),
  };
}

/** The person's own reactions to a message. */
function reactionLines(id: string, seq: number, { own, bySeq }: Annotations): string[] {
  return [...own]
    .filter((name) => name.startsWith(`${seq} `))
    .flatMap((name) => {
      const emoji = emojiOfKey(name.slice(`${seq} `.length), bySeq.get(seq)?.optionIds);
      if (emoji === undefined) return [];
      return JSON.stringify({ type: 'reaction', conversation_id: id, seq, emoji });
    });
}

async function blockedPeople(store: ChatContext['store'], blocks: readonly Entry[]) {
  const profiles = await readAll(
    store,
    blocks.map(({ key }) => ({ key: tables.profile.key(String(decodeKey(key)[3])) })),
  );
  return blocks.flatMap((entry, i) => blockedPerson(entry, profiles[i]?.[0]) ?? []);
}

function iso(time: Time): string {
  return new Date(time).toISOString();
}

function fileFields({ id, name, type, size, kind }: FileInfo): object {
  return { id, name, type, size, kind };
}
