import type { Command } from 'commander';
import { recipientLine, timelineLines, urgentSummary } from '../../../client-node/urgent-text.js';
import { printable } from '../../../client/display-text/printable.js';
import { UrgentClient, type UrgentTarget } from '../../../client/rpc/urgent-client.js';
import { seconds } from '../../arguments/duration.js';
import { numberHelp, seqFrom } from '../../arguments/message-number.js';
import { conversationOf, whoHelp } from '../../arguments/target.js';
import { withoutAt } from '../../arguments/typed-people.js';
import { messageJson } from '../../json/chat-json.js';
import { timelineJson, urgentDetailsJson } from '../../json/content-json.js';
import { namesOf } from '../../output/conversation-names.js';
import { localTime, messageLine } from '../../output/lines.js';
import { act, examples } from '../../session/command.js';
import type { CliSession } from '../../session/session.js';
import { addHistoryCommand, listUnresolved } from './urgent-lists.js';
import { printUrgentState } from './urgent-send.js';

/** `rest`: the argument after the message's number, if the command has one. */
type MessageAction = (
  session: CliSession,
  urgent: UrgentClient,
  target: UrgentTarget,
  rest: string,
) => Promise<void>;

export function addUrgentCommands(program: Command): void {
  onMessage(program.command('ack'), async (session, urgent, target) => {
    // With the content, a retry can't silence a later page.
    const { urgent: content } = await urgent.get(target);
    printUrgentState(session, await urgent.acknowledge({ ...target, content }));
  })
    .description('acknowledge an urgent message')
    .addHelpText('after', examples("holdfast ack '#ops' 12"));

  const command = program
    .command('urgent')
    .description('list, track and resolve urgent messages; to send one, use "send --urgent"')
    .addHelpText('after', examples('holdfast urgent', "holdfast urgent show '#ops' 12"));

  command
    .command('list', { isDefault: true })
    .description('list urgent messages that need your acknowledgment')
    .option('--unresolved', 'list all unresolved alerts in your channels instead')
    .addHelpText('after', examples('holdfast urgent list', 'holdfast urgent list --unresolved'))
    .action(
      act<{ readonly unresolved?: boolean }>(async (session, _args, { unresolved }) => {
        if (unresolved) {
          await listUnresolved(session);
          return;
        }
        const { client } = await session.loggedIn();
        const messages = (await UrgentClient.of(client).listPending()).map(({ message }) => message);
        const names = await namesOf(client, messages);
        for (const [at, message] of messages.entries())
          session.output.print(messageLine(message, names[at]), messageJson(message));
        if (messages.length === 0) session.output.note('No urgent messages need your acknowledgment.');
      }),
    );

  onMessage(command.command('show'), show)
    .description(
      "show who has and hasn't acknowledged an urgent message, and list every attempt to notify them",
    )
    .addHelpText('after', examples("holdfast urgent show '#ops' 12"));

  onMessage(command.command('cancel'), async (session, urgent, target) =>
    printUrgentState(session, await urgent.cancel(target)),
  )
    .description("stop an urgent message's notifications (sender and moderators only)")
    .addHelpText('after', examples("holdfast urgent cancel '#ops' 12"));

  onMessage(command.command('resolve'), async (session, urgent, target) =>
    printUrgentState(session, await urgent.resolve(target)),
  )
    .description('mark an urgent message as resolved')
    .addHelpText('after', examples("holdfast urgent resolve '#ops' 12"));

  onMessage(command.command('snooze'), async (session, urgent, target, time) =>
    printUrgentState(session, await urgent.snooze(target, Math.min(seconds(time), 2 ** 31))),
  )
    .argument('<time>', 'how long to snooze, from 1m to 7d', checkedDuration)
    .description("stop an urgent message's notifications for a while; it pages again unless it is resolved")
    .addHelpText('after', examples("holdfast urgent snooze '#ops' 12 2h"));

  onMessage(command.command('escalate'), async (session, urgent, target) => {
    const message = await urgent.escalate(target);
    session.output.print(`Escalated message ${message.seq}.`, messageJson(message));
  })
    .description("start an urgent message's next escalation step now, or page the owners if no step is left")
    .addHelpText('after', examples("holdfast urgent escalate '#ops' 12"));

  onMessage(command.command('hand-over'), async (session, urgent, target, name) => {
    const message = await urgent.handOver(target, withoutAt(name));
    session.output.print(`Handed message ${message.seq} over to ${printable(name)}.`, messageJson(message));
  })
    .argument('<name>', 'a person, team or schedule in the channel')
    .description('page someone else for an urgent message')
    .addHelpText('after', examples("holdfast urgent hand-over '#ops' 12 @database"));

  addHistoryCommand(command);
}

/** Throws InvalidArgumentError. */
function checkedDuration(text: string): string {
  seconds(text);
  return text;
}

function onMessage(command: Command, action: MessageAction): Command {
  return command
    .argument('<who>', whoHelp)
    .argument('<number>', numberHelp)
    .action(
      act(async (session, [who = '', number = '', rest = '']) => {
        const seq = seqFrom(number);
        const { client } = await session.loggedIn();
        const target = { conversationId: await conversationOf(client, who), seq };
        await action(session, UrgentClient.of(client), target, rest);
      }),
    );
}

async function show({ output }: CliSession, urgent: UrgentClient, target: UrgentTarget): Promise<void> {
  const [details, timeline] = await Promise.all([urgent.get(target), urgent.timeline(target)]);
  const { nextStepTime, recipients } = details;
  const lines = [
    `Message ${target.seq}: ${urgentSummary(details.urgent)}.`,
    ...recipients.map((one) => `  ${recipientLine(one, localTime)}`),
    ...(nextStepTime === undefined ? [] : [`Next step: ${localTime(nextStepTime)}`]),
    ...(details.urgent.reopenTime === undefined
      ? []
      : [`Pages again: ${localTime(details.urgent.reopenTime)}`]),
    ...timelineLines(timeline, localTime),
  ];
  output.print(lines.join('\n'), {
    conversation_id: target.conversationId,
    seq: target.seq,
    ...urgentDetailsJson(details),
    ...timelineJson(timeline),
  });
}
