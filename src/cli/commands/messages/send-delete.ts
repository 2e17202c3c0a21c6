import { Option } from 'commander';
import type { Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import { clientIdPattern } from '../../../client/rules/limits.js';
import { seconds } from '../../arguments/duration.js';
import { conversationOf, parseTarget, whoHelp } from '../../arguments/target.js';
import { countFrom1, wholeNumber } from '../../arguments/whole-number.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { messageJson } from '../../json/chat-json.js';
import { howToBe } from '../../output/output.js';
import { act, examples } from '../../session/command.js';
import { textToSend } from '../../session/text-input.js';
import { checkFiles, copyFiles } from './files-to-send.js';
import type { FileOptions } from './files-to-send.js';
import { confirmMentionOfAll, tellUnmentioned } from './mention-notes.js';
import { sendOwn } from './own-message.js';
import { awaitAcknowledgement, printSentUrgent, urgentContent } from './urgent-send.js';
import type { UrgentOptions } from './urgent-send.js';

type SendOptions = FileOptions &
  UrgentOptions & {
    readonly id?: string;
    readonly known?: number;
    readonly yes?: boolean;
    readonly replyTo?: number;
    readonly thread?: number;
    readonly alsoToGroup?: boolean;
    readonly title?: string;
  };

export function addMessageCommands(program: Command): void {
  program
    .command('send')
    .argument('<who>', whoHelp)
    .argument('[text...]', 'the message; without it, or with -, read from standard input')
    .option('--file <path>', 'send a file; can be repeated; - is standard input', append)
    .option('--name <name>', 'with one --file: send it under this name')
    .option('--keep-details', 'send pictures as they are, also with the place where they were taken')
    .option('--id <id>', 'an id of your choice: sending again with the same id stores nothing new')
    .option('--known <number>', 'with --id: the number of a message that is certainly older', wholeNumber)
    .option('--reply-to <number>', 'the number of the message to reply to', countFrom1)
    .option('--thread <number>', 'in a group: reply in the thread of this message', countFrom1)
    .option('--also-to-group', 'with --thread: show the reply in the conversation, too')
    .addOption(new Option('--title <text>', 'in a group: begin a thread with this title').conflicts('thread'))
    .option('--urgent', 'notify people again until one of them acknowledges the message')
    .option('--each', 'with --urgent: until each of them does')
    .option('--to <names>', 'with --urgent: the people and teams to notify, with commas', append)
    .option('--wait', 'with --urgent: end only when the message is acknowledged')
    .option('--timeout <time>', 'with --wait: give up after this time, such as 90s or 10m', seconds)
    .option('--yes', 'do not ask before @all or @here in a group of more than 10 people')
    .description('send a message; if no server can be reached, it waits for your next send, read or watch')
    .addHelpText(
      'after',
      `${examples(
        'holdfast send bob Are you there?',
        'holdfast send bob -- --this begins with dashes',
        'uptime | holdfast send bob',
        'holdfast send bob --file report.pdf This is the report.',
        'tar cz logs | holdfast send bob --file - --name logs.tar.gz',
        "holdfast send '#ops' @bob: Is the backup done?",
        "holdfast send '#ops' --thread 12 It runs again.",
        "holdfast send '#ops' --urgent --to oncall --wait The database is down.",
        'holdfast send bob --id backup-2026-11-24 The backup is done.',
      )}

Options stand before the text, or after a text that is a single argument; of several words, all are text.

The same --id with another text is refused. --known limits the search for the id to newer messages.`,
    )
    .action(
      act<SendOptions>(async (session, [who = '', ...words], options) => {
        const { id, known, replyTo, thread: threadSeq, alsoToGroup, title, yes = false } = options;
        if (alsoToGroup && threadSeq === undefined)
          throw new CliError(exitStatus.usage, '--also-to-group needs --thread');
        checkId(id, known);
        const content = urgentContent(options);
        await checkFiles(options, words);
        const { client, saved } = await session.loggedIn();
        const hasFiles = options.file !== undefined;
        const text = hasFiles && words.length === 0 ? '' : await textToSend(session, words);
        if (text.trim() === '' && !hasFiles) {
          const message = 'The text is empty or has only spaces: write something. (TEXT_MISSING)';
          throw new CliError(exitStatus.refused, message, { reason: 'TEXT_MISSING' });
        }
        const outbox = await session.outbox(client, saved);
        const own = id === undefined ? {} : { clientMessageId: id, knownSeq: known ?? 0 };
        const others = session.as === undefined ? await session.others(saved) : [];
        if (others.length > 0)
          session.output.note(`You are ${printable(saved.username)}. ${howToBe(others)}`);
        const target = parseTarget(who);
        await confirmMentionOfAll(session, client, { target, text, yes });
        const files = await copyFiles(session, saved, options);
        const extras = { replyTo, files, threadSeq, alsoToGroup, title, ...(content && { content }) };
        const message = await sendOwn(session, client, outbox, { target, text, ...extras, ...own });
        if (content) await printSentUrgent(session, client, message);
        else session.output.print(`Sent, number ${message.seq}.`, messageJson(message));
        await tellUnmentioned(session, client, { target, message, me: saved.username });
        if (options.wait) await awaitAcknowledgement(session, client, message, options.timeout);
      }),
    );

  program
    .command('delete')
    .argument('<who>', whoHelp)
    .argument('<numbers...>', 'message numbers, as shown by read')
    .option('--for-everyone', 'delete your own messages for everyone; as a moderator of a group, any')
    .description('delete messages, for yourself or for everyone')
    .addHelpText('after', examples('holdfast delete bob 3 4', "holdfast delete '#ops' 5 --for-everyone"))
    .action(
      act<{ forEveryone?: boolean }>(async (session, [who = '', ...numbers], { forEveryone = false }) => {
        const bad = numbers.find((number) => !/^\d{1,15}$/.test(number));
        if (bad !== undefined) throw new CliError(exitStatus.usage, `${bad} is not a message number`);
        const { client } = await session.loggedIn();
        const conversationId = await conversationOf(client, who);
        const seqs = numbers.map(Number);
        await client.deleteMessages({ conversationId, seqs, forEveryone });
        session.sent?.remove(conversationId, seqs);
        const json = { conversation_id: conversationId, seqs, for_everyone: forEveryone };
        session.output.print(forEveryone ? 'Deleted for everyone.' : 'Deleted for you.', json);
      }),
    );
}

function append(path: string, previous: readonly string[] = []): readonly string[] {
  return [...previous, path];
}

/** Checks in advance what a server would refuse only after the message is in the outbox. */
export function checkId(id: string | undefined, known: number | undefined): void {
  if (id === undefined && known !== undefined) throw new CliError(exitStatus.usage, '--known needs --id');
  if (id === undefined || clientIdPattern.test(id)) return;
  throw new CliError(exitStatus.usage, '--id is 1 to 64 visible ASCII characters, without spaces');
}
