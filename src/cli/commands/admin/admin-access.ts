import { Argument, Option } from 'commander';
import type { Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import { serverClock } from '../../../client/transport/server-clock.js';
import type { ServiceInvitation, ServiceRole, ServiceSettings } from '../../../client/types.js';
import { countFrom1, wholeNumber } from '../../arguments/whole-number.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { serviceInvitationJson, serviceSettingsJson } from '../../json/admin-json.js';
import { iso } from '../../json/iso-time.js';
import { localTime, table } from '../../output/lines.js';
import { administrate, commandsOf } from '../../session/admin-session.js';
import { serviceRoles } from '../import/service-roles.js';
import { groupReference } from './admin-setup.js';

const day = 86_400_000;
/** The clocks of this machine and of the server can differ. */
const margin = 60_000;
/** The number of characters of an id that people have to type. */
const shownId = 8;

const meanings: Readonly<Record<ServiceSettings['registration'], string>> = {
  open: 'Everybody who reaches a server can create an account',
  invited: 'Only people with an invitation can create an account',
  closed: 'Only administrators can create accounts',
};

const factorRules: Readonly<Record<ServiceSettings['secondFactor'], string>> = {
  optional: 'Everybody can choose whether to use a second factor.',
  administrators: 'Owners and administrators need a second factor to log in.',
  everybody: 'Everybody needs a second factor to log in.',
};

/** The command that creates accounts nevertheless. */
const ways = { open: undefined, invited: 'admin invite', closed: 'admin create NAME' } as const;

type SettingOptions = {
  readonly maxDays?: number;
  readonly maxUses?: number;
  readonly logDays?: number;
};
type InviteOptions = {
  readonly uses?: number;
  readonly days?: number;
  readonly role?: ServiceRole;
  readonly group?: readonly string[];
};

/** Adds the commands that decide who gets in to `admin`. */
export function addAccessCommands(admin: Command): void {
  const command = commandsOf(admin);

  command(
    'registration',
    'show or change who can create an account',
    'registration',
    'registration invited --max-days 7 --max-uses 1',
  )
    .addArgument(
      new Argument('[who]', 'everybody, people with an invitation, or only administrators').choices(
        Object.keys(meanings),
      ),
    )
    .option('--max-days <count>', 'how long invitations are valid at most, also those to groups', countFrom1)
    .option('--max-uses <count>', 'how many people can use one at most; 0 for any number', wholeNumber)
    .option('--log-days <count>', 'how long the audit log is kept', countFrom1)
    .action(
      administrate<SettingOptions>(async ({ admin: calls, session }, [who], options) => {
        const registration = who as ServiceSettings['registration'] | undefined;
        const { maxDays: invitationDays, maxUses: invitationUses, logDays } = options;
        const wanted = { registration, invitationDays, invitationUses, logDays };
        const isChange = Object.values(wanted).some((value) => value !== undefined);
        const settings = isChange ? await calls.updateSettings(wanted) : await calls.settings();
        const uses =
          settings.invitationUses === 0 ? 'any number of people' : `${settings.invitationUses} people`;
        const way = ways[settings.registration];
        const lines = [
          `${meanings[settings.registration]}${way === undefined ? '.' : `: ${session.output.commandLine(way)}`}`,
          `Invitations are valid for ${settings.invitationDays} days at most, for ${uses}.`,
          `The audit log is kept for ${settings.logDays} days.`,
        ];
        session.output.print(lines.join('\n'), serviceSettingsJson(settings));
      }),
    );

  command(
    'second-factor',
    'show or change who needs a second factor to log in',
    'second-factor',
    'second-factor administrators',
  )
    .addArgument(
      new Argument('[who]', 'nobody (optional), owners and administrators, or everybody').choices(
        Object.keys(factorRules),
      ),
    )
    .action(
      administrate(async ({ admin: calls, session }, [who]) => {
        const secondFactor = who as ServiceSettings['secondFactor'] | undefined;
        const settings = await (secondFactor ? calls.updateSettings({ secondFactor }) : calls.settings());
        session.output.print(factorRules[settings.secondFactor], serviceSettingsJson(settings));
        if (secondFactor && secondFactor !== 'optional') {
          const until = localTime(settings.secondFactorTime + 7 * day);
          session.output.note(
            `They have until ${until} to set it up. After that, the next login helps them with it.`,
          );
        }
      }),
    );

  command(
    'invite',
    'print a link with which somebody can create an account',
    'invite',
    'invite --uses 20 --days 2',
    "invite --role guest --group '#project'",
  )
    .option('--uses <count>', 'how many people can use it; by default one', countFrom1)
    .option('--days <count>', 'how long it is valid; by default 7', countFrom1)
    .addOption(new Option('--role <role>', 'their role; by default member').choices(serviceRoles))
    .option('--group <groups...>', "groups that they join: each a '#handle' or an id")
    .action(
      administrate<InviteOptions>(async ({ admin: calls, session }, _, { uses, days, role, group }) => {
        // Any response tells the service's time.
        if (days !== undefined) await calls.settings();
        const expireTime = days === undefined ? undefined : serverClock.time() + days * day - margin;
        const invitation = await calls.createInvitation({
          maxUses: uses,
          expireTime,
          role,
          groups: group?.map(groupReference),
        });
        const { link, maxUses } = invitation;
        session.output.print(printable(link), { ...serviceInvitationJson(invitation), link });
        const who = maxUses === 1 ? 'One person' : `${maxUses} people`;
        session.output.note(
          `${who} can create an account with this link until ${localTime(invitation.expireTime)}.`,
        );
      }),
    );

  command('invitations', 'list the invitations that are still valid', 'invitations').action(
    administrate(async ({ admin: calls, session }) => {
      const invitations = await calls.listInvitations();
      if (session.options.json)
        for (const one of invitations) session.output.print('', serviceInvitationJson(one));
      else if (invitations.length > 0) session.output.print(table(invitations.map(row)), {});
      else session.output.note('There are no invitations.');
    }),
  );

  command('revoke', 'end an invitation', 'revoke q3Zt81Xw', 'revoke all')
    .argument('<invitation>', "its id, as shown by invitations; 'all' revokes every one")
    .action(
      administrate(async ({ admin: calls, session }, [which = '']) => {
        const known = await calls.listInvitations();
        const ended = which === 'all' ? known : [find(known, which)];
        for (const { id } of ended) {
          await calls.revokeInvitation(id);
          const line = `The invitation ${printable(id.slice(0, shownId))} has ended.`;
          session.output.print(line, { revoked: id });
        }
        if (ended.length === 0) session.output.note('There are no invitations.');
      }),
    );

  command('reset', 'print a link with which somebody can set a new password, once', 'reset ben')
    .argument('<username>', "the account's username")
    .action(
      administrate(async ({ admin: calls, session }, [username = '']) => {
        const { link, expireTime } = await calls.createResetLink(username);
        session.output.print(printable(link), { username, link, expire_time: iso(expireTime) });
        session.output.note(
          `Give it to ${username} only: whoever has it can take the account, until ${localTime(expireTime)}.`,
        );
      }),
    );
}

function row({ id, creator, expireTime, maxUses, uses, role }: ServiceInvitation): readonly string[] {
  const used = `used ${uses} of ${maxUses} times`;
  return [
    printable(id.slice(0, shownId)),
    `until ${localTime(expireTime)}`,
    used,
    role,
    creator === '' ? '' : `by ${printable(creator)}`,
  ];
}

function find(known: readonly ServiceInvitation[], which: string): ServiceInvitation {
  const found = known.filter(({ id }) => id.startsWith(which));
  const [one] = found;
  if (!one) throw new CliError(exitStatus.refused, `no valid invitation has the id ${which}`);
  if (found.length === 1) return one;
  throw new CliError(exitStatus.usage, `several ids start with ${which}: give more characters`);
}
