import type { Command } from 'commander';
import { noticeText } from '../../../client/display-text/notice-text.js';
import { NoticeClient, type Notice } from '../../../client/rpc/notice-client.js';
import { messageJson } from '../../json/chat-json.js';
import { iso } from '../../json/iso-time.js';
import { localTime, shortened, table } from '../../output/lines.js';
import { act, examples } from '../../session/command.js';

export function addNoticesCommand(program: Command): void {
  program
    .command('notices')
    .option('--dismiss <id>', "dismiss this notice on all your devices; use 'all' to dismiss every notice")
    .description('list problems that need your attention, such as urgent messages that reached nobody')
    .addHelpText('after', examples('holdfast notices', 'holdfast notices --dismiss all'))
    .action(
      act<{ dismiss?: string }>(async (session, _, { dismiss }) => {
        const { output } = session;
        const notices = NoticeClient.of((await session.loggedIn()).client);
        if (dismiss !== undefined) {
          const ids = dismiss === 'all' ? (await notices.list()).map(({ id }) => id) : [dismiss];
          const dismissed = await notices.dismiss(ids);
          const line = dismissed === 1 ? 'Dismissed 1 notice.' : `Dismissed ${dismissed} notices.`;
          output.print(dismissed === 0 ? 'There was no such notice.' : line, { dismissed });
          return;
        }
        const all = await notices.list();
        if (session.options.json) for (const one of all) output.print('', noticeJson(one));
        else if (all.length === 0) output.note('You have no notices.');
        else
          output.print(
            table(all.map((one) => [one.id, localTime(one.time), shortened(noticeText(one), 160)])),
            {},
          );
      }),
    );
}

function noticeJson({
  id,
  kind,
  summary,
  urgent,
  count,
  time,
  conversationId,
  title,
  step,
  message,
  onCall,
}: Notice) {
  return {
    id,
    kind,
    summary,
    urgent,
    count,
    time: iso(time),
    conversation_id: conversationId,
    title: title ?? null,
    step: step ?? null,
    message: message ? messageJson(message) : null,
    ...(onCall && {
      schedule: onCall.schedule,
      start_time: iso(onCall.startTime),
      username: onCall.username ?? null,
    }),
  };
}
