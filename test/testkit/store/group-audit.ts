import { readMessages, type StoredMessage } from '../../../src/chat/message-log/message-log.js';
import type { GroupHeadRecord, GroupRecord, MemberRecord } from '../../../src/chat/tables/group-tables.js';
import { isImported } from '../../../src/chat/tables/imported-id.js';
import { partitions } from '../../../src/chat/tables/partitions.js';
import { tables } from '../../../src/chat/tables/tables.js';
import { blockOf, firstOf, senderAt, senderBlock } from '../../../src/chat/tables/sender-blocks.js';
import { decodeKey, keyAfter, type KeyPart } from '../../../src/storage/kv/key-codec.js';
import type { KeyRange, Store } from '../../../src/storage/kv/store.js';

type Row = { readonly parts: readonly KeyPart[]; readonly value: Uint8Array };

/** A group as its rows have it. */
export type StoredGroup = {
  readonly id: string;
  readonly head: GroupHeadRecord;
  readonly group: GroupRecord | undefined;
  readonly members: readonly MemberRecord[];
  readonly messages: readonly StoredMessage[];
  readonly rows: readonly Row[];
};

/** Everything in a range, however much it is. */
export async function allRows(store: Store, { start: first, end }: KeyRange): Promise<Row[]> {
  const rows: Row[] = [];
  for (let start = first; ;) {
    const [entries = []] = (await store.read([{ start, end }])).results;
    rows.push(...entries.map(({ key, value }) => ({ parts: decodeKey(key), value })));
    const last = entries.at(-1);
    if (!last) return rows;
    start = keyAfter(last.key);
  }
}

/** Every group of a store at rest, those that were deleted too. */
export async function storedGroups(store: Store): Promise<StoredGroup[]> {
  const byId = new Map<string, Row[]>();
  for (const row of await allRows(store, partitions.conversation.all())) {
    const id = String(row.parts[1]);
    if (id.startsWith('g') && id.length === 23) byId.set(id, [...(byId.get(id) ?? []), row]);
  }
  return Promise.all(
    [...byId].map(async ([id, rows]) => {
      const of = (kind: string) => rows.filter(({ parts }) => parts[2] === kind).map(({ value }) => value);
      const [head, group] = [of('hg')[0], of('g')[0]];
      if (!head) throw new Error(`the group ${id} has no head`);
      const { seq } = tables.groupHead.decode(head);
      const messages: StoredMessage[] = [];
      for (let from = 1; from <= seq; from += 1_000) {
        const page = await readMessages(store, [{ id, from, to: Math.min(from + 1_000, seq + 1) }]);
        messages.push(...(page.messages[0] ?? []));
      }
      return {
        id,
        head: tables.groupHead.decode(head),
        group: group && tables.group.decode(group),
        members: of('p').map((value) => tables.member.decode(value)),
        messages,
        rows,
      };
    }),
  );
}

/** Who was a member when, by what the log tells: the numbers that are in after each message, by its index. */
export function membership({ messages }: Pick<StoredGroup, 'messages'>): ReadonlySet<number>[] {
  let now = new Set<number>();
  return messages.map(({ record: { event, sender, subjects } }) => {
    now = new Set(now);
    if (event === 'created' || event === 'joined') now.add(sender);
    if (event === 'created' || event === 'added') for (const one of subjects) now.add(one);
    if (event === 'left') now.delete(sender);
    if (event === 'removed') for (const one of subjects) now.delete(one);
    return now;
  });
}

/** What is wrong with the groups of a store at rest; nothing when all is well. */
export async function auditGroups(store: Store): Promise<string[]> {
  const wrong: string[] = [];
  const profiles = new Map<string, string>();
  const entries = new Map<string, boolean>();
  for (const { parts, value } of await allRows(store, partitions.user.all())) {
    const [, accountId, kind, groupId] = parts.map(String);
    if (kind === 'p') profiles.set(String(accountId), tables.profile.decode(value).username);
    if (kind === 'g') entries.set(`${accountId} ${groupId}`, tables.groupEntry.decode(value).joined);
  }
  if ((await store.count(tables.task.range())) > 0) wrong.push('a task is unfinished');
  const handles = new Map<string, string>();
  for (const { parts, value } of await allRows(store, tables.handle.range())) {
    handles.set(String(parts[1]), tables.handle.decode(value).groupId);
  }
  for (const stored of await storedGroups(store)) {
    const complain = (what: string) => wrong.push(`${stored.id}: ${what}`);
    if (stored.head.closed) {
      if (stored.rows.length > 1) complain(`${stored.rows.length} rows are left of a deleted group`);
      continue;
    }
    auditMembers(stored, complain);
    auditLog(stored, complain);
    for (const { accountId, username, state } of stored.members) {
      const name = profiles.get(accountId);
      if (name === undefined) complain(`${username} is known as ${state}, but has no account`);
      const entry = entries.get(`${accountId} ${stored.id}`);
      if (entry === undefined) complain(`${username} has no entry`);
      if (state === 'in' && entry === false) complain(`${username} is in, but the entry says left`);
    }
    const handle = stored.group?.handle.toLowerCase() ?? '';
    if (handle !== '' && handles.get(handle) !== stored.id) complain(`the handle ${handle} is lost`);
  }
  return wrong;
}

