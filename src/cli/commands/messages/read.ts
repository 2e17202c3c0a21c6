import { Option, type Command } from 'commander';
import type { ChatClient } from '../../../client/chat-client.js';
import { receiptsNote } from '../../../client/display-text/readers-text.js';
import type { Message, Target } from '../../../client/types.js';
import { isUnreadable } from '../../../model/content/encryption.js';
import { shellWord } from '../../../platform/text/shell-word.js';
import { partOf, type ListOptions } from '../../arguments/list-options.js';
import { collect, eachOf } from '../../arguments/pages.js';
import { findReadableTarget, type ReadableTarget } from '../../arguments/readable-target.js';
import { shownKinds } from '../../arguments/shown-kinds.js';
import { encryptedHelp, quotesHint, whoHelp } from '../../arguments/target.js';
import { countFrom1, wholeNumber } from '../../arguments/whole-number.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { messageJson } from '../../json/chat-json.js';
import { lineBelow, messageLine } from '../../output/lines.js';
import { OwnGroups } from '../../output/own-groups.js';
import { ProgressLine } from '../../output/progress-line.js';
import { act, examples } from '../../session/command.js';
import { sendAll } from '../../session/outbox-sending.js';
import type { CliSession } from '../../session/session.js';

type ReadOptions = ListOptions & {
  readonly unread?: boolean;
  readonly before?: number;
  readonly after?: number;
  readonly around?: number;
  readonly peek?: boolean;
  readonly channels?: boolean;
  readonly changes?: boolean;
};

/** The conversation to read. `who`: as typed, quoted for a shell. */
type ReadTarget = ReadableTarget & { readonly who: string };

export function addReadCommand(program: Command): void {
  program
    .command('read')
    .argument('[who]', `${whoHelp}; not needed with "--unread"`)
    .addOption(new Option('--encrypted', encryptedHelp).conflicts('unread'))
    .option('--unread', 'show unread messages from all conversations')
    .option('--limit <count>', 'maximum number of messages', countFrom1, 50)
    .addOption(
      new Option('--before <number>', 'show messages before this number')
        .argParser(wholeNumber)
        .conflicts(['after', 'all']),
    )
    .addOption(new Option('--after <number>', 'show messages after this number').argParser(wholeNumber))
    .addOption(
      new Option('--around <number>', 'show messages around this number, without marking them as read')
        .argParser(countFrom1)
        .conflicts(['before', 'after', 'all']),
    )
    .addOption(
      new Option('--all', 'show all messages; with --after, show all messages after that number').conflicts(
        'limit',
      ),
    )
    .option('--peek', "don't mark the messages as read")
    .option('--page <page>', 'continue "read --unread --peek" from this page token')
    .option('--channels', 'with --unread and --json: include channels')
    .option('--changes', 'include edits, reactions, pins and quoted replies (always on in a terminal)')
    .description('show messages, oldest first, and mark them as read')
    .addHelpText(
      'after',
      examples(
        'holdfast read bob',
        'holdfast read bob --before 51',
        'holdfast read bob --around 51 --limit 20',
        "holdfast read '#ops'",
        'holdfast read --unread',
        'holdfast --json read bob --all > bob.jsonl',
      ),
    )
    .action(
      act<ReadOptions>(async (session, [who], options) => {
        check(who, options);
        const { client, saved } = await session.loggedIn();
        await sendAll(session, await session.outbox(client, saved));
        const shown = new Shown(session, options.changes ?? process.stdout.isTTY);
        let isPreview = false;
        if (who === undefined) await readUnread(session, client, options, shown);
        else {
          const place = { who: shellWord(who), ...(await findReadableTarget(client, who)) };
          isPreview = place.preview;
          if (isRead(options)) await tellReceipts(session, client, place.target);
          await readerFor(options)(session, client, place, options, shown);
        }
        if (shown.first === undefined) {
          session.output.note(options.unread ? 'You have no unread messages.' : 'There are no messages.');
        }
        shown.tellUnreadable();
        if (isPreview)
          session.output.note(
            `To join this channel: ${session.output.commandLine(`channel join ${shellWord(who ?? '')}`)}`,
          );
        else if (isRead(options)) await shown.markRead(client);
      }),
    );
}

/** Whoever looks something up has not read what is before it. */
function isRead({ peek, around }: ReadOptions): boolean {
  return !peek && around === undefined;
}

function readerFor({ all, after, around }: ReadOptions) {
  if (around !== undefined) return readAround;
  return all || after !== undefined ? readOn : readLatest;
}

/** Says so before somebody reads in a group that shows who has read what, whatever its members hide elsewhere. */
async function tellReceipts(session: CliSession, client: ChatClient, target: Target): Promise<void> {
  if (target.group === undefined || session.options.json) return;
  const { group } = await client.getConversation(target);
  if (group?.readReceipts === 'required') session.output.note(receiptsNote());
}

function check(who: string | undefined, { unread, peek, page, before, after, around }: ReadOptions): void {
  const refuse = (message: string, hint?: string) => {
    throw new CliError(exitStatus.usage, message, { hint });
  };
  if (who === undefined && !unread) refuse('specify a conversation, or use --unread', quotesHint);
  if (who !== undefined && unread) {
    refuse("--unread covers all conversations, so it can't be used with a username or channel");
  }
  if (unread && (before ?? after ?? around) !== undefined) {
    refuse("--before, --after and --around need a conversation, and can't be used with --unread");
  }
  if (page !== undefined && !(unread && peek)) refuse('--page needs --unread and --peek');
}

