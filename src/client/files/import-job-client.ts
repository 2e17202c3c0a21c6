import { ImportJobService } from '../../api/holdfast/v1/import_job_pb.js';
import type * as api from '../../api/holdfast/v1/import_job_pb.js';
import {
  importFilePrefix,
  importJobStates,
  noImportChoices,
  type ImportChoices,
  type ImportJob,
  type ImportJobReport,
} from '../../model/importing/import-job.js';
import { ClientError } from '../client-error.js';
import { pick } from '../codec/pick.js';
import { requiredField } from '../codec/required-field.js';
import { ServiceClient, unary } from '../rpc/service-client.js';
import type { ExtensibleClient, Failover, RequestOptions } from '../transport/failover.js';
import { withStallTimeout } from './file-client.js';
import type { FileTransfer } from './file-transfer.js';

const rpc = ImportJobService.method;

/** Milliseconds without progress after which an upload is tried again. */
const silence = 60_000;

/** Has the server import a Slack or Mattermost export. Methods throw the same errors as those of `ChatClient`. */
export class ImportJobClient<Content extends { readonly size: number }> extends ServiceClient {
  private constructor(
    failover: Failover,
    private readonly transfer: Pick<FileTransfer<Content>, 'upload'>,
  ) {
    super(failover);
  }

  /** `transfer` has to use HTTP, as the web app's does. */
  static of<Content extends { readonly size: number }>(
    client: ExtensibleClient,
    transfer: Pick<FileTransfer<Content>, 'upload'>,
  ): ImportJobClient<Content> {
    return client.extend((failover) => new ImportJobClient(failover, transfer));
  }

  /** The workspace's job, if it has one, and the size limit for an export. Cheap enough to poll every second. */
  async get(
    options: RequestOptions = {},
  ): Promise<{ readonly job: ImportJob | undefined; readonly maxBytes: number }> {
    const { job, maxBytes } = await this.repeat(rpc.getImportJob, {}, options);
    return { job: job && jobOf(job), maxBytes: Number(maxBytes) };
  }

  /** Call it again when the job's `reportVersion` has changed. */
  async report(
    id: string,
    options: RequestOptions = {},
  ): Promise<{ readonly report: ImportJobReport | undefined; readonly choices: ImportChoices }> {
    const { report, choices } = await this.repeat(
      rpc.getImportReport,
      { id },
      { ...options, deadline: 15_000 },
    );
    return { report: report && plain(report), choices: choices ? plain(choices) : noImportChoices };
  }

  /**
   * Replaces the job with one for this export, and resolves once a node has the file and prepares the preview. The same
   * file as that of an unfinished job gets that job's choices. `onProgress`: number of bytes that were sent so far.
   */
  async upload(
    request: {
      readonly name: string;
      readonly content: Content;
      readonly onProgress?: (sent: number) => void;
    },
    options: RequestOptions = {},
  ): Promise<ImportJob> {
    const { content, onProgress } = request;
    const { clock, random } = this.failover.parts;
    const id = random.id();
    const create = { id, fileName: request.name, size: content.size };
    let furthest = 0;
    const attempt = async () =>
      this.failover.repeat(
        async (services, call) =>
          withStallTimeout(clock, silence, call.signal, async (signal, goOn) => {
            const server = { ...services, headers: this.failover.headers };
            const ask = async () => {
              const { job } = await unary(rpc.getImportJob, {})(services, { ...call, signal });
              return job?.id === id ? jobOf(job) : undefined;
            };
            const onSent = (position: number) => {
              goOn(silence);
              furthest = Math.max(furthest, position);
              onProgress?.(position);
            };
            const fileId = importFilePrefix + id;
            const send = async (offset: number) =>
              this.transfer.upload(server, { fileId, content, offset, onSent, signal });
            const job = await ask();
            if (job?.hasFile) return job;
            await send(job?.receivedBytes ?? 0).catch(async (error: unknown) => {
              // Another node has the beginning.
              if (ClientError.from(error).reason !== 'IMPORT_UPLOAD_LOST') throw error;
              await send(0);
            });
            const after = await ask();
            if (!after || after.state === 'uploading') throw ClientError.lost();
            return after;
          }),
        { ...options, deadline: Infinity },
      );
    await this.repeat(rpc.createImportJob, create, options);
    for (;;) {
      const before = furthest;
      try {
        return await attempt();
      } catch (error) {
        const mayGoOn = error instanceof ClientError && error.worthRepeating && furthest > before;
        if (!mayGoOn || options.signal?.aborted) throw error;
      }
    }
  }

  /** Saves the choices, and has a new preview prepared with them. */
  async preview(id: string, choices: ImportChoices, options: RequestOptions = {}): Promise<ImportJob> {
    return jobOf((await this.repeat(rpc.runImportJob, { id, choices, dryRun: true }, options)).job);
  }

  /** Saves the choices and starts the import. If they leave somebody undecided, the job becomes 'ready' again. */
  async start(id: string, choices: ImportChoices, options: RequestOptions = {}): Promise<ImportJob> {
    return jobOf((await this.repeat(rpc.runImportJob, { id, choices }, options)).job);
  }

  /** What has been imported stays. */
  async cancel(id: string, options: RequestOptions = {}): Promise<ImportJob> {
    return jobOf((await this.repeat(rpc.cancelImportJob, { id }, options)).job);
  }

  /** Forgets a job that is not importing, with its file and its report. */
  async delete(id: string, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.deleteImportJob, { id }, options);
  }
}

function jobOf(given: api.ImportJob | undefined): ImportJob {
  const job = requiredField(given);
  return {
    ...pick(job, 'id', 'fileName', 'size', 'receivedBytes', 'hasFile', 'node', 'started', 'percent'),
    ...pick(job, 'failureDetail', 'reportVersion', 'createTime'),
    state: importJobStates[job.state - 1] ?? 'interrupted',
    step: job.step as ImportJob['step'],
    failure: job.failure as ImportJob['failure'],
  };
}

/** For messages that have only texts, flags, 32-bit numbers and more such messages. */
function plain(message: api.ImportReport): ImportJobReport;
function plain(message: api.ImportChoices): ImportChoices;
function plain(message: object): unknown {
  const text = JSON.stringify(message, (key, value: unknown) => (key.startsWith('$') ? undefined : value));
  return JSON.parse(text) as unknown;
}
