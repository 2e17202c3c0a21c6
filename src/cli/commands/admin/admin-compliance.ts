import type { Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import { findManaged, findManagedGroup } from '../../../client/lookup/find-managed.js';
import { groupName } from '../../../client/rules/conversation-names.js';
import type { LegalHold } from '../../../client/types.js';
import { shownName } from '../../arguments/target.js';
import { wholeNumber } from '../../arguments/whole-number.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { writeAccountFile } from '../../files/account-export.js';
import { iso } from '../../json/iso-time.js';
import { localTime, table } from '../../output/lines.js';
import { administrate, commandsOf } from '../../session/admin-session.js';

export const anyGroup = `a group: '#ops', '#"Night shift"', or id: and its id`;

/** Adds the commands that laws ask for to `admin`. */
export function addComplianceCommands(admin: Command): void {
  const command = commandsOf(admin);

  command(
    'export',
    'write everything that the service stores about somebody to a file, with their messages',
    'export ben ben.jsonl',
  )
    .argument('<username>', "the account's username")
    .argument('<file>', 'the file to create; - is standard output')
    .action(
      administrate(async ({ admin: calls, session }, [username = '', file = '']) => {
        await writeAccountFile(session, file, username, (signal) => calls.accountFile(username, { signal }));
      }),
    );

  command(
    'hold',
    'keep all data of somebody or of a group, even what they delete; or list these legal holds',
    'hold ben',
    "hold '#ops' --end",
    'hold',
  )
    .argument('[name]', `a username, or ${anyGroup}`)
    .option('--end', 'end the hold, and erase what was deleted meanwhile')
    .action(
      administrate<{ readonly end?: boolean }>(
        async ({ admin: calls, session }, [name = ''], { end = false }) => {
          const { output, options } = session;
          if (name !== '') {
            const hasChanged = await calls.setHold(await findManaged(calls, name), !end);
            output.print(printable(holdLine(name, !end, hasChanged)), { name, held: !end });
            return;
          }
          if (end) throw new CliError(exitStatus.usage, 'give the account or group whose hold should end');
          const holds = await calls.listHolds();
          if (options.json) for (const one of holds) output.print('', holdJson(one));
          else if (holds.length > 0) output.print(table(holds.map(row)), {});
          else output.note('There are no legal holds.');
        },
      ),
    );

  command(
    'retention',
    'delete the messages of a group after some days, whatever its owners have chosen',
    "retention '#ops' 30",
    "retention '#ops' 0",
  )
    .argument('<group>', anyGroup)
    .argument('<days>', 'how long messages are kept; 0: its owners can choose again', wholeNumber)
    .action(
      administrate(async ({ admin: calls, session }, [name = '', days = '']) => {
        const count = Number(days);
        await calls.setRetention(await findManagedGroup(calls, name), count);
        const line =
          count === 0
            ? `${name} keeps messages as the server does, or as its owners choose.`
            : `${name} keeps messages for ${count === 1 ? '1 day' : `${count} days`}. Its owners cannot change that.`;
        session.output.print(printable(line), { name, retention_days: count });
      }),
    );
}

/** `hasChanged`: false if there was such a hold already, or none to end. */
export function holdLine(name: string, held: boolean, hasChanged: boolean): string {
  if (held)
    return hasChanged
      ? `${name} is under a legal hold: nothing is erased from now on.`
      : `${name} was under a legal hold already, which goes on.`;
  return hasChanged ? `The legal hold on ${name} has ended.` : `There was no legal hold on ${name}.`;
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
