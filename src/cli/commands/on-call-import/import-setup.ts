import { printable } from '../../../client/display-text/printable.js';
import { day, minute } from '../../../platform/time/durations.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { iso } from '../../json/iso-time.js';
import { printFile } from '../on-call-file/print-file.js';
import { convertSetup } from './convert-setup.js';
import { reportLines, type ImportResult } from './import-report.js';
import { Omissions } from './omissions.js';
import { SourceApi, Unreadable, type SourceApiOptions } from './source-api.js';
import type { Source, SourceSetup } from './source-setup.js';
import type { Workspace } from './workspace.js';

const comparedDays = 90;
/** For each schedule. All of them could make the file too large to apply. */
const differencesInFile = 20;

export type ImportRequest = Pick<SourceApiOptions, 'url' | 'key' | 'env' | 'onThrottled' | 'limits'> & {
  readonly source: Source;
  readonly workspace: Workspace;
  readonly now: number;
};

/** Reads the source. `yaml`: the on-call file, with the report as comments. Throws CliError. */
export async function importSetup({
  source,
  workspace,
  now,
  ...options
}: ImportRequest): Promise<ImportResult & { readonly yaml: string }> {
  const { title } = source;
  const start = now - (now % minute);
  const period = { start, end: start + comparedDays * day };
  const omissions = new Omissions();
  const keyHint = `Check the key and the region: --url is ${source.url} for the US, and ${source.euUrl} for the EU.`;
  const api = await SourceApi.open({ ...options, title, headers: source.headers(options.key), keyHint });
  let setup: SourceSetup;
  try {
    setup = await source.read(api, period, omissions);
  } catch (cause) {
    if (!(cause instanceof Unreadable)) throw cause;
    const hint =
      cause.status === 403 ? "Use a key that can read the whole account's configuration." : keyHint;
    const message = `Can't read ${title}'s users and schedules: ${printable(cause.message)}.`;
    throw new CliError(exitStatus.refused, message, { cause, hint, reason: 'SOURCE_REFUSED' });
  } finally {
    await api.close();
  }
  const result = {
    ...(await convertSetup(setup, workspace, period, omissions)),
    title,
    period,
    omissions: omissions.all,
  };
  const comments = [
    `Imported from ${title} on ${iso(now).slice(0, 10)}.`,
    '',
    ...reportLines(result, differencesInFile),
    '',
  ];
  return { ...result, yaml: printFile(result.file, comments) };
}
