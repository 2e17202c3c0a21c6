import { Option, type Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import { clientIdPattern } from '../../../client/rules/limits.js';
import { seconds } from '../../arguments/duration.js';
import { conversationOf, encryptedHelp, outboxTarget, whoHelp } from '../../arguments/target.js';
import { countFrom1, wholeNumber } from '../../arguments/whole-number.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { messageJson } from '../../json/chat-json.js';
import { howToBe } from '../../output/output.js';
import { sentLine } from '../../output/lines.js';
import { act, examples } from '../../session/command.js';
import { textToSend } from '../../session/text-input.js';
import { checkFiles, copyFiles, type FileOptions } from './files-to-send.js';
import { confirmMentionOfAll, tellUnmentioned } from './mention-notes.js';
import { sendOwn } from './own-message.js';
import { awaitAcknowledgement, printSentUrgent, urgentContent, type UrgentOptions } from './urgent-send.js';

type SendOptions = FileOptions &
  UrgentOptions & {
    readonly id?: string;
    readonly known?: number;
    readonly yes?: boolean;
    readonly replyTo?: number;
    readonly thread?: number;
    readonly alsoToChannel?: boolean;
    readonly title?: string;
  };

export function addMessageCommands(program: Command): void {
  program
    .command('send')
    .argument('<who>', whoHelp)
    .argument('[text...]', 'the message; leave it out or use - to read standard input')
    .option('--encrypted', encryptedHelp)
    .option('--file <path>', 'attach this file (use - for standard input); can be repeated', append)
    .option('--name <name>', 'the file name that recipients see, if you attach only one file')
    .option('--keep-details', 'keep image metadata, including where a photo was taken')
    .option(
      '--id <id>',
      'a unique ID of your choice; repeating the command with the same ID does not send the message twice',
    )
    .option(
      '--known <number>',
      'with --id: only look for a duplicate in messages after this number',
      wholeNumber,
    )
    .option('--reply-to <number>', 'reply to this message, quoting it', countFrom1)
    .option('--thread <number>', "reply in this message's thread", countFrom1)
    .option('--also-to-channel', 'with --thread: also show the reply in the main conversation')
    .addOption(
      new Option('--title <text>', 'start a thread with this title (channels only)').conflicts('thread'),
    )
    .option('--urgent', 'keep notifying people until one of them acknowledges the message')
    .option('--each', 'with --urgent: require everyone to acknowledge')
    .option('--to <names>', 'with --urgent: the people and teams to notify, separated by commas', append)
    .option('--wait', 'with --urgent: wait until the message is acknowledged')
    .option('--timeout <time>', 'with --wait: stop waiting after this long, such as 90s or 10m', seconds)
    .option('--yes', 'skip the confirmation for @all or @here in channels with more than 10 members')
    .description('send a message to a person or channel')
    .addHelpText(
      'after',
      `${examples(
        'holdfast send bob Are you there?',
        'holdfast send bob -- --this begins with dashes',
        'holdfast send bob --encrypted The key is rotated.',
        'uptime | holdfast send bob',
        'holdfast send bob --file report.pdf This is the report.',
        'tar cz logs | holdfast send bob --file - --name logs.tar.gz',
        "holdfast send '#ops' @bob: Is the backup done?",
        "holdfast send '#ops' --thread 12 It runs again.",
        "holdfast send '#ops' --urgent --to oncall --wait The database is down.",
        'holdfast send bob --id backup-2026-11-24 The backup is done.',
      )}

Put options before the message, because anything after its first word is sent
as text. If the message is one word or is in quotes, options can also follow it.

If no server can be reached, the message stays in your outbox and is sent the
next time you run "send", "read" or "watch".

Using the same "--id" again with different text is an error.`,
    )
    .action(
      act<SendOptions>(async (session, [who = '', ...words], options) => {
        const {
          id,
          known,
          replyTo,
          thread: threadSeq,
          alsoToChannel: alsoToGroup,
          title,
          yes = false,
        } = options;
        if (alsoToGroup && threadSeq === undefined)
          throw new CliError(exitStatus.usage, '--also-to-channel needs --thread');
        checkId(id, known);
        const content = urgentContent(options);
        await checkFiles(options, words);
        const { client, saved } = await session.loggedIn();
        const hasFiles = options.file !== undefined;
        const text = hasFiles && words.length === 0 ? '' : await textToSend(session, words);
        if (text.trim() === '' && !hasFiles) {
          const message = 'The message is empty. Type some text or attach a file. (TEXT_MISSING)';
          throw new CliError(exitStatus.refused, message, { reason: 'TEXT_MISSING' });
        }
        const outbox = await session.outbox(client, saved);
        const own = id === undefined ? {} : { clientMessageId: id, knownSeq: known ?? 0 };
        const others = session.as === undefined ? await session.others(saved) : [];
        if (others.length > 0)
          session.output.note(`Sending as ${printable(saved.username)}. ${howToBe(others)}`);
        const target = await outboxTarget(client, who);
        await confirmMentionOfAll(session, client, { target, text, yes });
        const files = await copyFiles(session, saved, options);
        const extras = { replyTo, files, threadSeq, alsoToGroup, title, ...(content && { content }) };
        const message = await sendOwn(session, client, outbox, { target, text, ...extras, ...own });
        if (content) await printSentUrgent(session, client, message);
        else session.output.print(sentLine(message), messageJson(message));
        await tellUnmentioned(session, client, { target, message, me: saved.username });
        if (options.wait) await awaitAcknowledgement(session, client, message, options.timeout);
      }),
    );

  program
    .command('delete')
    .argument('<who>', whoHelp)
    .argument('<numbers...>', 'the message numbers, as shown by "read"')
    .option('--for-everyone', "delete your own messages for everyone; channel moderators can delete anyone's")
    .description('delete messages for yourself or for everyone')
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
  throw new CliError(exitStatus.usage, '--id must be 1 to 64 printable ASCII characters, without spaces');
}
