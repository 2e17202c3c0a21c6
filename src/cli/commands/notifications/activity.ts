import type { Command } from 'commander';
import { messageStateNote } from '../../../client/display-text/message-state-text.js';
import { printable } from '../../../client/display-text/printable.js';
import { urgencyNote } from '../../../client/display-text/urgency-note.js';
import { ActivityClient, type ActivityItem } from '../../../client/rpc/activity-client.js';
import { partOf, withListOptions, type ListOptions } from '../../arguments/list-options.js';
import { collect } from '../../arguments/pages.js';
import { wordsToAdd, wordsToRemove } from '../../arguments/typed-words.js';
import { messageJson } from '../../json/chat-json.js';
import { namesOf } from '../../output/conversation-names.js';
import { localTime, shortened, table } from '../../output/lines.js';
import { act, examples } from '../../session/command.js';

type KeywordOptions = { readonly add?: readonly string[]; readonly remove?: readonly string[] };

export function addActivityCommands(program: Command): void {
  withListOptions(program.command('activity'), 50)
    .description('list urgent messages, mentions, replies and keyword matches, newest first')
    .addHelpText('after', examples('holdfast activity'))
    .action(
      act<ListOptions>(async (session, _args, options) => {
        const { client } = await session.loggedIn();
        const { output } = session;
        const incomplete: boolean[] = [];
        const { items, nextPageToken } = await collect(partOf(options), async (request) => {
          const page = await ActivityClient.of(client).list(request);
          incomplete.push(page.incomplete);
          return page;
        });
        if (session.options.json) {
          for (const item of items) output.print('', { ...item, message: messageJson(item.message) });
        } else if (items.length > 0) {
          const names = await namesOf(
            client,
            items.map(({ message }) => message),
          );
          output.print(table(items.map((item, i) => activityRow(item, names[i] ?? ''))), {});
        } else if (options.page === undefined)
          output.note('You have no mentions, replies or keyword matches.');
        if (incomplete.includes(true))
          output.note('Some keyword matches may be missing, because search is not fully available.');
        output.more(`activity --limit ${options.limit}`, nextPageToken);
      }),
    );

  program
    .command('keywords')
    .description('list or change the keywords that you get notified about')
    .option('--add <words...>', 'add keywords, separated by spaces or commas; put phrases in quotes')
    .option('--remove <words...>', 'remove keywords')
    .addHelpText(
      'after',
      examples("holdfast keywords --add outage 'release notes'", 'holdfast keywords --remove outage'),
    )
    .action(
      act<KeywordOptions>(async (session, _args, { add = [], remove = [] }) => {
        const calls = ActivityClient.of((await session.loggedIn()).client);
        const keywords = await (add.length + remove.length > 0
          ? calls.updateKeywords({ add: wordsToAdd(add), remove: wordsToRemove(remove) })
          : calls.keywords());
        if (keywords.length === 0 && !session.options.json) session.output.note('You have no keywords.');
        else session.output.print(keywords.map((word) => printable(word)).join('\n'), { keywords });
      }),
    );
}

function activityRow(item: ActivityItem, name: string): readonly string[] {
  const { unread, message } = item;
  const kind = item.alerted ? 'alert' : item.kind;
  const sender = message.senderDeleted ? '(deleted account)' : message.sender;
  const said = shortened(
    printable(`${sender}${urgencyNote(message)}${messageStateNote(message)}: ${message.text}`),
    100,
  );
  return [name, `${message.seq}`, localTime(message.createTime), unread ? `${kind}, unread` : kind, said];
}
