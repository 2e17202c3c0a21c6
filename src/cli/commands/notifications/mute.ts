import type { Command } from 'commander';
import type { ChatClient } from '../../../client/chat-client.js';
import { serverClock } from '../../../client/transport/server-clock.js';
import type { Conversation, Notifications } from '../../../client/types.js';
import { shellWord } from '../../../platform/text/shell-word.js';
import { duration } from '../../arguments/duration.js';
import { findTarget, whoHelp } from '../../arguments/target.js';
import { notificationsJson } from '../../json/chat-json.js';
import { localTime } from '../../output/lines.js';
import { act, examples } from '../../session/command.js';
import type { CliSession } from '../../session/session.js';

export function addMuteCommands(program: Command): void {
  program
    .command('mute')
    .argument('<who>', whoHelp)
    .option(
      '--for <time>',
      'how long to mute it, such as 30m, 8h, 2d or 1w (default: until you unmute it)',
      duration,
    )
    .option('--mentions', 'keep notifications on for mentions')
    .description('mute a conversation on all your devices')
    .addHelpText('after', examples('holdfast mute bob --for 8h', "holdfast mute '#ops' --mentions"))
    .action(
      act<{ for?: number; mentions?: boolean }>(async (session, [who = ''], { for: time, mentions }) => {
        const { client } = await session.loggedIn();
        const conversation = await mutable(client, who);
        const level = mentions ? 'mentions' : 'none';
        const notifications: Notifications =
          time === undefined ? { level } : { level, until: serverClock.time() + time };
        await client.setNotifications(conversation, notifications);
        const until = notifications.until === undefined ? '' : ` until ${localTime(notifications.until)}`;
        const line = mentions ? `${who} is muted${until}, except for mentions.` : `${who} is muted${until}.`;
        session.output.print(`${line}${blockHint(session, who, conversation)}`, {
          conversation_id: conversation.id,
          notifications: notificationsJson(notifications),
        });
      }),
    );

  program
    .command('unmute')
    .argument('<who>', whoHelp)
    .description('unmute a conversation')
    .addHelpText('after', examples('holdfast unmute bob'))
    .action(
      act(async (session, [who = '']) => {
        const { client } = await session.loggedIn();
        const conversation = await mutable(client, who);
        await client.setNotifications(conversation, undefined);
        session.output.print(`${who} is no longer muted.`, {
          conversation_id: conversation.id,
          notifications: null,
        });
      }),
    );
}

/** Also somebody to whom the user has not written yet. */
async function mutable(client: ChatClient, who: string): Promise<Conversation> {
  return client.getConversation(await findTarget(client, who), { unopened: true });
}

/** For somebody who writes in groups only. */
function blockHint({ output }: CliSession, who: string, { headSeq, group }: Conversation): string {
  if (headSeq > 0 || group) return '';
  return ` To also hide ${who}'s messages in channels: ${output.commandLine(`block ${shellWord(who)}`)}`;
}
