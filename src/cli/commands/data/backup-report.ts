import { withPeriod } from '../../../platform/text/with-period.js';
import type { BackupCounts } from '../../../data/backup/backup-line.js';
import { amount } from '../../../platform/text/amount.js';
import type { CliSession } from '../../session/session.js';

export const loadBackup = async () => import('../../../operations/backup/backup.js');

export function warn({ output }: CliSession, warning: string): void {
  output.incomplete(`Warning: ${withPeriod(warning)}`, { warning });
}

/** For the start of a sentence. */
export function sourceName(source: string, snapshot?: string): string {
  if (snapshot !== undefined) return `Snapshot ${snapshot}`;
  return source === '-' ? 'The backup' : source;
}

export function chunks(count: number): string {
  return `${amount(count, 'chunk')} of file data`;
}

export function lacks({ unreadable }: BackupCounts): string {
  return unreadable ? ` It is missing ${chunks(unreadable)}, which could not be read during the backup.` : '';
}

/** Names each lost pack and file. `lines`: those of `MissingContent`. */
export function noteMissing({ output }: CliSession, lines: readonly string[]): void {
  for (const line of lines) output.note(`Not in this backup: ${line}.`);
}

export function missingJson(lines: readonly string[]): { readonly missing?: readonly string[] } {
  return lines.length > 0 ? { missing: lines } : {};
}

export function describe({ accounts, conversations, messages, files, sessions }: BackupCounts): string {
  const parts = [
    amount(accounts, 'account'),
    amount(conversations, 'conversation'),
    amount(messages, 'message'),
    ...(files ? [amount(files, 'file')] : []),
  ];
  return `${parts.join(', ')} and ${amount(sessions, 'session')}`;
}
