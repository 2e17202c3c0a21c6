import type { Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import { serverClock } from '../../../client/transport/server-clock.js';
import type { Invitation } from '../../../client/types.js';
import { programName } from '../../../platform/text/program-name.js';
import { shellWord } from '../../../platform/text/shell-word.js';
import { day } from '../../../platform/time/durations.js';
import { groupFrom, groupHelp, nameOf } from '../../arguments/group-argument.js';
import { countFrom1 } from '../../arguments/whole-number.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { invitationJson } from '../../json/group-json.js';
import { localTime, table } from '../../output/lines.js';
import { act, examples } from '../../session/command.js';

/** The clocks of this machine and of the server can differ. */
const margin = 60_000;
/** The number of characters of an id that people have to type. */
const shownId = 8;

type InviteOptions = { readonly uses?: number; readonly days?: number; readonly withHistory?: boolean };

/** Adds the commands for invitations to `group`. */
export function addInvitationCommands(group: Command): void {
  group
    .command('invite')
    .argument('<channel>', groupHelp)
    .option('--uses <count>', 'how many people can use the link (default: no limit)', countFrom1)
    .option('--days <count>', 'days until the link expires, up to 30 (default: 7)', countFrom1)
    .option('--with-history', 'let people who join with the link read all the earlier messages that you can')
    .description('create an invite link to a channel')
    .addHelpText(
      'after',
      examples("holdfast channel invite '#ops'", "holdfast channel invite '#ops' --uses 1 --days 1"),
    )
    .action(
      act<InviteOptions>(async (session, [argument = ''], { uses, days, withHistory = false }) => {
        const { client } = await session.loggedIn();
        const found = await groupFrom(client, argument);
        const invitation = await client.groups.createInvitation({
          conversationId: found.id,
          maxUses: uses,
          expireTime: days === undefined ? undefined : serverClock.time() + days * day - margin,
          allHistory: withHistory,
        });
        const link = linkOf(invitation);
        session.output.print(printable(link), invitationJson(invitation));
        const who = uses === undefined ? 'Anyone' : uses === 1 ? 'One person' : `Up to ${uses} people`;
        const until = localTime(invitation.expireTime);
        session.output.note(
          `${who} can use this link to join ${printable(nameOf(found))}. The link expires on ${until}. To join, run: ` +
            `${programName()} channel join ${shellWord(link)}`,
        );
      }),
    );

  group
    .command('invitations')
    .argument('<channel>', groupHelp)
    .description("list your active invite links; moderators see everyone's")
    .addHelpText('after', examples("holdfast channel invitations '#ops'"))
    .action(
      act(async (session, [argument = '']) => {
        const { client } = await session.loggedIn();
        const { id } = await groupFrom(client, argument);
        const invitations = await client.groups.listInvitations(id);
        if (session.options.json)
          for (const one of invitations) session.output.print('', invitationJson(one));
        else if (invitations.length > 0) session.output.print(table(invitations.map(row)), {});
        else session.output.note('There are no active invite links.');
      }),
    );

  group
    .command('revoke')
    .argument('<channel>', groupHelp)
    .argument(
      '<invitation>',
      'the link, or its ID as shown by "channel invitations"; use \'all\' to revoke every link',
    )
    .description('revoke an invite link')
    .addHelpText(
      'after',
      examples("holdfast channel revoke '#ops' q3Zt81Xw", "holdfast channel revoke '#ops' all"),
    )
    .action(
      act(async (session, [argument = '', which = '']) => {
        const { client } = await session.loggedIn();
        const { id: conversationId } = await groupFrom(client, argument);
        const known = await client.groups.listInvitations(conversationId);
        const ended = which === 'all' ? known : [find(known, which)];
        for (const { id: invitationId } of ended) {
          await client.groups.revokeInvitation({ conversationId, invitationId });
          session.output.print(`Revoked the invite link ${printable(invitationId.slice(0, shownId))}.`, {
            revoked: invitationId,
          });
        }
        if (ended.length === 0) session.output.note('There are no active invite links.');
      }),
    );
}

/** Servers that do not know their own address return a link without a host. */
function linkOf({ link, code }: Invitation): string {
  return link.startsWith('/') ? code : link;
}

function row({ id, expireTime, maxUses, uses, creator }: Invitation): readonly string[] {
  const used = maxUses === 0 ? `used ${uses} times` : `used ${uses} of ${maxUses} times`;
  return [
    printable(id.slice(0, shownId)),
    `until ${localTime(expireTime)}`,
    used,
    `by ${printable(creator)}`,
  ];
}

function find(known: readonly Invitation[], which: string): Invitation {
  const found = known.filter(({ id, code }) => id.startsWith(which) || which.endsWith(code));
  const [one] = found;
  if (!one) throw new CliError(exitStatus.refused, `No active invite link has the ID ${which}.`);
  if (found.length === 1) return one;
  throw new CliError(exitStatus.usage, `More than one ID starts with ${which}. Type more characters.`);
}
