import { Option, type Command } from 'commander';
import type { ChatClient } from '../../../client/chat-client.js';
import { ClientError } from '../../../client/client-error.js';
import { messageStateNote } from '../../../client/display-text/message-state-text.js';
import { printable } from '../../../client/display-text/printable.js';
import { threadName, threadSummary } from '../../../client/display-text/thread-summary.js';
import { urgencyNote } from '../../../client/display-text/urgency-note.js';
import type { ThreadName } from '../../../client/rpc/thread-client.js';
import type { ListedThread, Message } from '../../../client/types.js';
import { shellWord } from '../../../platform/text/shell-word.js';
import { groupFrom, groupHelp } from '../../arguments/group-argument.js';
import { partOf, withListOptions, type ListOptions } from '../../arguments/list-options.js';
import { collect, eachOf } from '../../arguments/pages.js';
import { conversationOf, parseTarget, whoHelp } from '../../arguments/target.js';
import { countFrom1, wholeNumber } from '../../arguments/whole-number.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { messageJson } from '../../json/chat-json.js';
import { threadJson } from '../../json/threads-json.js';
import { namesOf } from '../../output/conversation-names.js';
import { lineBelow, messageLine, shortened, table } from '../../output/lines.js';
import { act, examples } from '../../session/command.js';
import type { CliSession } from '../../session/session.js';

type ListThreadsOptions = ListOptions & {
  readonly unread?: boolean;
  readonly followed?: boolean;
  readonly replies?: boolean;
};
type ReadThreadOptions = ListOptions & {
  readonly unread?: boolean;
  readonly after?: number;
  readonly peek?: boolean;
};

const numberHelp = 'the number of any message in the thread';

export function addThreadCommands(program: Command): void {
  const thread = program
    .command('thread')
    .description('list, read and follow threads; to reply, use "send --thread"');
  const named = (name: string, place = '<channel>', help = groupHelp) =>
    thread.command(name).argument(place, help).argument('<number>', numberHelp, countFrom1);

  withListOptions(
    thread.command('list').argument('[who]', `list all threads in this conversation (${whoHelp})`),
    50,
  )
    .option('--unread', 'only list followed threads that have unread replies')
    .option('--followed', 'with a channel: only list the threads that you follow')
    .option('--replies', "include each thread's latest replies")
    .description('list the threads you follow, most recent reply first')
    .addHelpText('after', examples('holdfast thread list --unread', "holdfast thread list '#ops'"))
    .action(act<ListThreadsOptions>(async (session, [group], options) => list(session, group, options)));

  named('read', '<who>', whoHelp)
    .option('--unread', 'only show unread replies')
    .addOption(
      new Option('--after <number>', 'show replies after this number')
        .argParser(wholeNumber)
        .conflicts('unread'),
    )
    .option('--limit <count>', 'maximum number of replies', countFrom1, 200)
    .addOption(new Option('--all', 'show all replies').conflicts('limit'))
    .option('--peek', "don't mark the thread as read")
    .description('show a thread from the start, and mark it as read')
    .addHelpText('after', examples("holdfast thread read '#ops' 12", 'holdfast thread read bob 12 --unread'))
    .action(
      act<ReadThreadOptions>(async (session, [who = '', number], options) => {
        const conversationId = await idFrom((await session.loggedIn()).client, who);
        await read(session, who, { conversationId, threadSeq: Number(number) }, options);
      }),
    );

  for (const [name, leave, does, done] of [
    ['follow', false, 'follow a thread to be notified of replies', 'You are now following this thread.'],
    ['leave', true, 'stop following a thread', 'You are no longer following this thread.'],
  ] as const) {
    named(name)
      .description(does)
      .addHelpText('after', examples(`holdfast thread ${name} '#ops' 12`))
      .action(
        act(async (session, [group = '', number]) => {
          const { client } = await session.loggedIn();
          const changed = await client.threads.follow({ ...(await nameFrom(session, group, number)), leave });
          session.output.print(done, threadJson(changed.thread));
        }),
      );
  }

  named('title')
    .argument('<title...>', "the new title; '' removes it")
    .description("set a thread's title (author and moderators only)")
    .addHelpText('after', examples("holdfast thread title '#ops' 12 Pump 3 is down"))
    .action(
      act(async (session, [group = '', number, ...words]) => {
        const { client } = await session.loggedIn();
        const name = await nameFrom(session, group, number);
        const { thread: found } = await client.threads.listAnswers({ ...name, pageSize: 1 });
        const root = await client.threads.setTitle({ ...name, threadSeq: found.seq, title: words.join(' ') });
        const line = root.title === undefined ? 'Title removed.' : `Title set: ${printable(root.title)}`;
        session.output.print(line, messageJson(root));
      }),
    );

  thread
    .command('move')
    .argument('<channel>', groupHelp)
    .argument('<number>', 'the number of the message to move', countFrom1)
    .argument(
      '[thread]',
      'the destination thread, given as the number of any message in it; the thread must be older than the message you are moving',
      countFrom1,
    )
    .option('--out', 'move the message out of its thread and into the channel')
    .description('move a message into or out of a thread (author and moderators only)')
    .addHelpText(
      'after',
      examples("holdfast thread move '#ops' 15 12", "holdfast thread move '#ops' 15 --out"),
    )
    .action(
      act<{ out?: boolean }>(async (session, [group = '', number, to], { out = false }) => {
        if (out !== (to === undefined))
          throw new CliError(exitStatus.usage, 'specify either a thread number or --out');
        const { client } = await session.loggedIn();
        const name = await nameFrom(session, group, to ?? '0');
        const moved = await client.threads.move({ ...name, seq: Number(number) });
        const place = moved.threadSeq === undefined ? 'the channel' : `thread ${moved.threadSeq}`;
        session.output.print(`Moved message ${moved.seq} to ${place}.`, messageJson(moved));
      }),
    );
}

