import { keyIn } from './partitions.js';
import { defineRecord, kinds, type RecordOf } from './record.js';
import { defineTable } from './table.js';

const { text, number, listOf } = kinds;

/** `source`: hash of the directory or provider that has added the person; '': an administrator. */
export type StoredTeamMember = readonly [accountId: string, username: string, source: string];

/** The members are a bounded list, because one commit could not replace a row for each. */
export type TeamRecord = RecordOf<typeof teamRecord>;
const teamRecord = defineRecord('team', { name: text, members: listOf(isMember) });

/** A `TeamMention` in a message's record, with the numbers of the group's members. */
export type StoredTeamMention = readonly [name: string, numbers: readonly number[], skippedCount: number];

export function isStoredTeamMention(value: unknown): value is StoredTeamMention {
  return (
    Array.isArray(value) &&
    value.length === 3 &&
    text(value[0]) &&
    listOf(number)(value[1]) &&
    number(value[2])
  );
}

function isMember(value: unknown): value is StoredTeamMember {
  return listOf(text)(value) && value.length === 3;
}

export const teamTables = {
  team: defineTable({ key: keyIn.service<[name: string]>('tm'), record: teamRecord }),
};
