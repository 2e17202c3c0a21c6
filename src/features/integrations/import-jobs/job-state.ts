// What a job's record means, and its changes of state.
import type { Actor } from '../../../chat/service/staff.js';
import type { ImportFailure, ImportJob } from '../../../model/importing/import-job.js';
import type { Time } from '../../../model/types.js';
import type { JobRecord } from './tables.js';

/** All in milliseconds. */
export const jobTimes = {
  /** Between two signs of life of the node that has the export. */
  heartbeat: 4_000,
  /** Without one, the job counts as interrupted. Longer than an election takes. */
  silence: 20_000,
  /** For which an export waits for the owner. It has everybody's private messages. */
  file: 24 * 3_600_000,
  /** For which the choices and the report are kept. They have names and email addresses. */
  report: 7 * 24 * 3_600_000,
} as const;

const maxDetail = 1_000;

export function viewOf(record: JobRecord, now: Time): ImportJob {
  const { id, state, fileName, size, receivedBytes, node, step, percent } = record;
  const { failure, failureDetail, reportVersion, createTime } = record;
  const isSilent = now - record.seenTime > jobTimes.silence;
  const isOver = state === 'done' || state === 'failed' || state === 'canceled';
  return {
    id,
    fileName,
    size,
    receivedBytes,
    node,
    step,
    percent,
    failure,
    failureDetail,
    reportVersion,
    createTime,
    state: isSilent && !isOver ? 'interrupted' : state,
    started: record.started || state === 'importing',
    hasFile: record.file !== '' && state !== 'uploading' && !isSilent,
  };
}

export function isWorking({ state }: JobRecord): boolean {
  return state === 'previewing' || state === 'importing';
}

export function actorOf({ actorKind, actor, address }: JobRecord): Actor {
  return actorKind === 'account'
    ? { kind: 'account', accountId: actor, address }
    : { kind: 'operator', name: actor };
}

export function actorFields(actor: Actor): Pick<JobRecord, 'actorKind' | 'actor' | 'address'> {
  return actor.kind === 'account'
    ? { actorKind: 'account', actor: actor.accountId, address: actor.address }
    : { actorKind: 'operator', actor: actor.name, address: '' };
}

export function inState(record: JobRecord, state: JobRecord['state'], now: Time): JobRecord {
  const file = state === 'done' || state === 'canceled' ? '' : record.file;
  // An import that only finds undecided people changes nothing.
  const started = record.started || (record.state === 'importing' && state !== 'ready');
  return {
    ...record,
    state,
    file,
    started,
    step: '',
    percent: 0,
    failure: '',
    failureDetail: '',
    changeTime: now,
  };
}

/** Asks the node with the export for a preview or an import. */
export function toRun(record: JobRecord, actor: Actor, dryRun: boolean, now: Time): JobRecord {
  return {
    ...inState(record, dryRun ? 'previewing' : 'importing', now),
    ...actorFields(actor),
    step: 'reading',
    run: record.run + 1,
  };
}

/** The export is kept only if another attempt with it can succeed. */
export function failed(record: JobRecord, failure: ImportFailure, detail: string, now: Time): JobRecord {
  const isUseless = failure === 'not_an_export' || failure === 'unreadable' || failure === 'expired';
  return {
    ...inState(record, 'failed', now),
    ...(isUseless && { file: '' }),
    failure,
    failureDetail: detail.slice(0, maxDetail).toWellFormed(),
  };
}
