import { keyIn } from '../../chat/tables/partitions.js';
import { defineRecord, kinds } from '../../chat/tables/record.js';
import { defineTable } from '../../chat/tables/table.js';

type SumRecord = { readonly files: number; readonly bytes: number };

const { number } = kinds;

/** The files themselves are in the core's tables, because messages refer to them and nodes copy their chunks. */
export const quotaTables = {
  /** The space of a file that the user has uploaded. */
  file: defineTable({
    key: keyIn.user<[fileId: string]>('f'),
    record: defineRecord<{ readonly size: number }>('own file', 1, { size: number }),
    sinceSchema: 3,
    backup: 'lasting',
    export: 'derived',
  }),
  sum: defineTable({
    key: keyIn.user('fn'),
    record: defineRecord<SumRecord>('space of files', 1, { files: number, bytes: number }),
    sinceSchema: 3,
    export: 'derived',
  }),
};
