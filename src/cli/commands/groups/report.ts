import type { Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import { BlockClient } from '../../../client/rpc/block-client.js';
import type { ReportedMessage } from '../../../client/types.js';
import { shellWord } from '../../../platform/text/shell-word.js';
import { groupFrom, groupHelp, nameOf } from '../../arguments/group-argument.js';
import { partOf, withListOptions, type ListOptions } from '../../arguments/list-options.js';
import { eachOf } from '../../arguments/pages.js';
import { findTarget, whoHelp } from '../../arguments/target.js';
import { wholeNumber } from '../../arguments/whole-number.js';
import { messageJson, reportJson } from '../../json/chat-json.js';
import { messageLine, reportLines } from '../../output/lines.js';
import { act, examples } from '../../session/command.js';

export function addReportCommand(program: Command): void {
  program
    .command('report')
    .argument('<who>', whoHelp)
    .argument('<number>', 'the message number, as shown by "read"', wholeNumber)
    .argument('[reason...]', 'why you are reporting it')
    .description("report a message to the admins and the channel's moderators")
    .addHelpText(
      'after',
      examples("holdfast report '#ops' 12 He insults people.", 'holdfast report ben 3 This is a threat.'),
    )
    .action(
      act(async (session, [argument = '', number = '', ...words]) => {
        const { client } = await session.loggedIn();
        const conversation = await client.getConversation(await findTarget(client, argument));
        const { id: conversationId, group } = conversation;
        const request = { conversationId, seq: Number(number), reason: words.join(' ') };
        await BlockClient.of(client).report(request);
        const moderators = group ? `The moderators of ${printable(nameOf(conversation))} and the` : 'The';
        session.output.print(`${moderators} workspace admins can now see your report.`, {
          conversation_id: conversationId,
          reported: request.seq,
        });
      }),
    );
}

/** Adds the commands for moderators to `group`. */
export function addReportsCommands(group: Command): void {
  withListOptions(group.command('reports').argument('<channel>', groupHelp), 100)
    .description("list a channel's reported messages (moderators only)")
    .addHelpText('after', examples("holdfast channel reports '#ops'"))
    .action(
      act<ListOptions>(async (session, [argument = ''], options) => {
        const { client } = await session.loggedIn();
        const { id: conversationId } = await groupFrom(client, argument);
        const calls = BlockClient.of(client);
        let count = 0;
        const next = await eachOf(
          partOf(options),
          async (request) => calls.listReports({ conversationId, ...request }),
          (reported) => {
            count += 1;
            session.output.print(reportedLines(reported), reportedJson(reported));
          },
        );
        if (count === 0) session.output.note('There are no reported messages.');
        else {
          const name = shellWord(argument);
          const { output } = session;
          output.note(`To delete a message: ${output.commandLine(`delete ${name} NUMBER --for-everyone`)}`);
          output.note(`To dismiss a report: ${output.commandLine(`channel dismiss ${name} NUMBER`)}`);
        }
        session.output.more(`channel reports ${shellWord(argument)} --limit ${options.limit}`, next);
      }),
    );

  group
    .command('dismiss')
    .argument('<channel>', groupHelp)
    .argument('<number>', 'the message number', wholeNumber)
    .description('dismiss the reports about a message, and keep the message')
    .addHelpText('after', examples("holdfast channel dismiss '#ops' 12"))
    .action(
      act(async (session, [argument = '', number = '']) => {
        const { client } = await session.loggedIn();
        const { id: conversationId } = await groupFrom(client, argument);
        const seq = Number(number);
        await BlockClient.of(client).dismissReport({ conversationId, seq });
        session.output.print(`Dismissed the reports about message ${seq}. The message was not deleted.`, {
          conversation_id: conversationId,
          dismissed: seq,
        });
      }),
    );
}

function reportedLines({ message, reports }: ReportedMessage): string {
  return [messageLine(message), ...reportLines(reports)].join('\n');
}

function reportedJson({ message, reports }: ReportedMessage) {
  return { ...messageJson(message), reports: reports.map(reportJson) };
}
