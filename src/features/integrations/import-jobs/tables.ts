import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';
import type { ImportFailure, ImportJob, ImportJobState } from '../../../model/importing/import-job.js';
import type { Time } from '../../../model/types.js';

export type JobRecord = Omit<ImportJob, 'state' | 'hasFile'> & {
  /** A job is 'interrupted' when `seenTime` is old, so no node has to write that. */
  readonly state: Exclude<ImportJobState, 'interrupted'>;
  /** The random name under which one node has the export, or its beginning; '': no node has it. */
  readonly file: string;
  /** Recognizes the same export in another upload. */
  readonly fingerprint: string;
  /** The job replaces an interrupted import, and goes on without a preview if the export is the same. */
  readonly continues: boolean;
  /** Counts the requests for a preview or an import. A new one ends the run before it. */
  readonly run: number;
  /** Hash of the choices. */
  readonly choicesMark: string;
  /** With whose rights the importer works: an account's id, or an operator's name. */
  readonly actorKind: 'account' | 'operator';
  readonly actor: string;
  readonly address: string;
  /** When the state last changed. */
  readonly changeTime: Time;
  /** When the node with the export last showed that it is alive, or last received a part of it. */
  readonly seenTime: Time;
};

export type DocumentName = 'choices' | 'report';

/** Not in backups: the export that they describe is on one node's disk. */
export const importJobTables = {
  job: defineTable({
    key: keyIn.service('ij'),
    record: defineRecord<JobRecord>('import job', {
      id: kinds.text,
      state: kinds.oneOf('uploading', 'previewing', 'ready', 'importing', 'done', 'failed', 'canceled'),
      fileName: kinds.text,
      size: kinds.number,
      receivedBytes: kinds.number,
      file: kinds.text,
      node: kinds.text,
      fingerprint: kinds.text,
      continues: kinds.flag,
      started: kinds.flag,
      run: kinds.number,
      choicesMark: kinds.text,
      actorKind: kinds.oneOf('account', 'operator'),
      actor: kinds.text,
      address: kinds.text,
      step: kinds.oneOf('', 'reading', 'comparing', 'people', 'messages'),
      percent: kinds.number,
      failure: kinds.text as (value: unknown) => value is ImportFailure | '',
      failureDetail: kinds.text,
      reportVersion: kinds.number,
      createTime: kinds.number,
      changeTime: kinds.number,
      seenTime: kinds.number,
    }),
    backup: false,
  }),
  /** The job's choices and its report, as compressed JSON in pieces. Written together with the job. */
  jobDocument: defineTable({
    key: keyIn.service<[name: DocumentName, piece: number]>('ijd'),
    record: defineRecord('piece of an import document', { bytes: kinds.bytes }),
    backup: false,
  }),
};
