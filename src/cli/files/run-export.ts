import { withPeriod } from '../../platform/text/with-period.js';
import type { Counts } from '../../export-format/export-line.js';
import type { TransferOptions } from '../../operations/backup/export-import.js';
import type { Behind } from '../../operations/operator/data-source.js';
import { amount } from '../../platform/text/amount.js';
import type { CliSession } from '../session/session.js';
import { behindJson, behindWarning } from './behind.js';
import { incomplete, runOnFile } from './data-file-task.js';
import { openTarget } from './export-target.js';

// Loaded on demand, because other commands need no store.
export const loadTransfer = () => import('../../operations/backup/export-import.js');

/** The server whose data it is. */
type Server = Pick<TransferOptions, 'configPath' | 'nodeId' | 'folder'>;

export async function runExport(session: CliSession, path: string, server: Server): Promise<void> {
  const target = await openTarget(path);
  let unreadable = 0;
  let behind: Behind | undefined;
  try {
    const trailer = await runOnFile(session, path, loadTransfer, async ({ exportData }, signal, progress) =>
      exportData({
        ...server,
        env: process.env,
        signal,
        write: (text) => target.write(text),
        onWarning: (warning) => session.output.note(`Warning: ${withPeriod(warning)}`),
        onBehind: (found) => {
          behind = found;
          session.output.note(behindWarning(found));
        },
        onProgress: (part) => progress.update('exporting', part),
        onUnreadable: () => (unreadable += 1),
      }),
    );
    await target.finish();
    const { counts, sha256 } = trailer;
    // Standard output is used for the data.
    if (path === '-') session.output.note(`Exported ${describeCounts(counts)}.`);
    else
      session.output.print(`Exported ${describeCounts(counts)} to ${path}.`, {
        exported: path,
        ...counts,
        ...(unreadable > 0 && { unreadable }),
        ...behindJson(behind),
        sha256,
      });
  } catch (error) {
    await target.discard();
    throw error;
  }
  if (unreadable > 0) throw incomplete(amount(unreadable, 'uploaded file'));
}

export function describeCounts({ accounts, conversations, messages }: Counts): string {
  const parts = [
    amount(accounts, 'account'),
    amount(conversations, 'conversation'),
    amount(messages, 'message'),
  ];
  return `${parts.slice(0, 2).join(', ')} and ${parts[2] ?? ''}`;
}
