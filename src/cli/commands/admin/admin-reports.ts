import type { Command } from 'commander';
import { printableLines } from '../../../client/display-text/printable-lines.js';
import { printable } from '../../../client/display-text/printable.js';
import type { ServiceReport } from '../../../client/types.js';
import { partOf, withListOptions, type ListOptions } from '../../arguments/list-options.js';
import { eachOf } from '../../arguments/pages.js';
import { wholeNumber } from '../../arguments/whole-number.js';
import { serviceReportJson } from '../../json/admin-json.js';
import { localTime, reportLines } from '../../output/lines.js';
import { administrate, commandsOf } from '../../session/admin-session.js';

/** Adds the commands about messages that people have reported to `admin`. */
export function addServiceReportsCommands(admin: Command): void {
  const command = commandsOf(admin);

  withListOptions(
    command('reports', 'list reported messages in all conversations, newest first', 'reports'),
    100,
  ).action(
    administrate<ListOptions>(async ({ admin: calls, session }, _, options) => {
      const { output } = session;
      let count = 0;
      const next = await eachOf(
        partOf(options),
        (request) => calls.listReports(request),
        (report) => {
          count += 1;
          output.print(lines(report), serviceReportJson(report));
        },
      );
      if (count === 0) output.note('There are no reported messages.');
      else {
        output.note('Each report starts with a conversation ID and a message number.');
        output.note(`To delete the message: ${output.commandLine('admin erase ID NUMBER')}`);
        output.note(`To dismiss the report: ${output.commandLine('admin dismiss ID NUMBER')}`);
        output.note(`To silence the sender: ${output.commandLine('admin silence USERNAME')}`);
      }
      output.more(`admin reports --limit ${options.limit}`, next);
    }),
  );

  command(
    'dismiss',
    'dismiss the reports about a message, and keep the message',
    'dismiss XzZ1bWn0aGVyZSBpcyBubw 12',
  )
    .argument('<conversation>', 'the conversation ID, as shown by "admin reports"')
    .argument('<number>', 'the message number', wholeNumber)
    .action(
      administrate(async ({ admin: calls, session }, [id = '', number = '']) => {
        const [conversationId, seq] = [id.replace(/^id:/, ''), Number(number)];
        await calls.dismissReport({ conversationId, seq });
        session.output.print(`Dismissed the reports about message ${seq}. The message was not deleted.`, {
          conversation_id: conversationId,
          dismissed: seq,
        });
      }),
    );
}

function lines(report: ServiceReport): string {
  const { conversationId, seq, sender, senderSilenced, text, createTime, editTime, groupTitle } = report;
  const place = groupTitle === undefined ? 'in a direct message' : `in ${printable(groupTitle)}`;
  const notes = [
    localTime(createTime),
    place,
    report.urgent ? 'urgent' : '',
    editTime === undefined ? '' : `edited ${localTime(editTime)}`,
    senderSilenced ? 'sender is silenced' : '',
  ];
  const who = sender.deleted ? '(deleted account)' : printable(sender.username);
  return [
    `${conversationId} ${seq}  ${notes.filter(Boolean).join(', ')}`,
    `       ${who}: ${printableLines(text)}`,
    ...reportLines(report.reports),
  ].join('\n');
}
