import { constants } from 'node:fs';
import { access, readFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { ChatClient } from '../../../client/chat-client.js';
import { printable } from '../../../client/display-text/printable.js';
import { exists } from '../../../platform/folder/exists.js';
import { replaceFile } from '../../../platform/folder/replace-file.js';
import { amount } from '../../../platform/text/amount.js';
import { shellWord } from '../../../platform/text/shell-word.js';
import { whyUnreadable } from '../../../platform/text/why-unreadable.js';
import { second } from '../../../platform/time/durations.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import type { CliSession } from '../../session/session.js';
import { isVerified, reportJson, reportLines } from './import-report.js';
import { importSetup } from './import-setup.js';
import { opsgenie } from './opsgenie/opsgenie.js';
import { pagerDuty } from './pagerduty/pagerduty.js';
import type { Source } from './source-setup.js';
import { parsePeople, readWorkspace } from './workspace.js';

export type ImportOptions = {
  readonly url?: string;
  readonly keyFile?: string;
  readonly people?: string;
  readonly output: string;
  readonly force?: boolean;
};

/** Writes the file even if shifts differ, and then throws CliError INCOMPLETE. */
export async function runImport(
  session: CliSession,
  client: ChatClient,
  service: string,
  options: ImportOptions,
): Promise<void> {
  const { output } = session;
  const source = service === 'opsgenie' ? opsgenie : pagerDuty;
  const path = options.output;
  const cantWrite = (cause: unknown): never => {
    throw new CliError(
      exitStatus.usage,
      `Can't write ${printable(path)}: ${printable(whyUnreadable(cause))}.`,
      { cause },
    );
  };
  if (!options.force && (await exists(path)))
    throw new CliError(exitStatus.usage, `${printable(path)} already exists. Add --force to replace it.`);
  await access(dirname(path), constants.W_OK).catch(cantWrite);
  const given =
    options.people === undefined
      ? new Map<string, string>()
      : parsePeople(await textOf('--people', options.people), options.people);
  const workspace = await readWorkspace(client, given);
  const key = await keyOf(session, source, options.keyFile);
  output.note(`Reading from ${source.title}…`);
  let quietUntil = 0;
  const onThrottled = (wait: number): void => {
    if (wait < 5 * second || performance.now() < quietUntil) return;
    quietUntil = performance.now() + wait;
    output.note(`Waiting ${Math.ceil(wait / second)} seconds for ${source.title}'s rate limit…`);
  };
  const result = await importSetup({
    source,
    url: options.url ?? source.url,
    key,
    workspace,
    now: Date.now(),
    env: process.env,
    onThrottled,
  });
  await replaceFile(path, result.yaml).catch(cantWrite);
  const { teams = [], schedules = [], policies = [], channels = [] } = result.file;
  const lines = [
    ...reportLines(result),
    ...(result.unmatched.length > 0
      ? [
          `${amount(result.unmatched.length, 'person has', 'people have')} no account here. Invite them, or name their accounts with --people.`,
        ]
      : []),
    `Wrote ${printable(path)} with ${amount(teams.length, 'team')}, ${amount(schedules.length, 'schedule')}, ${amount(policies.length, 'policy', 'policies')} and ${amount(channels.length, 'channel')}. Nothing has changed in Holdfast yet.`,
    `To see what it would change, run: ${output.commandLine(`oncall apply ${printable(shellWord(path))} --dry-run`)}`,
  ];
  await output.deliver(lines.join('\n'), reportJson(result, path));
  if (!isVerified(result))
    throw new CliError(
      exitStatus.incomplete,
      `Some shifts differ from ${source.title}'s, or something couldn't be read or compared. Review the file before you apply it.`,
    );
}

async function keyOf(
  session: CliSession,
  { title, keyVariable }: Source,
  path: string | undefined,
): Promise<string> {
  const stored = path === undefined ? process.env[keyVariable] : await textOf('--key-file', path);
  if (stored || path !== undefined) return stored?.trim() ?? '';
  if (!(await session.passwords.canRead()))
    throw new CliError(exitStatus.usage, `Set ${keyVariable} to a read-only API key, or use --key-file.`);
  return (await session.passwords.read(`${title} API key: `, 'API key')).trim();
}

/** The error names only the option, because a key may have been typed in place of its path. */
async function textOf(option: string, path: string): Promise<string> {
  return readFile(path, 'utf8').catch((cause: unknown) => {
    const why = whyUnreadable(cause).replaceAll(path, '…');
    throw new CliError(exitStatus.usage, `Can't read the file in ${option}: ${printable(why)}.`);
  });
}
