import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { ImportJobService } from '../../../api/holdfast/v1/import_job_pb.js';
import type * as api from '../../../api/holdfast/v1/import_job_pb.js';
import { importJobStates, noImportChoices } from '../../../model/importing/import-job.js';
import type { ImportChoices, ImportJob } from '../../../model/importing/import-job.js';
import { admin } from '../../../rpc/auth/policies.js';
import { unary } from '../../../rpc/route.js';
import type { Routes } from '../../../rpc/route.js';
import { maxExportBytes } from './import-jobs.js';
import type { ImportJobs } from './import-jobs.js';

const { method } = ImportJobService;

/** The API's messages have lists that can be changed. */
type Writable<T> = { -readonly [Name in keyof T]: Writable<Exclude<T[Name], undefined>> };

export const importJobRoutes: Routes<{ readonly importJobs: ImportJobs }> = [
  unary(method.getImportJob, 'read', admin, async (call, _, actor) => {
    const job = await call.chat.importJobs.get(actor);
    return { ...(job && { job: encodeJob(job) }), maxBytes: BigInt(maxExportBytes) };
  }),

  unary(method.getImportReport, 'long', admin, async (call, { id }, actor) => {
    const documents = await call.chat.importJobs.report(actor, id);
    return documents as Writable<typeof documents>;
  }),

  unary(method.createImportJob, 'change', admin, async (call, { id, fileName, size }, actor) => ({
    job: encodeJob(await call.chat.importJobs.create(actor, { id, fileName, size: Number(size) })),
  })),

  unary(method.runImportJob, 'change', admin, async (call, { id, choices, dryRun }, actor) => ({
    job: encodeJob(await call.chat.importJobs.run(actor, id, decodeChoices(choices), dryRun)),
  })),

  unary(method.cancelImportJob, 'change', admin, async (call, { id }, actor) => ({
    job: encodeJob(await call.chat.importJobs.cancel(actor, id)),
  })),

  unary(method.deleteImportJob, 'change', admin, async (call, { id }, actor) => {
    await call.chat.importJobs.delete(actor, id);
    return {};
  }),
];

function encodeJob(job: ImportJob) {
  return {
    ...job,
    state: importJobStates.indexOf(job.state) + 1,
    size: BigInt(job.size),
    receivedBytes: BigInt(job.receivedBytes),
    createTime: timestampFromMs(job.createTime),
  };
}

function decodeChoices(choices: api.ImportChoices | undefined): ImportChoices {
  if (!choices) return noImportChoices;
  const { people, channels, closed, download, source, renamed } = choices;
  return {
    people: people.map(({ key, account }) => ({ key, account })),
    channels: channels.map(({ key, handle, merge }) => ({ key, handle, merge })),
    ...{ closed, download, source },
    renamed: renamed.map(({ before, after }) => ({ before, after })),
  };
}
