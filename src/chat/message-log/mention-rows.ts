// A message has a row for each mentioned member, and row 0 for everybody. The rows of a large team would not fit into a
// commit, so such a message has only row 0, which lists the members. Every member reads that row anyway.
import { maxMentionRows } from '../../model/teams.js';
import type { MentionRecord } from '../tables/group-tables.js';
import type { MessageRecord } from '../tables/message-record.js';
import { tables } from '../tables/tables.js';

type Mentioning = Pick<MessageRecord, 'sender' | 'mentions' | 'teams'>;

/** The rows of a new message, by the number in their keys. */
export function mentionRows({ sender, mentions, teams }: Mentioning): ReadonlyMap<number, MentionRecord> {
  if (teams && mentions.length > maxMentionRows)
    return new Map([[0, { sender, members: mentions, added: [] }]]);
  return new Map(mentions.map((number) => [number, { sender }]));
}

/** The rows that an edit changes; undefined: deleted. */
export function editedMentionRows(
  before: Mentioning,
  after: Mentioning,
): ReadonlyMap<number, MentionRecord | undefined> {
  const [oldRows, newRows] = [mentionRows(before), mentionRows(after)];
  const changes = new Map<number, MentionRecord | undefined>();
  for (const number of oldRows.keys()) if (!newRows.has(number)) changes.set(number, undefined);
  for (const [number, row] of newRows) {
    const old = oldRows.get(number);
    if (old && old.members?.join() === row.members?.join()) continue;
    const members = row.members ?? [number];
    const added = members.filter((one) => !before.mentions.includes(one));
    // A plain row would notify a member again who has only moved out of row 0.
    changes.set(number, row.members || added.length === 0 ? { ...row, members, added } : row);
  }
  return changes;
}

/** Whether a row under the member's number, or under 0, mentions the member. */
export function mentionsMember({ members }: MentionRecord, self: number): boolean {
  return !members || members.includes(self) || members.includes(0);
}

/** Whom an edit notifies by writing this row. */
export function newlyMentioned(number: number, value: Uint8Array): readonly number[] {
  return tables.mention.decode(value).added ?? [number];
}
