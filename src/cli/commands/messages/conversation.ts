import type { Command } from 'commander';
import type { ChatClient } from '../../../client/chat-client.js';
import { messageStateNote } from '../../../client/display-text/message-state-text.js';
import { isEncrypted, isEncryptedDirect } from '../../../model/content/encryption.js';
import { groupEventText } from '../../../client/display-text/group-event-text.js';
import { printable } from '../../../client/display-text/printable.js';
import { unreadText } from '../../../client/display-text/unread-text.js';
import { urgencyNote } from '../../../client/display-text/urgency-note.js';
import { namedAlike } from '../../../client/lookup/find-group.js';
import { chosenNotifications } from '../../../client/notifications/notification-level.js';
import { hasAnythingUnread } from '../../../client/rules/unread.js';
import { serverClock } from '../../../client/transport/server-clock.js';
import { ScheduledClient } from '../../../client/rpc/scheduled-client.js';
import type { Conversation, ConversationKind } from '../../../client/types.js';
import { partOf, withListOptions, type ListOptions } from '../../arguments/list-options.js';
import { collect, eachOf } from '../../arguments/pages.js';
import { shownKinds } from '../../arguments/shown-kinds.js';
import { lastMessageOf, quotesHint, shownName, typedNameOf, whoHelp } from '../../arguments/target.js';
import { wholeNumber } from '../../arguments/whole-number.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { conversationJson } from '../../json/chat-json.js';
import { shortened, table } from '../../output/lines.js';
import { act, examples } from '../../session/command.js';
import { sendAll } from '../../session/outbox-sending.js';

type ConversationOptions = ListOptions & { readonly channels?: boolean };

export function addConversationCommands(program: Command): void {
  withListOptions(program.command('conversations'), 50)
    .option('--channels', 'with --json: include channels')
    .description('list your conversations, most recent first')
    .addHelpText(
      'after',
      examples('holdfast conversations', 'holdfast --json conversations --all | jq -r .title'),
    )
    .action(
      act<ConversationOptions>(async (session, _args, { channels, ...options }) => {
        const { client, saved } = await session.loggedIn();
        await sendAll(session, await session.outbox(client, saved));
        const part = partOf(options);
        const kinds = shownKinds(session.options.json === true, channels);
        const list = (request: object) => client.listConversations({ ...request, kinds });
        if (session.options.json) {
          const print = (one: Conversation) => session.output.print('', conversationJson(one));
          session.output.more('', await eachOf(part, list, print));
          return;
        }
        const { items, nextPageToken } = await collect(part, list);
        const alike = namedAlike(items);
        const rows = items.map((one) => row(client, one, alike.has(one) && !isEncryptedDirect(one.id)));
        if (items.length > 0) session.output.print(table(rows), {});
        else if (options.page === undefined) {
          session.output.note(
            `You have no conversations yet. To start one: ${session.output.commandLine('send WHO TEXT')}`,
          );
        }
        if (items.some(({ estimated }) => estimated))
          session.output.note(
            "Some unread counts are estimates, because the server can't load older messages right now.",
          );
        session.output.more(`conversations --limit ${options.limit}`, nextPageToken);
        // Only for a hint, so a failure doesn't matter.
        const scheduled = await ScheduledClient.of(client)
          .list()
          .catch(() => []);
        if (scheduled.some(({ refusal }) => refusal))
          session.output.note(
            `Some of your scheduled messages could not be sent. To see them: ${session.output.commandLine('scheduled')}`,
          );
      }),
    );

  program
    .command('mark-read')
    .argument('[who]', `${whoHelp}; not needed with "--all"`)
    .argument('[number]', 'the number of the last message to mark as read (default: the newest)', wholeNumber)
    .option('--all', 'mark all conversations and their threads as read')
    .option('--channels', 'with --all and --json: include channels')
    .description('mark messages as read without showing them')
    .addHelpText(
      'after',
      examples('holdfast mark-read bob', 'holdfast mark-read bob 12', 'holdfast mark-read --all'),
    )
    .action(
      act<{ all?: boolean; channels?: boolean }>(
        async (session, [who, number], { all = false, channels }) => {
          if ((who === undefined) !== all) {
            throw new CliError(exitStatus.usage, 'specify a conversation, or use --all', {
              hint: who === undefined ? quotesHint : undefined,
            });
          }
          const { client } = await session.loggedIn();
          const kinds = shownKinds(session.options.json === true, channels);
          const marks = who === undefined ? await unread(client, kinds) : [await upTo(client, who, number)];
          for (const { conversationId, seq, title } of marks) {
            const readSeq = await client.markRead({ conversationId, seq, atOnce: true });
            const line = `Marked as read up to message ${readSeq}${all ? `: ${title}` : '.'}`;
            session.output.print(line, { conversation_id: conversationId, read_seq: readSeq });
          }
          if (marks.length === 0) session.output.note('You have no unread messages.');
        },
      ),
    );
}

/** `withId`: only the id tells it from another one. */
function row(client: ChatClient, one: Conversation, withId: boolean): readonly string[] {
  return [
    withId ? `${nameOf(client, one)}  id:${one.id}` : nameOf(client, one),
    unreadIn(one),
    one.closed ? '(deleted account)' : choicesOf(one),
    shortened(printable(preview(one)), 60),
  ];
}

function nameOf(client: ChatClient, one: Conversation): string {
  return shownName(typedNameOf(client, one) ?? (one.title === '' ? `id:${one.id}` : one.title));
}

function unreadIn({ unreadCount, markedUnread, group }: Conversation): string {
  if (unreadCount === 0) return markedUnread ? 'marked unread' : '';
  const mentions = group?.mentionCount ?? 0;
  return `${unreadText(unreadCount)} unread${mentions > 0 ? `, ${mentions} for you` : ''}`;
}

function choicesOf(one: Conversation): string {
  const choices = [
    ...(isEncrypted(one.id) ? ['encrypted'] : []),
    ...(one.section === 'pinned' ? ['pinned'] : one.section === 'archive' ? ['archived'] : []),
    ...(chosenNotifications(one, serverClock.time())?.level === 'none' ? ['muted'] : []),
  ];
  return choices.length > 0 ? `(${choices.join(', ')})` : '';
}

function preview({ lastMessage: last, group }: Conversation): string {
  if (!last) return '';
  if (last.event) return groupEventText(last, last.event);
  const text = last.deleted ? '(deleted)' : last.text;
  const head =
    `${group && !last.senderDeleted ? last.sender : ''}${urgencyNote(last)}${messageStateNote(last)}`.trim();
  return head === '' ? text : `${head}: ${text}`;
}

type Mark = { readonly conversationId: string; readonly seq: number; readonly title: string };

/** The last message of each conversation that has unread ones. */
async function unread(client: ChatClient, kinds: readonly ConversationKind[]): Promise<readonly Mark[]> {
  const { items } = await collect({ limit: Infinity }, (page) =>
    client.listConversations({ ...page, kinds }),
  );
  return items
    .filter(hasAnythingUnread)
    .map((one) => ({ conversationId: one.id, seq: one.headSeq, title: nameOf(client, one) }));
}

async function upTo(client: ChatClient, who: string, number: unknown): Promise<Mark> {
  const { conversationId, seq } = await lastMessageOf(client, who);
  return { conversationId, seq: typeof number === 'number' ? number : seq, title: who };
}
