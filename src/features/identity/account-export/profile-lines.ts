import { limits } from '../../../storage/kv/limits.js';
import { blockedPerson } from '../../../chat/blocking/block-store.js';
import type { Core } from '../../../chat/chat-host.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { isoTime } from '../../../chat/context/iso-time.js';
import { foldUsername } from '../../../chat/people/username.js';
import { Staff } from '../../../chat/service/staff.js';
import { read, readRows } from '../../../chat/store-access/read-rows.js';
import type { AccountRecord } from '../../../chat/tables/account-tables.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import { declaredTables, type FileSubject } from './file-subject.js';

/** Among the positions of `AccountExport`. */
const blocksPosition = 170;

/** The lines before the conversations: the header, the account, and those of tables and hooks in the order of their positions. */
export async function profileLines(
  { context, allTables, hooks }: Pick<Core, 'context' | 'allTables' | 'hooks'>,
  subject: FileSubject,
): Promise<readonly object[]> {
  const { store, now } = context;
  const { accountId, caller } = subject;
  const declared = declaredTables(allTables, subject).filter((one) => 'lines' in one);
  const [account, staff, blocks, firstPages] = await read(store, [
    tables.account.at(foldUsername(subject.username)),
    tables.staff.at(),
    tables.block.range(accountId),
    declared.map(({ table }) => table.startingWith(accountId)),
  ]);
  const parts = [{ position: blocksPosition, lines: await blockLines(store, blocks) }];
  for (const [i, one] of declared.entries()) {
    const first = firstPages[i] ?? [];
    const rest = one.table.startingWith(accountId).after(first.at(-1));
    const rows = first.length < limits.readEntries ? first : [...first, ...(await readRows(store, rest))];
    parts.push({ position: one.position, lines: rows.flatMap((row) => one.lines(row)) });
  }
  const owner = { accountId, caller, isGuest: account?.record.role === 'guest' };
  for (const hook of hooks.all('accountFile'))
    parts.push({ position: hook.position, lines: await hook.lines(owner) });
  return [
    {
      type: 'header',
      format: 'holdfast-account',
      version: 1,
      time: isoTime(now()),
      for: caller ? 'account' : 'administrator',
    },
    ...(account?.record.id === accountId ? [accountLine(account.record, Staff.from(staff))] : []),
    ...parts.sort((one, other) => one.position - other.position).flatMap(({ lines }) => lines),
  ];
}

function accountLine(account: AccountRecord, staff: Staff): object {
  return {
    type: 'account',
    id: account.id,
    username: account.username,
    display_name: account.displayName,
    status: account.status,
    status_expire_time: account.statusExpireTime === 0 ? null : isoTime(account.statusExpireTime),
    title: account.title,
    time_zone: account.timeZone,
    create_time: isoTime(account.createTime),
    state: account.state,
    role: staff.roleOf(account.id) ?? account.role,
    silenced: account.silenced,
    hides_presence: account.hidesPresence,
    hides_typing: account.hidesTyping,
    hides_reading: account.hidesReading,
  };
}

async function blockLines(
  store: ChatContext['store'],
  blocks: readonly RowOf<typeof tables.block>[],
): Promise<readonly object[]> {
  const profiles = await read(
    store,
    blocks.map(({ parts: [, id] }) => tables.profile.at(id)),
  );
  return blocks
    .flatMap((block, i) => blockedPerson(block, profiles[i]) ?? [])
    .map(({ username, createTime }) => ({ type: 'block', username, time: isoTime(createTime) }));
}
