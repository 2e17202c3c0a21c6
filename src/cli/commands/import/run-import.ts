import { printable } from '../../../client/display-text/printable.js';
import { ImportClient } from '../../../client/rpc/import-client.js';
import { DownloadError, slackFiles } from '../../../data/importers/file-transfer.js';
import { hasUnmatched, importHistory, type ImportReport } from '../../../data/importers/import-history.js';
import { SpoolError } from '../../../data/importers/message-spool.js';
import { PlanError, isUndecided } from '../../../data/importers/people-plan.js';
import { readSource, type ReadSource } from '../../../data/importers/read-source.js';
import { totalOf } from '../../../data/importers/report-summary.js';
import { SourceError } from '../../../data/importers/source/source-error.js';
import type { SourceKind } from '../../../data/importers/source/source-kind.js';
import { amount } from '../../../platform/text/amount.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { runOnFile } from '../../files/data-file-task.js';
import type { ProgressLine } from '../../output/progress-line.js';
import type { Administrator } from '../../session/admin-session.js';
import { confirm } from '../../session/confirmation.js';
import type { ImportOptions } from './import-options.js';
import { linkedPeople, printReport, undecidedText } from './import-report.js';
import { renewLinks, withoutPassword } from './password-links.js';

/** Imports another chat's export: reads it, shows a dry run, asks, imports, and reports. */
export async function runImport(
  { session, client, admin }: Administrator,
  path: string,
  kind: Exclude<SourceKind, 'table'>,
  options: ImportOptions,
): Promise<void> {
  const { output } = session;
  const { same = [], separate = [], renamed, closed = false, source, dryRun = false, yes = false } = options;
  const download = options.downloadFrom ?? (options.download ? slackFiles : undefined);
  const step = async <T>(work: (signal: AbortSignal, progress: ProgressLine) => Promise<T>) =>
    runOnFile(
      session,
      path,
      async () => Promise.resolve({ exitStatusOf: () => undefined }),
      async (_, signal, progress) =>
        work(signal, progress).catch((error: unknown) => {
          throw explained(error, path);
        }),
    );
  const move = async (read: ReadSource, isDry: boolean) =>
    step(async (signal, progress) =>
      importHistory(read, ImportClient.of(client, signal), {
        same,
        separate,
        renamed,
        closed,
        source,
        download,
        signal,
        dryRun: isDry,
        merge: options.merge,
        renameChannel: options.renameChannel,
        onProgress: (what, part) => progress.update(isDry ? 'comparing' : `importing ${what}`, part),
        onUndecided: (people) => {
          if (dryRun) return;
          progress.clear();
          output.note(undecidedText(people));
          const details = { undecided: people.map(({ name }) => name) };
          throw new CliError(
            exitStatus.usage,
            'Nothing was imported. Use --same or --separate for each username that already exists.',
            { details },
          );
        },
      }),
    );
  // Before the long reading: says at once if the server does not answer, or the user may not import.
  await ImportClient.of(client).people({ source: source ?? 'any', people: [], validateOnly: true });
  const read = await step(async (signal, progress) =>
    readSource(path, kind, { signal, onProgress: (part) => progress.update('reading', part) }),
  );
  let report: ImportReport;
  try {
    if (dryRun || !yes) {
      const trial = await move(read, true);
      printReport(output, trial);
      const undecided = trial.people.filter(isUndecided);
      if (undecided.length > 0) output.note(`\n${undecidedText(undecided)}`);
      const [taken] = trial.conversations.flatMap((one) =>
        one.taken && !one.taken.obstacle && !one.merged ? [one.taken] : [],
      );
      if (taken && !options.merge && !options.renameChannel)
        output.note(
          `To merge a channel into the existing one with its name, add --merge ${taken.handle}. To choose a different name, add --rename-channel ${taken.handle}=NAME.`,
        );
      if (dryRun) return failIfUnmatched(trial);
      const what = amount(totalOf(trial, 'messages').added, 'message');
      await confirm(session, {
        question: `Import ${what}? This can't be undone.`,
        effect: `This would import ${what}`,
        yes,
      });
    }
    report = await move(read, false);
  } finally {
    read.close();
  }
  printReport(output, report);
  if (!options.newLinks) {
    if (report.people.some(({ outcome, request }) => outcome.state === 'new' && !request.inactive))
      output.note(
        'The new accounts have no passwords yet. Run this command again with --new-links to get a password link for each person.',
      );
    return failIfUnmatched(report);
  }
  const usernames = linkedPeople(report);
  const latest = await step(async (_, progress) =>
    renewLinks(admin, output, await withoutPassword(admin, usernames), progress),
  );
  if (latest > 0)
    output.note(
      'Send each person their own link to set a password. Each link works once and expires in 7 days.',
    );
  failIfUnmatched(report);
}

/** Whole channels may be missing, which a script must not take for a success. */
function failIfUnmatched(report: ImportReport): void {
  if (!hasUnmatched(report)) return;
  const unmatched = report.conversations.filter(({ why }) => why === 'unlisted').map(({ label }) => label);
  const names = printable(unmatched.slice(0, 5).join(', ')) + (unmatched.length > 5 ? ', …' : '');
  throw new CliError(
    exitStatus.incomplete,
    `The messages in ${names} ${report.dryRun ? 'would not be' : 'were not'} imported, because the export lists no channel with that name.`,
    {
      details: { unmatched },
      hint:
        report.program === 'Slack'
          ? 'Unzipping or zipping again can garble folder names. Import the zip file as Slack made it, or rename each folder after its channel and import again.'
          : 'Export again with --include-archived-channels, and import that export.',
    },
  );
}

function explained(cause: unknown, path: string): unknown {
  if (cause instanceof SourceError)
    return new CliError(exitStatus.refused, printable(`${path}: ${cause.message}`), { cause });
  if (cause instanceof PlanError) return new CliError(exitStatus.usage, printable(cause.message), { cause });
  const isKnown = cause instanceof DownloadError || cause instanceof SpoolError;
  return isKnown ? new CliError(exitStatus.refused, cause.message, { cause }) : cause;
}
