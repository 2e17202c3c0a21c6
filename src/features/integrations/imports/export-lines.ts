import { z } from 'zod';
import { importTables } from './tables.js';
import { groupId, id } from '../../../export-format/line-fields.js';
import { sectionOfTable } from '../../../export-format/table-lines.js';

/** Who a person of another chat is here. */
export const importedPersonLines = sectionOfTable({
  table: importTables.person,
  position: 20,
  title: 'the people of other chats',
  noun: 'a person',
  schema: z.strictObject({
    type: z.literal('imported_person'),
    hash: id,
    /** The account may have been deleted. */
    account_id: id,
    mark: id.or(z.literal('')),
    complete: z.boolean(),
  }),
  toLine: ({ parts: [hash], record: { accountId, mark, complete } }) => ({
    hash,
    account_id: accountId,
    mark,
    complete,
  }),
  toRows: ({ hash, account_id: accountId, mark, complete }) => [
    importTables.person.at(hash).with({ accountId, mark, complete }),
  ],
});

/** Which existing group has the history of another chat's channel. */
export const mergedChannelLines = sectionOfTable({
  table: importTables.merge,
  position: 21,
  title: 'the merged channels of other chats',
  noun: 'a merged channel',
  schema: z.strictObject({
    type: z.literal('merged_channel'),
    hash: id,
    /** The group may have been deleted. */
    group_id: groupId,
  }),
  toLine: ({ parts: [hash], record }) => ({ hash, group_id: record.groupId }),
  toRows: (line) => [importTables.merge.at(line.hash).with({ groupId: line.group_id })],
});
