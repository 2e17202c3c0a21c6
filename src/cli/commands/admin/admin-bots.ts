import type { Command } from 'commander';
import type { BotCredential, BotMaker } from '../../../client/rpc/bot-admin-client.js';
import { printable } from '../../../client/display-text/printable.js';
import { BotAdminClient } from '../../../client/rpc/bot-admin-client.js';
import { iso } from '../../json/iso-time.js';
import { localTime } from '../../output/lines.js';
import { administrate, commandsOf } from '../../session/admin-session.js';
import { confirm } from '../../session/confirmation.js';

/** Adds `bots` and `revoke-tokens` to `admin`. */
export function addBotAdminCommands(admin: Command): void {
  const command = commandsOf(admin);
  command('bots', 'list all bots with their makers, groups and last use', 'bots').action(
    administrate(async ({ client, session: { output } }) => {
      const bots = await BotAdminClient.of(client).list();
      for (const { username, maker, groups, useTime, credentials } of bots) {
        const use = useTime === null ? 'no use known' : `last used ${localTime(useTime)}`;
        const head = printable(
          `${username}  ${makerText(maker)}  ${use}  in ${groups.join(', ') || 'no group'}`,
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
  command('revoke-tokens', "end all bots' tokens and hooks that a person has made", 'revoke-tokens ann')
    .argument('<person>', 'a username')
    .option('--id', 'the person is the id of a deleted account, as shown by bots')
    .option('--yes', 'do not ask')
    .action(
      administrate<{ id?: boolean; yes?: boolean }>(
        async ({ client, session }, [person = ''], { id, yes }) => {
          const what = `all tokens and hooks that ${printable(person)} has made`;
          await confirm(session, { question: `End ${what}?`, effect: `this ends ${what}`, yes });
          const { revoked, unknown } = await BotAdminClient.of(client).revoke(
            id ? { accountId: person } : { username: person },
          );
          const lines = [`Tokens and hooks ended: ${revoked.length}`, ...revoked.map(credentialLine)];
          if (unknown.length > 0)
            lines.push('These still work, because their maker is unknown:', ...unknown.map(credentialLine));
          session.output.print(lines.join('\n'), {
            revoked: revoked.map(credentialJson),
            unknown: unknown.map(credentialJson),
          });
        },
      ),
    );
}

function makerText(maker: BotMaker | undefined): string {
  return maker ? `made by ${maker.username || `the deleted account ${maker.accountId}`}` : 'maker unknown';
}

function credentialLine({ bot, isHook, name, maker }: BotCredential): string {
  return printable(`  ${isHook ? 'hook to' : 'token'} ${name} of ${bot}, ${makerText(maker)}`);
}

function makerJson(maker: BotMaker | undefined): object | null {
  return maker ? { account_id: maker.accountId, username: maker.username } : null;
}

function credentialJson({ bot, isHook, name, maker }: BotCredential): object {
  return { bot, kind: isHook ? 'hook' : 'token', name, maker: makerJson(maker) };
}
