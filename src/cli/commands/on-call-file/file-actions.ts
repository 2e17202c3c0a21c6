// Loaded on demand, because the YAML and date libraries would slow down the start of every command.
import { open, type FileHandle } from 'node:fs/promises';
import { ClientError } from '../../../client/client-error.js';
import { printable } from '../../../client/display-text/printable.js';
import { publicUrlOf } from '../../../client/rpc/service-info.js';
import { amount } from '../../../platform/text/amount.js';
import { errorMessage } from '../../../platform/text/error-message.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { confirm, isAttended } from '../../session/confirmation.js';
import type { CliSession } from '../../session/session.js';
import { planFile, runPlan } from './apply-file.js';
import { exportFile } from './export-file.js';
import { schemaPath } from './file-schema.js';
import type { ApplyOptions, Plan } from './plan.js';
import { printFile } from './print-file.js';
import { InvalidFile, SourceFile } from './source-file.js';
import { Workspace } from './workspace.js';

export type ApplyCommandOptions = Omit<ApplyOptions, 'hasToken'> & {
  readonly dryRun?: boolean;
  readonly yes?: boolean;
  readonly urlsFile?: string;
  readonly showUrls?: boolean;
};

const signs = { create: '+', update: '~', delete: '-' } as const;

export async function runExport(session: CliSession): Promise<void> {
  const { workspace } = await connect(session);
  const { file, notes } = exportFile(await workspace.read());
  const publicUrl = await workspace.ask(async () => publicUrlOf(workspace.client));
  const comments = publicUrl
    ? [`yaml-language-server: $schema=${new URL(`/help/${schemaPath}`, publicUrl).href}`]
    : [];
  session.output.print(printFile(file, comments).trimEnd(), file);
  for (const note of notes) session.output.incomplete(printable(note), { note });
}

export async function runApply(
  session: CliSession,
  path: string,
  options: ApplyCommandOptions,
): Promise<void> {
  const { output } = session;
  const plan = await planned(session, path, options);
  const { changes, notes, file } = plan;
  for (const { action, kind, name, at, details } of changes) {
    const lines = [`${signs[action]} ${kind} ${name}`, ...details.map((one) => `    ${one}`)];
    output.print(lines.map((one) => printable(one)).join('\n'), {
      type: 'change',
      action,
      kind,
      name,
      line: file.lineOf(at),
      details,
    });
  }
  const tell = (note: string): void => output.print(printable(note), { type: 'note', note });
  for (const note of notes) tell(note);
  if (plan.handoffs.length > 0 && changes.length > 0 && !options.dryRun && isAttended(session)) {
    const effect = printable(`This changes who is on call right now: ${plan.handoffs.join('; ')}`);
    await confirm(session, { question: `${effect}. Apply it?`, effect, yes: options.yes });
  }
  const count =
    changes.length - (options.dryRun || changes.length === 0 ? 0 : await run(session, plan, options, tell));
  const outcome = options.dryRun
    ? `Nothing was saved. Applying would make ${amount(count, 'change')}.`
    : `Made ${amount(count, 'change')}.`;
  output.print(count === 0 ? 'No changes.' : outcome, {
    type: 'result',
    changes: count,
    applied: !options.dryRun,
  });
}

async function connect(
  session: CliSession,
): Promise<{ readonly workspace: Workspace; readonly hasToken: boolean }> {
  const withToken = await session.withOnCallToken();
  const onWait = (milliseconds: number): void =>
    session.output.note(
      `The server is limiting requests. Waiting ${amount(Math.ceil(milliseconds / 1_000), 'second')}.`,
    );
  const client = withToken ?? (await session.loggedIn()).client;
  const workspace = new Workspace(client, onWait);
  if (withToken) await requireValidToken(workspace);
  return { workspace, hasToken: withToken !== undefined };
}

/** The usual advice, to sign in again, doesn't help a CI job. */
async function requireValidToken(workspace: Workspace): Promise<void> {
  try {
    await workspace.ask(async () => workspace.teams.list());
  } catch (cause) {
    if (!(cause instanceof ClientError) || !cause.sessionOver) throw cause;
    const { reason } = cause;
    throw new CliError(
      exitStatus.notLoggedIn,
      `The token in HOLDFAST_ONCALL_TOKEN has ended, or isn't valid. (${reason})`,
      { cause, reason, hint: 'Create a new one with "holdfast oncall token create NAME".' },
    );
  }
}

async function planned(session: CliSession, path: string, options: ApplyCommandOptions): Promise<Plan> {
  try {
    const file = await SourceFile.read(path);
    const { workspace, hasToken } = await connect(session);
    return await planFile(workspace, file, { ...options, hasToken });
  } catch (error) {
    for (const { file, line, message } of error instanceof InvalidFile ? error.problems : [])
      session.output.note(printable(`${file}:${line}: ${message}`));
    throw error;
  }
}

/** Returns the number of changes that were skipped. Without a terminal, the output may end up in a log that others read. */
async function run(
  { output }: CliSession,
  plan: Plan,
  options: ApplyCommandOptions,
  tell: (note: string) => void,
): Promise<number> {
  const { urlsFile, showUrls = urlsFile === undefined && process.stdout.isTTY && !process.env.CI } = options;
  const failToSave = (cause: unknown): never => {
    throw new CliError(exitStatus.usage, `Can't write to ${urlsFile}: ${errorMessage(cause)}`, { cause });
  };
  const saved: FileHandle | undefined =
    urlsFile === undefined ? undefined : await open(urlsFile, 'a', 0o600).catch(failToSave);
  let skipped = 0;
  try {
    await runPlan(plan, {
      onUrl: async ({ kind, name }, url) => {
        await saved?.appendFile(`${kind} ${printable(name)}\t${url}\n`).catch(failToSave);
        const command = output.commandLine(
          `${kind === 'monitor' ? 'heartbeat' : kind} replace-url CHANNEL NAME`,
        );
        const hidden = saved
          ? `is in ${urlsFile}.`
          : `is hidden, because this output may be logged. To get one: ${command}`;
        output.print(
          printable(
            `The secret URL of the ${kind} ${name} ${showUrls ? `won't be shown again: ${url}` : hidden}`,
          ),
          {
            type: 'url',
            kind,
            name,
            url: showUrls ? url : null,
          },
        );
      },
      onKept: ({ kind, name }, reason) => {
        skipped += 1;
        tell(`The ${kind} ${name} wasn't deleted. ${reason}`);
      },
    });
  } finally {
    await saved?.close();
  }
  return skipped;
}
