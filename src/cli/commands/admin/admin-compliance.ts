import type { Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import { findManaged, findManagedGroup } from '../../../client/lookup/find-managed.js';
import { groupName } from '../../../client/rules/conversation-names.js';
import type { LegalHold } from '../../../client/types.js';
import { isEncrypted } from '../../../model/content/encryption.js';
import { shownName } from '../../arguments/target.js';
import { wholeNumber } from '../../arguments/whole-number.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { writeAccountFile } from '../../files/account-export.js';
import { iso } from '../../json/iso-time.js';
import { localTime, table } from '../../output/lines.js';
import { administrate, commandsOf } from '../../session/admin-session.js';

export const anyGroup = "a channel: '#ops', '#\"Night shift\"' or id:ID";

const encryptedNote =
  "A hold keeps end-to-end encrypted messages only in encrypted form. Admins can't read them.";

/** Adds the commands that laws ask for to `admin`. */
export function addComplianceCommands(admin: Command): void {
  const command = commandsOf(admin);

  command(
    'export',
    "export all of a person's data to a file, including their messages",
    'export ben ben.jsonl',
  )
    .argument('<username>', "the account's username")
    .argument('<file>', 'the file to create, or - for standard output')
    .action(
      administrate(async ({ admin: calls, session }, [username = '', file = '']) => {
        await writeAccountFile(session, file, username, (signal) => calls.accountFile(username, { signal }));
      }),
    );

  command(
    'hold',
    'list legal holds, or place a hold on a person or channel to preserve deleted data',
    'hold ben',
    "hold '#ops' --end",
    'hold',
  )
    .argument('[name]', `a username, or ${anyGroup}`)
    .option('--end', 'release the hold, and erase the deleted data that it preserved')
    .addHelpText('after', `\n${encryptedNote}`)
    .action(
      administrate<{ readonly end?: boolean }>(
        async ({ admin: calls, session }, [name = ''], { end = false }) => {
          const { output, options } = session;
          if (name !== '') {
            const hasChanged = await calls.setHold(await findManaged(calls, name), !end);
            output.print(printable(holdLine(name, !end, hasChanged)), { name, held: !end });
            if (!end && hasEncrypted(await calls.listHolds())) output.note(encryptedNote);
            return;
          }
          if (end) throw new CliError(exitStatus.usage, '--end needs a username or a channel');
          const holds = await calls.listHolds();
          if (options.json) for (const one of holds) output.print('', holdJson(one));
          else if (holds.length > 0) output.print(table(holds.map(row)), {});
          else output.note('There are no legal holds.');
          if (hasEncrypted(holds)) output.note(encryptedNote);
        },
      ),
    );

  command(
    'retention',
    "set how long a channel keeps messages, overriding its owners' setting",
    "retention '#ops' 30",
    "retention '#ops' 0",
  )
    .argument('<channel>', anyGroup)
    .argument(
      '<days>',
      "how many days to keep messages; 0 lets the channel's owners decide again",
      wholeNumber,
    )
    .action(
      administrate(async ({ admin: calls, session }, [name = '', days = '']) => {
        const count = Number(days);
        await calls.setRetention(await findManagedGroup(calls, name), count);
        const line =
          count === 0
            ? `${name} now keeps messages for as long as its owners choose. If they set no limit, the server's limit applies.`
            : `${name} now keeps messages for ${count === 1 ? '1 day' : `${count} days`}. Its owners can't change this.`;
        session.output.print(printable(line), { name, retention_days: count });
      }),
    );
}

/** `hasChanged`: false if there was such a hold already, or none to end. */
export function holdLine(name: string, held: boolean, hasChanged: boolean): string {
  if (held)
    return hasChanged
      ? `Placed a legal hold on ${name}. None of its data will be erased.`
      : `${name} is already under a legal hold.`;
  return hasChanged ? `Released the legal hold on ${name}.` : `There was no legal hold on ${name}.`;
}

function hasEncrypted(holds: readonly LegalHold[]): boolean {
  return holds.some(({ id }) => isEncrypted(id));
}

/** A deleted group is found by its id alone. */
function row(hold: LegalHold): readonly string[] {
  return [
    shownName(nameOf(hold)),
    `since ${localTime(hold.createTime)}`,
    hold.kind === 'account' ? hold.id : `id:${hold.id}`,
  ];
}

/** As an argument can give it. */
function nameOf({ kind, name }: LegalHold): string {
  return kind === 'account' || name.startsWith('#') ? name : groupName({ handle: '', title: name });
}

function holdJson({ kind, id, name, createTime }: LegalHold) {
  return { name, held: true, kind, id, create_time: iso(createTime) };
}
