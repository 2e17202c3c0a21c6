import { Option, type Command } from 'commander';
import type { ChatClient } from '../../../client/chat-client.js';
import { printable } from '../../../client/display-text/printable.js';
import type { Message } from '../../../client/types.js';
import { pollLimits, type Poll, type PollInput } from '../../../model/content/content.js';
import { fallbackText } from '../../../model/content/fallback.js';
import { numberHelp, seqFrom } from '../../arguments/message-number.js';
import { collect } from '../../arguments/pages.js';
import { findOption, type OptionNaming } from '../../arguments/poll-option.js';
import { conversationOf, outboxTarget, whoHelp } from '../../arguments/target.js';
import { countFrom1 } from '../../arguments/whole-number.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { messageJson } from '../../json/chat-json.js';
import { messageLine, sentLine } from '../../output/lines.js';
import { optionLine } from '../../output/poll-lines.js';
import { act, examples } from '../../session/command.js';
import { confirmMentionOfAll, tellUnmentioned } from './mention-notes.js';
import { sendOwn } from './own-message.js';
import { checkId } from './send-delete.js';

type CreateOptions = {
  readonly single?: boolean;
  readonly thread?: number;
  readonly id?: string;
  readonly yes?: boolean;
};
type VoteOptions = { readonly remove?: boolean; readonly by?: OptionNaming };

const { minOptions, maxOptions } = pollLimits;
const createExample = "holdfast poll create '#ops' 'Lunch?' Pizza 'Green curry' --single";

export function addPollCommands(program: Command): void {
  const command = program
    .command('poll')
    .description('create polls, vote and see results')
    .addHelpText('after', examples(createExample, "holdfast poll vote '#ops' 12 Pizza"));

  command
    .command('create')
    .argument('<who>', whoHelp)
    .argument('<question>', 'the question, in quotes')
    .argument('<options...>', `${minOptions} to ${maxOptions} options, each as a separate argument`)
    .option('--single', 'allow only one choice per person')
    .option('--thread <number>', "post the poll in this message's thread", countFrom1)
    .option(
      '--id <id>',
      'a unique ID of your choice; repeating the command with the same ID does not post the poll twice',
    )
    .option('--yes', 'skip the confirmation for @all or @here in channels with more than 10 members')
    .description('post a poll')
    .addHelpText('after', examples(createExample))
    .action(
      act<CreateOptions>(async (session, [who = '', question = '', ...texts], options) => {
        const { single = false, thread: threadSeq, id, yes = false } = options;
        checkId(id, undefined);
        const content = newPoll(question, texts, single);
        const { client, saved } = await session.loggedIn();
        const [target, text] = [await outboxTarget(client, who), fallbackText(content)];
        await confirmMentionOfAll(session, client, { target, text, yes });
        const outbox = await session.outbox(client, saved);
        const own = id === undefined ? {} : { clientMessageId: id, knownSeq: 0 };
        const message = await sendOwn(session, client, outbox, { target, text, content, threadSeq, ...own });
        session.output.print(sentLine(message), messageJson(message));
        await tellUnmentioned(session, client, { target, message, me: saved.username });
      }),
    );

  command
    .command('vote')
    .argument('<who>', whoHelp)
    .argument('<number>', numberHelp)
    .argument('<option>', "the option's text, or its position starting at 1")
    .option('--remove', 'remove your vote')
    .addOption(
      new Option(
        '--by <what>',
        'whether to match <option> by position or by text, for polls whose options are numbers',
      ).choices(['position', 'text']),
    )
    .description('vote for an option; in a single-choice poll, this replaces your previous vote')
    .addHelpText(
      'after',
      examples("holdfast poll vote '#ops' 12 2", "holdfast poll vote '#ops' 12 Pizza --remove"),
    )
    .action(
      act<VoteOptions>(async (session, [who = '', number = '', typed = ''], { remove = false, by }) => {
        const { client } = await session.loggedIn();
        const { conversationId, seq, content } = await findPoll(client, who, number);
        const { id, text } = findOption(content.options, typed, by);
        await client.changes.vote({ conversationId, seq, optionId: id, remove });
        const json = { conversation_id: conversationId, seq, option_id: id, text, removed: remove };
        session.output.print(`${remove ? 'Vote removed' : 'Voted'}: ${printable(text)}`, json);
      }),
    );

  command
    .command('show')
    .argument('<who>', whoHelp)
    .argument('<number>', numberHelp)
    .option('--voters', 'show who voted for each option')
    .description('show a poll and its results')
    .addHelpText('after', examples("holdfast poll show '#ops' 12 --voters"))
    .action(
      act<{ voters?: boolean }>(async (session, [who = '', number = ''], { voters }) => {
        const { client } = await session.loggedIn();
        const message = await findPoll(client, who, number);
        if (!voters) {
          session.output.print(messageLine(message), messageJson(message));
          return;
        }
        const { conversationId, seq, content } = message;
        for (const [at, option] of content.options.entries()) {
          const { items } = await collect({ limit: Infinity }, (page) =>
            client.changes.listVoters({ conversationId, seq, optionId: option.id, ...page }),
          );
          const people = items.map(({ username }) => username);
          const names = people.map((name) => printable(name) || '(deleted account)').join(', ');
          const json = {
            conversation_id: conversationId,
            seq,
            option_id: option.id,
            text: option.text,
            people,
          };
          session.output.print(`${optionLine(option, at)}  ${names}`.trimEnd(), json);
        }
      }),
    );

  command
    .command('close')
    .argument('<who>', whoHelp)
    .argument('<number>', numberHelp)
    .description('close a poll permanently and show its results (author and moderators only)')
    .addHelpText('after', examples("holdfast poll close '#ops' 12"))
    .action(
      act(async (session, [who = '', number = '']) => {
        const { client } = await session.loggedIn();
        const closed = await client.changes.closePoll({
          seq: seqFrom(number),
          conversationId: await conversationOf(client, who),
        });
        session.output.print(messageLine(closed), messageJson(closed));
      }),
    );
}

/** Checks in advance what a server would refuse only after the poll is in the outbox. */
function newPoll(question: string, texts: readonly string[], single: boolean): PollInput {
  if (texts.length < minOptions || texts.length > maxOptions)
    throw new CliError(exitStatus.usage, `a poll needs ${minOptions} to ${maxOptions} options`);
  if ([question, ...texts].some((text) => !/^.+$/.test(text.trim())))
    throw new CliError(exitStatus.usage, 'the question and each option must be a single line of text');
  return {
    type: 'poll',
    question: question.trim(),
    options: texts.map((text) => ({ text: text.trim() })),
    single,
  };
}

async function findPoll(
  client: ChatClient,
  who: string,
  number: string,
): Promise<Message & { readonly content: Poll }> {
  const seq = seqFrom(number);
  const [message] = await client.changes.get({
    conversationId: await conversationOf(client, who),
    seqs: [seq],
  });
  if (message?.content?.type === 'poll') return { ...message, content: message.content };
  const [problem, reason] =
    message && !message.deleted
      ? [`Message ${seq} is not a poll.`, 'NOT_A_POLL']
      : [`There is no message ${seq}.`, 'MESSAGE_NOT_FOUND'];
  throw new CliError(exitStatus.refused, `${problem} (${reason})`, { reason });
}
