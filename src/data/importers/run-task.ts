import type { ImportChoices, ImportFailure } from '../../model/importing/import-job.js';
import type { ImporterLink, ImporterOutcome, ImporterTask } from '../../model/importing/importer.js';
import { errorMessage } from '../../platform/text/error-message.js';
import { slackFiles, type FileOptions } from './file-transfer.js';
import { importHistory } from './import-history.js';
import { SpoolError } from './message-spool.js';
import { PlanError } from './people-plan.js';
import { NoExportError, readSource } from './read-source.js';
import { jobReportOf } from './report-summary.js';
import { SourceError } from './source/source-error.js';
import { sourceKindOf } from './source/source-kind.js';

class Undecided extends Error {}

/** Does for a server what `holdfast import` does for a terminal. `downloads`: how Slack's files are fetched. */
export async function runTask(
  { path, choices, dryRun }: ImporterTask,
  { target, signal, onProgress }: ImporterLink,
  downloads: Required<Pick<FileOptions, 'fetch' | 'pauses'>>,
): Promise<ImporterOutcome> {
  try {
    const kind = await sourceKindOf(path);
    if (kind !== 'zip' && kind !== 'lines') return { failure: 'not_an_export', detail: '' };
    const read = await readSource(path, kind, { signal, onProgress: (part) => onProgress('reading', part) });
    const move = async (isDry: boolean) =>
      importHistory(read, target, {
        ...optionsOf(choices),
        signal,
        dryRun: isDry,
        ...downloads,
        skipsUnreachable: true,
        onProgress: (step, part) => onProgress(isDry ? 'comparing' : step, part),
        onUndecided: () => {
          if (!isDry) throw new Undecided();
        },
      });
    try {
      const report = await move(dryRun).catch(async (error: unknown) => {
        if (error instanceof Undecided) return move(true);
        throw error;
      });
      return { report: jobReportOf(report) };
    } finally {
      read.close();
    }
  } catch (error) {
    const failure = failureOf(error);
    return { failure, detail: detailOf(error) };
  }
}

function optionsOf({ people, channels, renamed, closed, download, source }: ImportChoices) {
  const handles = (merges: boolean) =>
    channels.filter(({ merge }) => merge === merges).map(({ key, handle }) => `${key}=${handle}`);
  return {
    same: people.filter(({ account }) => account !== '').map(({ key, account }) => `${key}=${account}`),
    separate: people.filter(({ account }) => account === '').map(({ key }) => key),
    renamed: renamed.map(({ before, after }) => `${before}=${after}`),
    merge: handles(true),
    renameChannel: handles(false),
    closed,
    download: download ? slackFiles : undefined,
    source: source === '' ? undefined : source,
  };
}

function failureOf(error: unknown): ImportFailure {
  if (error instanceof NoExportError) return 'not_an_export';
  if (error instanceof SourceError) return 'unreadable';
  if (error instanceof PlanError) return 'choices';
  if (error instanceof SpoolError) return 'disk';
  return error instanceof Error && 'reason' in error && error.reason !== 'INTERNAL' ? 'refused' : 'internal';
}

/** Leaves out advice that is only for the command. */
function detailOf(error: unknown): string {
  if (error instanceof SpoolError) return 'There is not enough space to sort the messages.';
  return errorMessage(error)
    .replace(/, given in --\w+,/, '')
    .replace('Run the same command again', 'Try again');
}
