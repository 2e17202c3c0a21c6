import type { Command } from 'commander';
import { recipientLine, timelineLines, urgentSummary } from '../../../client-node/urgent-text.js';
import { UrgentClient } from '../../../client/rpc/urgent-client.js';
import type { UrgentTarget } from '../../../client/rpc/urgent-client.js';
import { numberHelp, seqFrom } from '../../arguments/message-number.js';
import { conversationOf, whoHelp } from '../../arguments/target.js';
import { messageJson } from '../../json/chat-json.js';
import { timelineJson, urgentDetailsJson } from '../../json/content-json.js';
import { namesOf } from '../../output/conversation-names.js';
import { localTime, messageLine } from '../../output/lines.js';
import { act, examples } from '../../session/command.js';
import type { CliSession } from '../../session/session.js';
import { printUrgentState } from './urgent-send.js';

type MessageAction = (session: CliSession, urgent: UrgentClient, target: UrgentTarget) => Promise<void>;

export function addUrgentCommands(program: Command): void {
  onMessage(program.command('ack'), async (session, urgent, target) =>
    printUrgentState(session, await urgent.acknowledge(target)),
  )
    .description('acknowledge an urgent message')
    .addHelpText('after', examples("holdfast ack '#ops' 12"));

  const command = program
    .command('urgent')
    .description('list, track and cancel urgent messages; to send one, use "send --urgent"')
    .addHelpText('after', examples('holdfast urgent', "holdfast urgent show '#ops' 12"));

  command
    .command('list', { isDefault: true })
    .description('list urgent messages that need your acknowledgment')
    .addHelpText('after', examples('holdfast urgent list'))
    .action(
      act(async (session) => {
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
}

function onMessage(command: Command, action: MessageAction): Command {
  return command
    .argument('<who>', whoHelp)
    .argument('<number>', numberHelp)
    .action(
      act(async (session, [who = '', number = '']) => {
        const seq = seqFrom(number);
        const { client } = await session.loggedIn();
        await action(session, UrgentClient.of(client), {
          conversationId: await conversationOf(client, who),
          seq,
        });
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
    ...timelineLines(timeline, localTime),
  ];
  output.print(lines.join('\n'), {
    conversation_id: target.conversationId,
    seq: target.seq,
    ...urgentDetailsJson(details),
    ...timelineJson(timeline),
  });
}
