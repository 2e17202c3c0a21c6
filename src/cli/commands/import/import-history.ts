import { access } from 'node:fs/promises';
import { whyUnreadable } from '../../../platform/text/why-unreadable.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { compressed, wrongFileHint } from '../../files/wrong-file-hint.js';
import { asAdministrator } from '../../session/admin-session.js';
import type { CliSession } from '../../session/session.js';
import type { ImportOptions } from './import-options.js';
import { importTable } from './import-people.js';

const ofExports = {
  same: '--same',
  separate: '--separate',
  renamed: '--renamed',
  merge: '--merge',
  renameChannel: '--rename-channel',
  closed: '--closed',
  download: '--download',
  downloadFrom: '--download-from',
  source: '--source',
} as const;
const ofTables = { dryRun: '--dry-run', newLinks: '--new-links' } as const;

/** Imports what another program has written. Returns false if the file is nothing of that kind. */
export async function importHistory(
  session: CliSession,
  path: string,
  options: ImportOptions,
): Promise<boolean> {
  // Loaded on demand, because no other command reads such files.
  const { sourceKindOf } = await import('../../../data/importers/source/source-kind.js');
  const kind = await sourceKindOf(path);
  if (kind === undefined) {
    await refuse(
      options,
      { ...ofExports, ...ofTables },
      path,
      'is not a Slack export, a Mattermost export or a CSV file',
    );
    return false;
  }
  if (kind === 'table') {
    await refuse(options, ofExports, path, 'is a CSV file of people');
    await asAdministrator(importTable)(session, [path], options);
    return true;
  }
  const { runImport } = await import('./run-import.js');
  await asAdministrator(async (administrator) => runImport(administrator, path, kind, options))(
    session,
    [],
    options,
  );
  return true;
}

/** An option must never be ignored: `--dry-run` would import. */
async function refuse(
  options: ImportOptions,
  flags: Readonly<Partial<Record<keyof ImportOptions, string>>>,
  path: string,
  what: string,
) {
  const given = Object.entries(flags).find(([name]) => options[name as keyof ImportOptions] !== undefined);
  if (!given) return;
  await access(path).catch((cause: unknown) => {
    throw new CliError(exitStatus.refused, `${path} cannot be read: ${whyUnreadable(cause)}`, { cause });
  });
  if ((await wrongFileHint(path)) === compressed)
    throw new CliError(exitStatus.refused, `${path} ${compressed}`);
  throw new CliError(
    exitStatus.usage,
    `${path} ${what}, so ${given[1]} does not apply. Nothing was imported.`,
  );
}
