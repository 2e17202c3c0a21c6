import { isoTime } from '../../../chat/context/iso-time.js';
import { tables } from '../../../chat/tables/tables.js';
import { read } from '../../../chat/store-access/read-rows.js';
import type { AccountRecord } from '../../../chat/tables/account-tables.js';
import { corrupt, type MomentReader } from '../../store-io/moment-reader.js';
import type { Line, LineOf } from '../../../export-format/export-line.js';
import { AccountParts } from './account-parts.js';
import { directLines, groupEntryLines } from './entry-lines.js';

/** Number of accounts whose rows are read together. */
const together = 45;

/** Exports all accounts with their user partitions, in the order of their folded names. */
export async function* exportAccounts(reader: MomentReader): AsyncGenerator<Line> {
  const limit = reader.pageSize;
  const parts = await AccountParts.open(reader);
  for await (const { entries } of reader.pages(tables.account.range(), Math.min(together, limit))) {
    const accounts = entries.map(({ value }) => tables.account.decode(value));
    const queriesOf = (account: AccountRecord) =>
      [
        tables.task.at(account.id),
        tables.profile.at(account.id),
        tables.entry.range(account.id).first(limit),
        tables.hidden.range(account.id).first(limit),
        tables.groupEntry.range(account.id).first(limit),
        parts.ranges(account),
      ] as const;
    const found = await read(reader, accounts.map(queriesOf));
    for (const [i, account] of accounts.entries()) {
      const { id, username, state } = account;
      const [task, profile, direct, hidden, groups, ofParts = []] = found[i] ?? [];
      const deleting = task?.record.kind === 'delete' || state === 'deleting';
      if (!profile && !deleting && state !== 'reserved')
        throw corrupt(`the account ${username} has no profile`);
      const { fields, lines } = await parts.convert(account, ofParts);
      yield { ...describeAccount(account, deleting), ...(!deleting && fields) };
      yield* directLines(reader, id, direct, hidden);
      yield* groupEntryLines(reader, id, groups);
      yield* lines;
    }
  }
}

function describeAccount(account: AccountRecord, deleting: boolean): LineOf<'account'> {
  const { id, username, createTime, passwordHash, state, displayName, status, silenced, role, picture } =
    account;
  const line = {
    type: 'account' as const,
    id,
    username,
    create_time: isoTime(createTime),
    password_hash: deleting ? '' : passwordHash,
    deleting,
  };
  if (deleting) return line;
  const { title, timeZone, hidesTimeZone, statusExpireTime } = account;
  const hides = [
    ...(account.hidesPresence ? (['presence'] as const) : []),
    ...(account.hidesTyping ? (['typing'] as const) : []),
    ...(account.hidesReading ? (['reading'] as const) : []),
  ];
  return {
    ...line,
    ...(displayName !== '' && { display_name: displayName }),
    ...(picture !== '' && { picture }),
    ...(status !== '' && { status }),
    ...(hides.length > 0 && { hides }),
    ...((state === 'disabled' || state === 'reserved') && { state }),
    ...(silenced && { silenced }),
    ...(role === 'guest' && { guest: true as const }),
    ...(title !== '' && { title }),
    ...((timeZone !== '' || hidesTimeZone) && { time_zone: timeZone }),
    ...(statusExpireTime !== 0 && { status_expire_time: isoTime(statusExpireTime) }),
  };
}
