import type { RestoreOutcome, RestoreRequest } from '../../../operations/backup/restore-data.js';
import { withBackupSource, type SourceOptions } from '../../files/backup-source.js';
import { runOnFile } from '../../files/data-file-task.js';
import type { CliSession } from '../../session/session.js';
import { describe, lacks, loadBackup, missingJson, noteMissing, sourceName, warn } from './backup-report.js';
import { restoreNotes } from './restore-notes.js';
import { targetConfig } from './target-config.js';

const sessionsEnded =
  'the sessions from the backup have now been signed out, but newer sessions remain active';

const asInBackup =
  ' Passwords, roles and disabled accounts are as they were then, so repeat any later changes to them.';

const runNode: NonNullable<RestoreRequest['runNode']> = async (config, work) => {
  const { withNodeStore } = await import('../../../server/run-briefly.js');
  return withNodeStore(config, process.env, work);
};

export async function restoreBackup(
  session: CliSession,
  source: string,
  options: SourceOptions,
  withoutSessions: boolean,
): Promise<void> {
  const { nodeId } = options;
  const configPath = targetConfig(session, options.configPath);
  const outcome = await runOnFile(session, source, loadBackup, async ({ restoreData }, signal, progress) => {
    let label = 'checking';
    const onProgress = (part: number): void => progress.update(label, part);
    const onWarning = (warning: string): void => warn(session, warning);
    const reading = { ...options, signal, onProgress, onWarning, readsOnce: false };
    return withBackupSource(source, reading, async ({ open, repository, listEarlier }) => {
      const restored = await restoreData({
        configPath,
        nodeId,
        env: process.env,
        signal,
        open,
        listEarlier,
        withoutSessions,
        runNode,
        onChecked: () => (label = 'restoring'),
      });
      return { ...restored, snapshot: restored.earlier ?? repository?.snapshot.name };
    });
  });
  const { already, resumed, checked, snapshot, earlier } = outcome;
  const { header, trailer } = checked;
  const counts = withoutSessions ? { ...trailer.counts, sessions: 0 } : trailer.counts;
  const pending = outcome.server === 'new-peer';
  if (earlier !== undefined && !already)
    warn(
      session,
      `this command finished the interrupted restore of ${earlier}, instead of restoring the newer snapshot in ${source}`,
    );
  const sentence = already
    ? `${sourceName(source, snapshot)} was already restored: ${withoutSessions ? sessionsEnded : 'nothing was changed'}.`
    : `${pending ? 'Ready to restore' : 'Restored'} ${describe(counts)}, as of ${header.backup_time}.${lacks(counts)}${withoutSessions ? ' Everyone has to sign in again.' : ''}`;
  // A second run ends nothing but sessions, which include the tokens of bots.
  const again = { bot_tokens: withoutSessions ? (checked.revocable.bot_tokens ?? 0) : 0 };
  const notes = restoreNotes(header, already ? again : checked.revocable, withoutSessions);
  session.output.print([sentence + (already ? '' : asInBackup), ...nextSteps(outcome)].join('\n'), {
    restored: source,
    snapshot,
    already,
    resumed,
    ...counts,
    sha256: trailer.sha256,
    ...(pending && { pending }),
    ...missingJson(checked.missing.lines),
    ...notes.json,
  });
  for (const line of notes.lines) session.output.note(line);
  noteMissing(session, checked.missing.lines);
}

function nextSteps({ server, config }: RestoreOutcome): string[] {
  const nodeId = config.cluster?.nodeId ?? '';
  if (server === 'stopped-alone') return [`Now start ${nodeId}.`];
  if (server !== 'new-peer') return [];
  const start = `Start ${nodeId} first, then the other nodes. They accept requests once ${nodeId} has restored the data.`;
  if (config.awaitRestore) return [start];
  return [
    start,
    `Set "await_restore": true on any node that might start before ${nodeId}. Without this setting, such a node starts with an empty workspace.`,
  ];
}
