import type { Command } from 'commander';
import { reminderText } from '../../../client/display-text/reminder-text.js';
import { ReminderClient, type ReminderRequest } from '../../../client/rpc/reminder-client.js';
import { serverClock } from '../../../client/transport/server-clock.js';
import { conversationOf, whoHelp } from '../../arguments/target.js';
import { countFrom1 } from '../../arguments/whole-number.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { messageJson } from '../../json/chat-json.js';
import { iso } from '../../json/iso-time.js';
import { namesOf } from '../../output/conversation-names.js';
import { localTime, shortened, table } from '../../output/lines.js';
import { act, examples } from '../../session/command.js';
import { sendTimeOf } from '../../arguments/send-time.js';

export function addReminderCommands(program: Command): void {
  program
    .command('remind')
    .argument('<who>', whoHelp)
    .argument('<number>', 'the message number, as shown by "read"', countFrom1)
    .argument(
      '[time...]',
      'when to remind you, such as 20m, 1h or tomorrow 9:00; accepts the same times as "schedule"',
    )
    .option('--remove', 'cancel the reminder, or mark it as done')
    .description('set a reminder about a message, on all your devices')
    .addHelpText('after', examples('holdfast remind bob 7 20m', 'holdfast remind bob 7 --remove'))
    .action(
      act<{ remove?: boolean }>(async (session, [who = '', number, ...words], { remove = false }) => {
        const time = words.join(' ');
        if (remove !== (time === ''))
          throw new CliError(exitStatus.usage, 'specify either a time such as 20m, or --remove');
        const remindTime = remove ? 0 : sendTimeOf(time, serverClock.time());
        const { client } = await session.loggedIn();
        const request = {
          conversationId: await conversationOf(client, who),
          seq: Number(number),
          remindTime,
        };
        if (remove) {
          const removed = await ReminderClient.of(client).remove(request);
          session.output.print(removed ? 'Removed.' : 'There was no reminder.', {
            conversation_id: request.conversationId,
            seq: request.seq,
            removed,
          });
        } else {
          await ReminderClient.of(client).set(request);
          session.output.print(`Reminder set for ${localTime(remindTime)}.`, reminderJson(request));
        }
      }),
    );

  program
    .command('reminders')
    .description('list your reminders, soonest first')
    .addHelpText('after', examples('holdfast reminders'))
    .action(
      act(async (session) => {
        const { client } = await session.loggedIn();
        const all = await ReminderClient.of(client).list();
        if (session.options.json) {
          for (const one of all)
            session.output.print('', {
              ...reminderJson(one),
              due: one.due,
              message: one.message ? messageJson(one.message) : null,
            });
        } else if (all.length === 0) session.output.note('You have no reminders.');
        else {
          const names = await namesOf(client, all);
          const rows = all.map((one, i) => [
            names[i] ?? '',
            `${one.seq}`,
            one.due ? 'due' : localTime(one.remindTime),
            shortened(reminderText(one), 100),
          ]);
          session.output.print(table(rows), {});
        }
      }),
    );
}

function reminderJson({ conversationId, seq, remindTime }: ReminderRequest) {
  return { conversation_id: conversationId, seq, remind_time: iso(remindTime) };
}
