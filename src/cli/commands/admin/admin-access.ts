import { Argument, Option, type Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import { serverClock } from '../../../client/transport/server-clock.js';
import type { ServiceInvitation, ServiceRole, ServiceSettings } from '../../../client/types.js';
import { day } from '../../../platform/time/durations.js';
import { countFrom1, wholeNumber } from '../../arguments/whole-number.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { serviceInvitationJson, serviceSettingsJson } from '../../json/admin-json.js';
import { iso } from '../../json/iso-time.js';
import { localTime, table } from '../../output/lines.js';
import { administrate, commandsOf } from '../../session/admin-session.js';
import { serviceRoles } from '../import/service-roles.js';
import { groupReference } from './admin-setup.js';

/** The clocks of this machine and of the server can differ. */
const margin = 60_000;
/** The number of characters of an id that people have to type. */
const shownId = 8;

const meanings: Readonly<Record<ServiceSettings['registration'], string>> = {
  open: 'Anyone who can reach a server can create an account',
  local: "People need an invitation to create an account, except on the server's own machine",
  invited: 'Only people with an invitation can create an account',
  closed: 'Only admins can create accounts',
};

const factorRules: Readonly<Record<ServiceSettings['secondFactor'], string>> = {
  optional: 'Two-factor authentication is optional.',
  administrators: 'Owners and admins must use two-factor authentication.',
  everybody: 'Everyone must use two-factor authentication.',
};

/** The command that creates accounts nevertheless. */
const ways = {
  open: undefined,
  local: 'admin invite',
  invited: 'admin invite',
  closed: 'admin create NAME',
} as const;

type SettingOptions = {
  readonly maxDays?: number;
  readonly maxUses?: number;
  readonly logDays?: number;
};
type InviteOptions = {
  readonly uses?: number;
  readonly days?: number;
  readonly role?: ServiceRole;
  readonly channel?: readonly string[];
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
      new Argument(
        '[who]',
        'who can create an account: "open" (anyone), "invited" (people with an invitation) or "closed" (only admins)',
      ).choices(['open', 'invited', 'closed']),
    )
    .option(
      '--max-days <count>',
      'the maximum number of days that an invitation or channel invite link is valid',
      countFrom1,
    )
    .option('--max-uses <count>', 'the maximum number of uses for an invitation; 0 for no limit', wholeNumber)
    .option('--log-days <count>', 'how many days to keep the audit log', countFrom1)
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
          `An invitation lasts up to ${settings.invitationDays === 1 ? '1 day' : `${settings.invitationDays} days`} and can be used by ${settings.invitationUses === 1 ? 'one person' : uses}.`,
          `The audit log is kept for ${settings.logDays} days.`,
        ];
        session.output.print(lines.join('\n'), serviceSettingsJson(settings));
      }),
    );

  command(
    'second-factor',
    'show or change who must use two-factor authentication',
    'second-factor',
    'second-factor administrators',
  )
    .addArgument(
      new Argument(
        '[who]',
        'who must use it: "optional" (no one), "administrators" (owners and admins) or "everybody" (all accounts)',
      ).choices(Object.keys(factorRules)),
    )
    .action(
      administrate(async ({ admin: calls, session }, [who]) => {
        const secondFactor = who as ServiceSettings['secondFactor'] | undefined;
        const settings = await (secondFactor ? calls.updateSettings({ secondFactor }) : calls.settings());
        session.output.print(factorRules[settings.secondFactor], serviceSettingsJson(settings));
        if (secondFactor && secondFactor !== 'optional') {
          const until = localTime(settings.secondFactorTime + 7 * day);
          session.output.note(
            `The deadline to set it up is ${until}. Anyone who misses the deadline must set it up at their next sign-in.`,
          );
        }
      }),
    );

  command(
    'invite',
    'create an invitation link to the workspace',
    'invite',
    'invite --uses 20 --days 2',
    "invite --role guest --channel '#project'",
  )
    .option('--uses <count>', 'how many people can use the link (default: 1)', countFrom1)
    .option('--days <count>', 'days until the link expires (default: 7)', countFrom1)
    .addOption(
      new Option('--role <role>', 'the role of the new accounts (default: member)').choices(serviceRoles),
    )
    .option(
      '--channel <channels...>',
      "the channels that the new accounts join, each given as '#handle' or an ID",
    )
    .action(
      administrate<InviteOptions>(async ({ admin: calls, session }, _, { uses, days, role, channel }) => {
        // Any response tells the service's time.
        if (days !== undefined) await calls.settings();
        const expireTime = days === undefined ? undefined : serverClock.time() + days * day - margin;
        const invitation = await calls.createInvitation({
          maxUses: uses,
          expireTime,
          role,
          groups: channel?.map(groupReference),
        });
        const { link, maxUses } = invitation;
        session.output.print(printable(link), { ...serviceInvitationJson(invitation), link });
        const who = maxUses === 1 ? 'One person' : `${maxUses} people`;
        session.output.note(
          `${who} can create an account with this link until ${localTime(invitation.expireTime)}.`,
        );
      }),
    );

  command('invitations', 'list active invitations', 'invitations').action(
    administrate(async ({ admin: calls, session }) => {
      const invitations = await calls.listInvitations();
      if (session.options.json)
        for (const one of invitations) session.output.print('', serviceInvitationJson(one));
      else if (invitations.length > 0) session.output.print(table(invitations.map(row)), {});
      else session.output.note('There are no active invitations.');
    }),
  );

  command('revoke', 'revoke an invitation', 'revoke q3Zt81Xw', 'revoke all')
    .argument('<invitation>', 'the ID shown by "admin invitations"; use \'all\' to revoke every invitation')
    .action(
      administrate(async ({ admin: calls, session }, [which = '']) => {
        const known = await calls.listInvitations();
        const ended = which === 'all' ? known : [find(known, which)];
        for (const { id } of ended) {
          await calls.revokeInvitation(id);
          const line = `Revoked the invitation ${printable(id.slice(0, shownId))}.`;
          session.output.print(line, { revoked: id });
        }
        if (ended.length === 0) session.output.note('There are no active invitations.');
      }),
    );

  command('reset', 'create a single-use password reset link', 'reset ben')
    .argument('<username>', "the account's username")
    .action(
      administrate(async ({ admin: calls, session }, [username = '']) => {
        const { link, expireTime } = await calls.createResetLink(username);
        session.output.print(printable(link), { username, link, expire_time: iso(expireTime) });
        session.output.note(
          `Share this link only with ${username}: anyone who has it can take over the account. It expires on ${localTime(expireTime)}.`,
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
  if (!one) throw new CliError(exitStatus.refused, `No active invitation has the ID ${which}.`);
  if (found.length === 1) return one;
  throw new CliError(exitStatus.usage, `More than one ID starts with ${which}. Type more characters.`);
}