/** Prints messages, and notes up to which one each conversation was read. */
class Shown {
  first: Message | undefined;
  last: Message | undefined;
  private readonly seqs = new Map<string, number>();
  private readonly unreadable: Message[] = [];

  constructor(
    private readonly session: CliSession,
    private readonly changes: boolean,
  ) {}

  /** `group`: its name, if messages of several conversations are printed. */
  print(message: Message, group?: string): void {
    const { conversationId, seq } = message;
    const below = lineBelow(message, { changes: this.changes });
    const lines = [messageLine(message, group), ...(below === undefined ? [] : [below])];
    this.session.output.print(lines.join('\n'), messageJson(message));
    this.first ??= message;
    this.last = message;
    if (isUnreadable(message.encryption)) this.unreadable.push(message);
    this.seqs.set(conversationId, Math.max(seq, this.seqs.get(conversationId) ?? 0));
  }

  async markRead(client: ChatClient): Promise<void> {
    // Messages that were not delivered, for example because `head` has ended, are not marked as read.
    await this.session.output.delivered();
    // Another device may be able to show what this one can't.
    for (const { conversationId, encryption } of this.unreadable)
      if (encryption === 'locked' || encryption === 'unavailable') this.seqs.delete(conversationId);
    for (const [conversationId, seq] of this.seqs)
      await client.markRead({ conversationId, seq, atOnce: true });
  }

  tellUnreadable(): void {
    const { output } = this.session;
    const { length } = this.unreadable;
    if (length === 0) return;
    const isLocked = this.unreadable.some(({ encryption }) => encryption === 'locked');
    const next = isLocked ? ` To get your keys: ${output.commandLine('encryption status')}` : '';
    const line = `${length === 1 ? '1 message' : `${length} messages`} could not be decrypted.${next}`;
    output.incomplete(line, { unreadable: length });
  }
}

async function readUnread(
  session: CliSession,
  client: ChatClient,
  { peek, channels, ...options }: ReadOptions,
  shown: Shown,
): Promise<void> {
  const isForProgram = session.options.json === true;
  const kinds = shownKinds(isForProgram, channels);
  const own = new OwnGroups(client);
  if (!isForProgram) await own.load();
  const next = await eachOf(
    partOf(options),
    (request) => client.listUnread({ ...request, kinds }),
    (message) => shown.print(message, own.nameOf(message.conversationId)),
  );
  if (peek) session.output.more('read --unread --peek', next);
  else if (next !== '') session.output.note(`More: ${session.output.commandLine('read --unread')}`);
}

/** Prints the latest messages, oldest first. */
async function readLatest(
  session: CliSession,
  client: ChatClient,
  { who, target, preview }: ReadTarget,
  { limit, before }: ReadOptions,
  shown: Shown,
): Promise<void> {
  const query = { target, preview, beforeSeq: before };
  const { items, nextPageToken } = await collect({ limit }, (page) =>
    client.listMessages({ ...query, ...page }),
  );
  for (const message of [...items].reverse()) shown.print(message);
  const from = shown.first?.seq ?? 1;
  if (nextPageToken !== '')
    session.output.note(`Older messages: ${session.output.commandLine(`read ${who} --before ${from}`)}`);
}

/** Prints the messages before and after a number. */
async function readAround(
  session: CliSession,
  client: ChatClient,
  place: ReadTarget,
  { limit, around = 0 }: ReadOptions,
  shown: Shown,
): Promise<void> {
  const after = Math.max(0, around - 1 - Math.floor(limit / 2));
  await readOn(session, client, place, { limit, after }, shown);
  const from = shown.first?.seq ?? 1;
  if (after > 0)
    session.output.note(
      `Older messages: ${session.output.commandLine(`read ${place.who} --before ${from}`)}`,
    );
}

/** Prints all messages after a number. */
async function readOn(
  session: CliSession,
  client: ChatClient,
  { who, target, preview }: ReadTarget,
  { limit, all, after = 0 }: ReadOptions,
  shown: Shown,
): Promise<void> {
  // Not if messages go to the same terminal, because the progress line would break them.
  const drawn = all === true && process.stderr.isTTY && !process.stdout.isTTY && !session.options.json;
  const progress = new ProgressLine(process.stderr, drawn, () => performance.now());
  const end = drawn ? await lastSeq(client, { target, preview }) : 0;
  try {
    const next = await eachOf(
      { limit: all ? Infinity : limit },
      (page) => client.listMessages({ target, preview, afterSeq: after, ...page }),
      (message) => {
        shown.print(message);
        progress.update('reading', Math.min(1, (message.seq - after) / Math.max(1, end - after)));
      },
    );
    const to = shown.last?.seq;
    if (next !== '' && to !== undefined) {
      session.output.note(`Newer messages: ${session.output.commandLine(`read ${who} --after ${to}`)}`);
    }
  } finally {
    progress.clear();
  }
}

async function lastSeq(client: ChatClient, place: ReadableTarget): Promise<number> {
  const { items } = await client.listMessages({ ...place, pageSize: 1 });
  return items[0]?.seq ?? 0;
}