async function nameFrom(session: CliSession, group: string, number: unknown): Promise<ThreadName> {
  const { client } = await session.loggedIn();
  return { conversationId: (await groupFrom(client, group)).id, threadSeq: Number(number) };
}

/** A bare name is a channel's if the user has such a channel, and otherwise a person's. `@ben` is always a person. */
async function idFrom(client: ChatClient, who: string): Promise<string> {
  if (who.startsWith('@') || who.startsWith('id:')) return conversationOf(client, who);
  try {
    return (await groupFrom(client, who)).id;
  } catch (error) {
    const isNoChannel =
      error instanceof ClientError && error.final && parseTarget(who).username !== undefined;
    if (!isNoChannel) throw error;
    return conversationOf(client, who).catch((other: unknown) => {
      throw other instanceof ClientError && other.final ? error : other;
    });
  }
}

async function list(
  session: CliSession,
  group: string | undefined,
  options: ListThreadsOptions,
): Promise<void> {
  const { client } = await session.loggedIn();
  const { output } = session;
  const { unread, followed, replies, limit } = options;
  const conversationId = group === undefined ? undefined : await idFrom(client, group);
  const { items, nextPageToken } = await collect(partOf(options), async (page) =>
    client.threads.list({ ...page, conversationId, unread, followed, latestReplies: replies }),
  );
  if (session.options.json) {
    for (const { thread, root, latestReplies } of items)
      output.print('', {
        ...threadJson(thread),
        root: root ? messageJson(root) : null,
        ...(latestReplies && { latest_replies: latestReplies.map((reply) => messageJson(reply)) }),
      });
  } else if (items.length > 0) {
    const threads = items.map(({ thread }) => thread);
    const names = await namesOf(client, threads);
    output.print(table(items.flatMap((one, i) => [row(one, names[i] ?? ''), ...replyRows(one)])), {});
  } else if (options.page === undefined) {
    const none =
      group === undefined || followed ? "You aren't following any threads." : 'There are no threads.';
    output.note(unread ? 'No thread has unread replies.' : none);
  }
  const words = [
    group && shellWord(group),
    unread && '--unread',
    followed && '--followed',
    replies && '--replies',
  ].filter(Boolean);
  output.more(['thread list', ...words, `--limit ${limit}`].join(' '), nextPageToken);
}

function row({ thread, root }: ListedThread, group: string): readonly string[] {
  return [
    group,
    String(thread.seq),
    threadSummary(thread),
    `${shortened(threadName(root), 60)}${urgencyNote(root)}${messageStateNote(root)}`,
  ];
}

function replyRows({ latestReplies = [] }: ListedThread): (readonly string[])[] {
  return latestReplies.map((reply) => ['', '', '', shortened(`↳ ${reply.sender}: ${threadName(reply)}`, 60)]);
}

async function read(session: CliSession, group: string, name: ThreadName, options: ReadThreadOptions) {
  const { client } = await session.loggedIn();
  const { output } = session;
  const { thread, root } = await client.threads.listAnswers({ ...name, pageSize: 1 });
  const afterSeq = options.unread ? thread.readSeq : (options.after ?? 0);
  const print = (message: Message) => {
    const below = lineBelow(message, { changes: true, inThread: true });
    output.print([messageLine(message), below].filter(Boolean).join('\n'), messageJson(message));
  };
  if (root && afterSeq === 0) print(root);
  let last = 0;
  const next = await eachOf(
    partOf(options),
    async (page) => client.threads.listAnswers({ ...name, ...page, afterSeq }),
    (message) => {
      print(message);
      last = message.seq;
    },
  );
  if (last === 0) output.note(afterSeq === 0 ? 'There are no replies.' : 'There are no unread replies.');
  else if (next !== '')
    output.note(
      `Newer replies: ${output.commandLine(`thread read ${shellWord(group)} ${thread.seq} --after ${last}`)}`,
    );
  if (options.peek || last === 0) return;
  // Answers that were not delivered, for example because `head` has ended, are not marked as read.
  await output.delivered();
  await client.threads.markRead({ ...name, seq: last });
}
