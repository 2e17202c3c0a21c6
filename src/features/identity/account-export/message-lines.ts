import type { Core } from '../../../chat/chat-host.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { isoTime } from '../../../chat/context/iso-time.js';
import type { Message } from '../../../chat/context/types.js';
import { accessIn } from '../../../chat/membership/access.js';
import {
  annotationQueries,
  decodeAnnotations,
  withAnnotation,
  type Annotations,
} from '../../../chat/message-log/annotations.js';
import type { MemberLookup } from '../../../chat/message-log/member-lookup.js';
import { readMessages, type StoredMessage } from '../../../chat/message-log/message-log.js';
import { shownText, toMessage } from '../../../chat/message-log/to-message.js';
import { emojiOfKey } from '../../../chat/message-log/votes.js';
import { read, readRow } from '../../../chat/store-access/read-rows.js';
import { accountFileFields } from '../../../chat/tables/attached-file.js';
import { isReadable, readableFrom } from '../../../chat/tables/readable-ranges.js';
import { tables } from '../../../chat/tables/tables.js';
import { addedFields, declaredTables, membership, numberOf, type FileSubject } from './file-subject.js';

/** Number of messages per read. */
const together = 200;

/** `next`: number of the message to continue from; 0 at the end of the conversation. */
type Stretch = { readonly lines: readonly string[]; readonly next: number };

type Reader = ChatContext['store'];

/**
 * Lines for the messages from number `from` on. Stops early after about `room` characters. The person gets the
 * conversations that it can read now (G11), and its own messages in groups that it has left. An administrator gets only
 * what the person wrote.
 */
export async function messageLines(
  { context: { store }, allTables, accesses }: Pick<Core, 'context' | 'allTables' | 'accesses'>,
  subject: FileSubject,
  { id, from }: { readonly id: string; readonly from: number },
  room: number,
): Promise<Stretch> {
  const { accountId, username, caller } = subject;
  const to = from + together;
  const declared = declaredTables(allTables, subject).filter(
    (one) => 'addsTo' in one && one.addsTo === 'message',
  );
  const annotationRanges = annotationQueries(id, accountId, from, to);
  const { messages, beside } = await readMessages(
    store,
    [{ id, from, to }],
    [
      membership(subject, id),
      tables.hidden.between([accountId, id, from], [accountId, id, to]),
      tables.kept.between([id, from], [id, to]),
      declared.map(({ table }) => table.between([accountId, id, from], [accountId, id, to])),
      annotationRanges,
    ],
  );
  const [found = []] = messages;
  const [about, marks, held, added, changes] = beside;
  const annotations = await decodeAnnotations(store, annotationRanges, changes);
  const access = caller && accessIn(accountId, id, about);
  const number = numberOf(subject, about);
  const hidden = new Set(marks.map(({ parts: [, , seq] }) => seq));
  /** Texts of deleted messages that a legal hold keeps. */
  const kept = new Map(caller ? [] : held.map(({ parts: [, seq], record }) => [seq, record.text]));
  const addedRows = added.flat().map((row) => ({ row, seq: row.parts[2] }));
  const isShown = ({ seq, record }: StoredMessage): boolean => {
    if (record.text === null) return false;
    if (!access) return record.sender === number && record.event === '';
    return isReadable(access.readable, seq) && !hidden.has(seq);
  };
  const shown = new Set(found.filter(isShown));
  const people: MemberLookup = access
    ? await accesses.membersIn(
        access,
        [...shown].map(({ record }) => record),
      )
    : () => ({ accountId, username, deleted: false });
  const lines: string[] = [];
  let size = 0;
  const addMessage = (line: object): void => {
    const text = JSON.stringify(line);
    lines.push(text);
    size += text.length;
  };
  for (const message of found) {
    const { seq, record } = message;
    if (size >= room) return { lines, next: seq };
    const isWritten = record.sender === number;
    if (shown.has(message)) {
      const isEdited = (annotations.bySeq.get(seq)?.versions ?? 0) > 0;
      addMessage({
        ...messageLine(id, caller && !access ? asWritten(message) : message, people, access && annotations),
        ...addedFields(
          declared,
          addedRows.filter((one) => one.seq === seq).map(({ row }) => row),
        ),
        ...(isWritten && isEdited && (await earlierTexts(store, id, seq))),
      });
    }
    if (record.text === null && isWritten && kept.has(seq)) {
      addMessage({
        type: 'message',
        conversation_id: id,
        seq,
        sender: username,
        create_time: isoTime(record.createTime),
        ...shownText(id, kept.get(seq) ?? ''),
        deleted: true,
        ...(await earlierTexts(store, id, seq)),
      });
    }
    // An administrator's file names other people's messages only by number.
    if (!access || shown.has(message)) lines.push(...reactionLines(id, seq, annotations));
    if (number >= 0 && (record.content?.type === 'urgent' || kept.has(seq)))
      lines.push(...(await acknowledgementLines(store, id, seq, number)));
  }
  const next = access ? (readableFrom(access.readable, to) ?? 0) : to;
  return { lines, next: found.length < together && next === to ? 0 : next };
}

async function earlierTexts(store: Reader, id: string, seq: number): Promise<object> {
  const [versions] = await read(store, [tables.version.range(id, seq)]);
  if (versions.length === 0) return {};
  return {
    earlier: versions.map(({ record }) => ({ ...shownText(id, record.text), time: isoTime(record.time) })),
  };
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
): object {
  const plain = toMessage(id, seq, record, people);
  const message: Message = annotations
    ? withAnnotation(plain, annotations.bySeq.get(seq), annotations.own)
    : plain;
  const { sender, event, replyTo, forwardedFrom, editTime, reactions, files } = message;
  const text = message.withoutText ? '' : message.text;
  const common = { conversation_id: id, seq, sender, create_time: isoTime(record.createTime) };
  if (event) {
    const members = event.members.map(({ username }) => username);
    return { type: 'event', ...common, event: event.kind, members, text: event.role ?? event.text };
  }
  return {
    type: 'message',
    ...common,
    text,
    ...(message.ciphertext !== undefined && { ciphertext: message.ciphertext }),
    ...(record.content?.type === 'urgent' && { urgent: record.content.mode }),
    ...(replyTo !== undefined && { reply_to: replyTo }),
    ...(record.thread > 0 && { thread: record.thread }),
    ...(record.alsoToGroup && { also_to_group: true }),
    ...(record.title !== '' && { title: record.title }),
    ...(forwardedFrom !== undefined && { forwarded_from: forwardedFrom }),
    ...(editTime !== undefined && { edit_time: isoTime(editTime) }),
    ...(files && { files: files.map(accountFileFields) }),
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

/** The person's own acknowledgement of a message, if any. */
async function acknowledgementLines(
  store: Reader,
  id: string,
  seq: number,
  number: number,
): Promise<readonly string[]> {
  const row = await readRow(store, tables.acknowledgement.at(id, seq, number));
  if (!row) return [];
  return [
    JSON.stringify({ type: 'acknowledgement', conversation_id: id, seq, time: isoTime(row.record.time) }),
  ];
}
