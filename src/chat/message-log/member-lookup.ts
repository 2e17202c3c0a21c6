import type { Member } from '../context/types.js';
import type { InfoRecord } from '../tables/tables.js';

/** Returns the person to whom stored messages refer by this number. */
export type MemberLookup = (number: number) => Member;

const unknown: Member = { accountId: '', username: '', deleted: false };

/** The members of a direct conversation. */
export function directMembers({ memberIds, memberNames, memberDeleted }: InfoRecord): MemberLookup {
  return (number) => ({
    accountId: memberIds[number] ?? '',
    username: memberNames[number] ?? '',
    deleted: memberDeleted[number] ?? false,
  });
}

export function membersIn(known: ReadonlyMap<number, Member>): MemberLookup {
  return (number) => known.get(number) ?? unknown;
}
