import { randomBytes } from 'node:crypto';
import type { Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import { ScheduledClient, type ScheduledMessage } from '../../../client/rpc/scheduled-client.js';
import { serverClock } from '../../../client/transport/server-clock.js';
import { findTarget, shownName, whoHelp } from '../../arguments/target.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { iso } from '../../json/iso-time.js';
import { namesOf } from '../../output/conversation-names.js';
import { localTime, shortened, table } from '../../output/lines.js';
import { act, examples } from '../../session/command.js';
import { textToSend } from '../../session/text-input.js';
import { sendTimeOf, withWholeTime } from '../../arguments/send-time.js';

/** Commands for messages that the servers send later. */
export function addScheduledCommands(program: Command): void {
  program
    .command('schedule')
    .argument('<who>', whoHelp)
    .argument('<time>', "when to send it: 30m, 2h, 9:00, tomorrow 9:00, monday 9:00 or '2027-01-04 9:00'")
    .argument('[text...]', 'the message, or - for standard input')
    .description('schedule a message; it is sent even if you are offline')
    .addHelpText(
      'after',
      examples('holdfast schedule bob 9:00 Good morning', "holdfast schedule '#ops' 2h Check the backup"),
    )
    .action(
      act(async (session, [who = '', typed = '', ...rest]) => {
        const [time, words] = withWholeTime(typed, rest);
        const sendTime = sendTimeOf(time, serverClock.time());
        const text = await textToSend(session, words);
        const { client } = await session.loggedIn();
        const request = {
          id: randomBytes(6).toString('hex'),
          target: await findTarget(client, who),
          text,
          sendTime,
        };
        const message = await ScheduledClient.of(client).schedule(request);
        const cancel = session.output.commandLine(`unschedule ${message.id}`);
        session.output.print(
          `Scheduled for ${localTime(sendTime)}: ${shortened(printable(text), 60)}\nTo cancel it: ${cancel}`,
          scheduledJson(message),
        );
      }),
    );

  program
    .command('scheduled')
    .description('list your scheduled messages, soonest first')
    .addHelpText('after', examples('holdfast scheduled'))
    .action(
      act(async (session) => {
        const { client } = await session.loggedIn();
        const messages = await ScheduledClient.of(client).list();
        if (session.options.json) for (const one of messages) session.output.print('', scheduledJson(one));
        else if (messages.length === 0) session.output.note('You have no scheduled messages.');
        else {
          const names = await namesOf(client, messages);
          session.output.print(table(messages.map((one, i) => scheduledRow(one, names[i] ?? ''))), {});
          if (messages.some(({ refusal }) => refusal)) {
            const { output } = session;
            output.note(
              `To send one now: ${output.commandLine('reschedule ID now')}\nTo send it later, replace "now" with a time.`,
            );
            output.note(`To delete one: ${output.commandLine('unschedule ID')}`);
          }
        }
      }),
    );

  program
    .command('reschedule')
    .argument('<id>', 'the message ID, as shown by "scheduled"')
    .argument(
      '<time...>',
      'the new time, in any form that "schedule" accepts; use \'now\' to send it right away',
    )
    .description('send a scheduled message now or at a different time')
    .addHelpText(
      'after',
      examples('holdfast reschedule 3f9a1c07b2e4 now', 'holdfast reschedule 3f9a1c07b2e4 tomorrow 9:00'),
    )
    .action(
      act(async (session, [id = '', ...words]) => {
        const time = words.join(' ');
        const sendTime = time.toLowerCase() === 'now' ? 'now' : sendTimeOf(time, serverClock.time());
        const { client } = await session.loggedIn();
        const message = await ScheduledClient.of(client).update(id, { sendTime });
        const when = sendTime === 'now' ? 'Sending now' : `Scheduled for ${localTime(sendTime)}`;
        session.output.print(`${when}: ${shortened(printable(message.text), 60)}`, scheduledJson(message));
      }),
    );

  program
    .command('unschedule')
    .argument('<id>', 'the message ID, as shown by "scheduled"')
    .description('cancel a scheduled message')
    .addHelpText('after', examples('holdfast unschedule 3f9a1c07b2e4'))
    .action(
      act(async (session, [id = '']) => {
        const { client } = await session.loggedIn();
        if (!(await ScheduledClient.of(client).cancel(id))) {
          throw new CliError(
            exitStatus.refused,
            'This message is no longer scheduled. It was already sent or canceled.',
          );
        }
        session.output.print('Canceled.', { id, cancelled: true });
      }),
    );
}

function scheduledRow(
  { id, username, sendTime, text, refusal }: ScheduledMessage,
  name: string,
): readonly string[] {
  const shown = shortened(printable(text), 60);
  const to = username === '' ? name : shownName(username);
  return [
    id,
    to,
    localTime(sendTime),
    refusal ? `${shown} (not sent: ${printable(refusal.message)})` : shown,
  ];
}

function scheduledJson({ id, conversationId, sendTime, text, refusal }: ScheduledMessage) {
  return {
    id,
    conversation_id: conversationId,
    send_time: iso(sendTime),
    text,
    refusal: refusal?.reason ?? null,
  };
}