function auditMembers({ head, group, members, rows }: StoredGroup, complain: (what: string) => void): void {
  if (!group) {
    complain('there are no settings');
    return;
  }
  const inside = members.filter(({ state }) => state === 'in');
  if (inside.length !== head.memberCount)
    complain(`${inside.length} members are in, ${head.memberCount} are counted`);
  if (group.owners.length === 0) complain('nobody owns it');
  const having = (role: string) =>
    inside.filter((member) => member.role === role).map(({ number }) => number);
  const same = (a: readonly number[], b: readonly number[]) => sorted(a).join() === sorted(b).join();
  if (!same(group.owners, having('owner')))
    complain(`owners ${group.owners.join()}, by rows ${having('owner').join()}`);
  if (!same(group.moderators, having('moderator'))) complain('the moderators are others than by their rows');
  const people = new Map<number, string>();
  for (const { parts, value } of rows) {
    if (parts[2] !== 'n') continue;
    const { accountId, username } = tables.person.decode(value);
    if (username !== '') people.set(Number(parts[3]), accountId);
    if (Number(parts[3]) > head.lastNumber) complain('a number was given that does not count');
  }
  for (const { number, accountId, username } of members) {
    if (people.get(number) !== accountId) complain(`the number ${number} of ${username} names somebody else`);
    people.delete(number);
  }
  if (people.size > 0) complain(`the numbers ${[...people.keys()].join()} name people without rows`);
}

function auditLog(stored: StoredGroup, complain: (what: string) => void): void {
  const { head, members, messages, rows } = stored;
  messages.forEach(({ seq }, i) => {
    if (seq !== i + 1) complain(`message ${i + 1} is missing`);
  });
  if (messages.length !== head.seq)
    complain(`there are ${messages.length} messages, the head says ${head.seq}`);
  const inside = membership(stored);
  // An import adds authors and members without a notice.
  const showsMembers = !messages.some(({ record }) => isImported(record));
  messages.forEach(({ seq, record }, i) => {
    const by = record.event === 'joined' || record.event === 'created' ? inside[i] : inside[i - 1];
    const isByAdmin = (record.event === 'settings' || record.event === 'role') && record.sender === 0;
    if (showsMembers && !isByAdmin && !by?.has(record.sender))
      complain(`message ${seq} (${record.event || record.text}) is by no member`);
    if (i > 0 && record.createTime < (messages[i - 1]?.record.createTime ?? 0)) complain('time goes back');
  });
  const last = sorted([...(inside.at(-1) ?? [])]).join();
  const now = sorted(members.filter(({ state }) => state === 'in').map(({ number }) => number)).join();
  if (showsMembers && last !== now) complain(`by the log ${last} are in, by the rows ${now}`);
  const blocks = new Map(
    rows
      .filter(({ parts }) => parts[2] === 's')
      .map(({ parts, value }) => [Number(parts[3]), tables.senders.decode(value).senders]),
  );
  blocks.set(Math.floor(head.seq / senderBlock), head.senders);
  for (const { seq, record } of messages) {
    const senders = blocks.get(blockOf(seq));
    const counted = senders && senderAt(senders, seq - firstOf(blockOf(seq)));
    const expected = record.event === '' && record.text !== null && !isImported(record) ? record.sender : 0;
    if (counted !== expected) complain(`message ${seq} counts as of ${counted}, not of ${expected}`);
  }
  const sent = messages.flatMap(({ record: { sender, clientMessageId } }) =>
    clientMessageId === '' ? [] : [`${sender} ${clientMessageId}`],
  );
  if (new Set(sent).size !== sent.length) complain('a message is there twice');
}

function sorted(numbers: readonly number[]): number[] {
  return [...numbers].sort((a, b) => a - b);
}
