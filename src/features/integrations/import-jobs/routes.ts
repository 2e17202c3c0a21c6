import { ImportJobService } from '../../../api/holdfast/v1/import_job_pb.js';
import * as api from '../../../api/holdfast/v1/import_job_pb.js';
import { noImportChoices, type ImportChoices } from '../../../model/importing/import-job.js';
import { admin } from '../../../rpc/auth/policies.js';
import { unary, type Routes } from '../../../rpc/route.js';
import { decodePlain } from '../../../wire/decode-plain.js';
import { maxExportBytes, type ImportJobs } from './import-jobs.js';

const { method } = ImportJobService;

export const importJobRoutes: Routes<{ readonly importJobs: ImportJobs }> = [
  unary(method.getImportJob, 'read', admin, async (call, _, actor) => {
    return { job: await call.chat.importJobs.get(actor), maxBytes: maxExportBytes };
  }),

  unary(method.getImportReport, 'long', admin, async (call, { id }, actor) => {
    return call.chat.importJobs.report(actor, id);
  }),

  unary(method.createImportJob, 'change', admin, async (call, { id, fileName, size }, actor) => ({
    job: await call.chat.importJobs.create(actor, { id, fileName, size: Number(size) }),
  })),

  unary(method.runImportJob, 'change', admin, async (call, { id, choices, dryRun }, actor) => ({
    job: await call.chat.importJobs.run(actor, id, decodeChoices(choices), dryRun),
  })),

  unary(method.cancelImportJob, 'change', admin, async (call, { id }, actor) => ({
    job: await call.chat.importJobs.cancel(actor, id),
  })),

  unary(method.deleteImportJob, 'change', admin, async (call, { id }, actor) => {
    await call.chat.importJobs.delete(actor, id);
    return {};
  }),
];

function decodeChoices(choices: api.ImportChoices | undefined): ImportChoices {
  return choices ? decodePlain(api.ImportChoicesSchema, choices) : noImportChoices;
}
