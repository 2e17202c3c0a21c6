import type { Core } from '../../../chat/chat-host.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { isGroupId } from '../../../chat/context/ids.js';
import { isoTime } from '../../../chat/context/iso-time.js';
import type { Time } from '../../../chat/context/types.js';
import { accessIn } from '../../../chat/membership/access.js';
import { notificationsOf } from '../../../chat/membership/conversation-entries.js';
import { readAllPositions } from '../../../chat/message-log/thread-positions.js';
import { read, readRows } from '../../../chat/store-access/read-rows.js';
import { tables, type EntryRecord } from '../../../chat/tables/tables.js';
import { isEncrypted } from '../../../model/content/encryption.js';
import { addedFields, declaredTables, membership, numberOf, type FileSubject } from './file-subject.js';

/** The lines that introduce a conversation. None for a direct conversation without messages. */
export async function conversationLines(
  { context, allTables }: Pick<Core, 'context' | 'allTables'>,
  subject: FileSubject,
  id: string,
): Promise<readonly object[]> {
  const { store, now } = context;
  const { accountId, caller } = subject;
  const isGroup = isGroupId(id);
  const declared = declaredTables(allTables, subject).filter(
    (one) => 'addsTo' in one && one.addsTo === 'conversation',
  );
  const [about, direct, entry, group, added] = await read(store, [
    membership(subject, id),
    isGroup ? undefined : tables.entry.at(accountId, id),
    isGroup ? tables.groupEntry.at(accountId, id) : undefined,
    isGroup ? tables.group.at(id) : undefined,
    declared.map(({ table }) => table.at(accountId, id)),
  ]);
  const fields = addedFields(declared, added);
  if (isGroup) {
    const access = accessIn(accountId, id, about);
    // A person who has left a group does not learn its current title.
    const named = access || !caller ? group?.record : undefined;
    const line = {
      type: 'group',
      id,
      member: access !== undefined,
      ...(isEncrypted(id) && { encrypted: true }),
      ...(named && { title: named.title, handle: named.handle }),
      ...(access?.kind === 'group' && { role: access.member.role, read_seq: entry?.record.readSeq ?? 0 }),
      ...(entry && choices(entry.record, now())),
      ...fields,
    };
    return [line, ...(await threadLines(store, accountId, id, numberOf(subject, about)))];
  }
  const [info] = about;
  if (!info || !direct) return [];
  const { memberIds, memberNames } = info.record;
  const other = memberIds.length === 1 ? 0 : memberIds.findIndex((member) => member !== accountId);
  const line = { type: 'conversation', id, with: memberNames[other] ?? '', read_seq: direct.record.readSeq };
  return [
    { ...line, ...choices(direct.record, now()), ...fields },
    ...(await threadLines(store, accountId, id, 0)),
  ];
}

/** What the person has chosen for a conversation. */
function choices(
  entry: Pick<EntryRecord, 'notifications' | 'notificationsUntil' | 'section'>,
  now: Time,
): object {
  const { level, until } = notificationsOf(entry, now).notifications ?? {};
  return {
    ...(level && { notifications: level }),
    ...(until !== undefined && { notifications_until: isoTime(until) }),
    ...(entry.section !== 'main' && { section: entry.section }),
  };
}

/** The line about the threads of a conversation; none if nothing is stored. `number`: the result of `numberOf`, or 0. */
async function threadLines(
  store: ChatContext['store'],
  accountId: string,
  id: string,
  number: number,
): Promise<readonly object[]> {
  const follows = number > 0 ? await readRows(store, tables.follow.range(id, number)) : [];
  const positions = await readAllPositions(store, accountId, id);
  if (follows.length + positions.length === 0) return [];
  const followed = follows.map(({ parts: [, , root] }) => root);
  return [{ type: 'threads', conversation_id: id, followed, read: positions }];
}
