import type { Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import { BotAdminClient, type BotCredential, type BotMaker } from '../../../client/rpc/bot-admin-client.js';
import { iso } from '../../json/iso-time.js';
import { localTime } from '../../output/lines.js';
import { administrate, commandsOf } from '../../session/admin-session.js';
import { confirm } from '../../session/confirmation.js';

/** Adds `bots` and `revoke-tokens` to `admin`. */
export function addBotAdminCommands(admin: Command): void {
  const command = commandsOf(admin);
  command('bots', 'list all bots with their creator, channels and last use', 'bots').action(
    administrate(async ({ client, session: { output } }) => {
      const bots = await BotAdminClient.of(client).list();
      for (const { username, maker, groups, useTime, credentials } of bots) {
        const use = useTime === null ? 'no recorded use' : `last used ${localTime(useTime)}`;
        const head = printable(
          `${username}  ${makerText(maker)}  ${use}  in ${groups.join(', ') || 'no channel'}`,
        );
        output.print([head, ...credentials.map(credentialLine)].join('\n'), {
          username,
          maker: makerJson(maker),
          groups,
          use_time: useTime === null ? null : iso(useTime),
          credentials: credentials.map(credentialJson),
        });
      }
      if (bots.length === 0) output.note('There are no bots.');
    }),
  );
  command(
    'revoke-tokens',
    'revoke all bot tokens and outgoing webhooks that a person created',
    'revoke-tokens ann',
  )
    .argument('<person>', 'a username')
    .option('--id', 'for a deleted account: <person> is the account ID shown by "admin bots"')
    .option('--yes', 'skip the confirmation')
    .action(
      administrate<{ id?: boolean; yes?: boolean }>(
        async ({ client, session }, [person = ''], { id, yes }) => {
          const what = `all tokens and outgoing webhooks that ${printable(person)} created`;
          await confirm(session, { question: `Revoke ${what}?`, effect: `This revokes ${what}`, yes });
          const { revoked, unknown } = await BotAdminClient.of(client).revoke(
            id ? { accountId: person } : { username: person },
          );
          const lines = [
            `Tokens and outgoing webhooks revoked: ${revoked.length}`,
            ...revoked.map(credentialLine),
          ];
          if (unknown.length > 0)
            lines.push(
              'These were not revoked, because their creator is unknown:',
              ...unknown.map(credentialLine),
            );
          session.output.print(lines.join('\n'), {
            revoked: revoked.map(credentialJson),
            unknown: unknown.map(credentialJson),
          });
        },
      ),
    );
}

function makerText(maker: BotMaker | undefined): string {
  return maker
    ? `created by ${maker.username || `the deleted account ${maker.accountId}`}`
    : 'creator unknown';
}

function credentialLine({ bot, isHook, name, maker, creatorGone }: BotCredential): string {
  const line = printable(`  ${bot}: ${isHook ? 'webhook to' : 'token'} ${name}, ${makerText(maker)}`);
  return creatorGone ? `${line} (can't read, because its creator no longer has access)` : line;
}

function makerJson(maker: BotMaker | undefined): object | null {
  return maker ? { account_id: maker.accountId, username: maker.username } : null;
}

function credentialJson({ bot, isHook, name, maker, creatorGone }: BotCredential): object {
  return {
    bot,
    kind: isHook ? 'hook' : 'token',
    name,
    maker: makerJson(maker),
    ...(creatorGone && { creator_gone: true }),
  };
}
