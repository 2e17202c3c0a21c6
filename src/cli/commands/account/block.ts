import type { Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import { BlockClient } from '../../../client/rpc/block-client.js';
import { collect } from '../../arguments/pages.js';
import { iso } from '../../json/iso-time.js';
import { localTime, table } from '../../output/lines.js';
import { act, examples } from '../../session/command.js';

export function addBlockCommands(program: Command): void {
  program
    .command('block')
    .argument('<username>', 'the person to block')
    .description('block someone without telling them')
    .addHelpText(
      'after',
      `
You won't get their new direct messages or mentions, and they can't add you to
channels. You can't message them either.
${examples('holdfast block ben')}`,
    )
    .action(
      act(async (session, [username = '']) => {
        const { client } = await session.loggedIn();
        await BlockClient.of(client).block(username);
        const name = printable(username);
        session.output.print(`Blocked ${name}. They won't be told.`, { username, blocked: true });
        session.output.note(`To undo: ${session.output.commandLine(`unblock ${name}`)}`);
      }),
    );

  program
    .command('unblock')
    .argument('<username>', 'the person to unblock')
    .description('unblock someone; messages they sent while blocked stay hidden')
    .addHelpText('after', examples('holdfast unblock ben'))
    .action(
      act(async (session, [username = '']) => {
        const { client } = await session.loggedIn();
        await BlockClient.of(client).unblock(username);
        session.output.print(`Unblocked ${printable(username)}.`, { username, blocked: false });
      }),
    );

  program
    .command('blocked')
    .description('list the people you have blocked')
    .addHelpText('after', examples('holdfast blocked'))
    .action(
      act(async (session) => {
        const { client } = await session.loggedIn();
        const calls = BlockClient.of(client);
        const { items } = await collect({ limit: Infinity }, async (request) => calls.list(request));
        if (session.options.json) {
          for (const { accountId, username, createTime } of items)
            session.output.print('', { account_id: accountId, username, create_time: iso(createTime) });
        } else if (items.length === 0) session.output.note("You haven't blocked anyone.");
        else {
          const rows = items.map(({ username, createTime }) => [printable(username), localTime(createTime)]);
          session.output.print(table(rows), {});
        }
      }),
    );
}
