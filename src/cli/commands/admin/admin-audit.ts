import type { Command } from 'commander';
import { auditEntryJson, auditWords } from '../../../client/display-text/audit-entry.js';
import { printable } from '../../../client/display-text/printable.js';
import type { AuditEntry } from '../../../client/types.js';
import { partOf, withListOptions, type ListOptions } from '../../arguments/list-options.js';
import { eachOf } from '../../arguments/pages.js';
import { localTime } from '../../output/lines.js';
import { administrate, commandsOf } from '../../session/admin-session.js';

type AuditOptions = ListOptions & { readonly signIns: boolean };

export function addAuditCommand(admin: Command): void {
  withListOptions(
    commandsOf(admin)(
      'audit',
      'show the audit log, newest first',
      'audit',
      'audit ben --no-sign-ins',
      'audit --all --json > audit.jsonl',
    ).argument('[username]', 'only show entries by or about this person'),
    50,
  )
    .option('--no-sign-ins', 'hide sign-ins and sign-in attempts')
    .action(
      administrate<AuditOptions>(async ({ admin: calls, session }, [username = ''], options) => {
        const { signIns } = options;
        let count = 0;
        const next = await eachOf(
          partOf(options),
          (request) => calls.listAuditLog({ username, actsOnly: !signIns, ...request }),
          (entry) => {
            count += 1;
            session.output.print(line(entry), auditEntryJson(entry));
          },
        );
        if (count === 0 && next === '') session.output.note('No audit log entries found.');
        const words = ['admin audit', username, signIns ? '' : '--no-sign-ins', `--limit ${options.limit}`];
        session.output.more(words.filter(Boolean).join(' '), next);
      }),
    );
}

function line(entry: AuditEntry): string {
  const { time, by, actor, address, action, subject } = entry;
  const { before, after, often } = auditWords(entry);
  const who = by === 'operator' ? `${actor || 'somebody'} (on the server)` : actor || '(not signed in)';
  const change = [before, after]
    .filter(Boolean)
    .join(/^(message|report|bot)\./.test(action) ? ' in ' : ' → ');
  const parts = [
    localTime(time),
    who,
    action,
    subject === actor ? '' : subject,
    change,
    often,
    address === '' ? '' : `from ${address}`,
  ];
  return parts
    .filter(Boolean)
    .map((part) => printable(part))
    .join('  ');
}
