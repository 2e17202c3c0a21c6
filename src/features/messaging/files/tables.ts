import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds, optionalSince } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

const { number, flag } = kinds;

const sumRecord = defineRecord('space of files', { files: number, bytes: number });

/** `leaving`: the file is about to be deleted, so `FileQuota.settle` must keep this row. */
const ownFileRecord = defineRecord('own file', { size: number, leaving: optionalSince(2, flag) });

/** The files themselves are in the core's tables, because messages refer to them and nodes copy their chunks. */
export const quotaTables = {
  /** The space of a file that the user has uploaded. A packed file counts only in the sum. */
  file: defineTable({
    key: keyIn.user<[fileId: string]>('f'),
    record: ownFileRecord,
    backup: 'lasting',
    export: 'derived',
  }),
  sum: defineTable({
    key: keyIn.user('fn'),
    record: sumRecord,
    export: 'derived',
  }),
};
