import type { Command } from 'commander';
import { printableLines } from '../../../client/display-text/printable-lines.js';
import { printable } from '../../../client/display-text/printable.js';
import { ReadReceiptClient } from '../../../client/rpc/read-receipt-client.js';
import { collect } from '../../arguments/pages.js';
import { conversationOf, findTarget, shownName, whoHelp } from '../../arguments/target.js';
import { numberHelp, seqFrom } from '../../arguments/message-number.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { messageJson, readersJson } from '../../json/chat-json.js';
import { iso } from '../../json/iso-time.js';
import { localTime, messageLine, sentLine } from '../../output/lines.js';
import { readersText } from '../../../client/display-text/readers-text.js';
import { act, examples } from '../../session/command.js';
import { textToSend } from '../../session/text-input.js';

/** Commands for messages that were sent already. */
export function addChangeCommands(program: Command): void {
  program
    .command('edit')
    .argument('<who>', whoHelp)
    .argument('<number>', numberHelp)
    .argument('[text...]', 'the new text; leave it out or use - to read standard input')
    .option('--history', 'show the edit history instead of editing')
    .description('edit one of your messages, up to 24 hours after sending it')
    .addHelpText('after', examples("holdfast edit bob 7 'I am on my way.'", 'holdfast edit bob 7 --history'))
    .action(
      act<{ history?: boolean }>(async (session, [who = '', number = '', ...words], { history }) => {
        const { client } = await session.loggedIn();
        const message = { seq: seqFrom(number), conversationId: await conversationOf(client, who) };
        if (history) {
          for (const { text, createTime } of await client.changes.listVersions(message)) {
            const json = { text, create_time: iso(createTime) };
            session.output.print(`${localTime(createTime)}  ${printableLines(text)}`, json);
          }
          return;
        }
        const text = await textToSend(session, words);
        const edited = await client.changes.edit({ ...message, text });
        session.sent?.update(edited);
        session.output.print('Edited.', messageJson(edited));
      }),
    );

  program
    .command('react')
    .argument('<who>', whoHelp)
    .argument('<number>', numberHelp)
    .argument('[emoji]', 'an emoji; leave it out to see who reacted')
    .option('--remove', 'remove your reaction')
    .description('react to a message with an emoji')
    .addHelpText('after', examples('holdfast react bob 7 👍', 'holdfast react bob 7 👍 --remove'))
    .action(
      act<{ remove?: boolean }>(async (session, [who = '', number = '', emoji], { remove = false }) => {
        const { client } = await session.loggedIn();
        const message = { seq: seqFrom(number), conversationId: await conversationOf(client, who) };
        const names = { conversation_id: message.conversationId, seq: message.seq };
        if (emoji !== undefined) {
          await client.changes.react({ ...message, emoji, remove });
          session.output.print(remove ? 'Reaction removed.' : 'Reaction added.', {
            ...names,
            emoji,
            removed: remove,
          });
          return;
        }
        const [found] = await client.changes.get({ ...message, seqs: [message.seq] });
        for (const reaction of found?.reactions ?? []) {
          const query = { ...message, emoji: reaction.emoji };
          const { items } = await collect({ limit: Infinity }, (page) =>
            client.changes.listReactions({ ...query, ...page }),
          );
          const people = items.map(({ username }) => username);
          const shown = people
            .map((name) => (name === '' ? '(deleted account)' : printable(name)))
            .join(', ');
          session.output.print(`${reaction.emoji}  ${shown}`, { ...names, emoji: reaction.emoji, people });
        }
      }),
    );

  program
    .command('readers')
    .argument('<who>', whoHelp)
    .argument('<number>', numberHelp)
    .description('show who has read a message; read receipts must be on for both you and the reader')
    .addHelpText('after', examples('holdfast readers bob 7', "holdfast readers '#ops' 7"))
    .action(
      act(async (session, [who = '', number = '']) => {
        const { client } = await session.loggedIn();
        const message = { seq: seqFrom(number), conversationId: await conversationOf(client, who) };
        const readers = await ReadReceiptClient.of(client).list(message);
        session.output.print(readersText(readers), readersJson(message, readers));
      }),
    );

  program
    .command('pin')
    .argument('<who>', whoHelp)
    .argument('[number]', `${numberHelp}; leave it out to list the pinned messages`)
    .option('--remove', 'unpin the message')
    .description('pin a message for everyone in the conversation (in channels, moderators only)')
    .addHelpText('after', examples("holdfast pin '#ops' 7", "holdfast pin '#ops'"))
    .action(
      act<{ remove?: boolean }>(async (session, [who = '', number], { remove = false }) => {
        const { client } = await session.loggedIn();
        const conversationId = await conversationOf(client, who);
        if (number === undefined) {
          const { pinned, unreadableSeqs } = await client.changes.listReadablePinned(conversationId);
          if (pinned.length + unreadableSeqs.length === 0) {
            const top = session.output.commandLine(`pin-conversation ${shownName(who)}`);
            session.output.note(
              `There are no pinned messages. To pin the conversation itself to the top of your list: ${top}`,
            );
          }
          for (const { message, pinnedBy } of pinned) {
            session.output.print(messageLine(message), { ...messageJson(message), pinned_by: pinnedBy });
          }
          if (unreadableSeqs.length === 0) return;
          // No script must take a part of the list for all of it.
          const problem = `The server can't load ${unreadableSeqs.length} of the pinned messages right now. Try again later.`;
          throw new CliError(exitStatus.unreachable, problem, { reason: 'FILES_UNAVAILABLE' });
        }
        const seq = seqFrom(number);
        await client.changes.pin({ conversationId, seq, remove });
        const json = { conversation_id: conversationId, seq, pinned: !remove };
        session.output.print(remove ? 'Unpinned.' : 'Pinned.', json);
      }),
    );

  program
    .command('forward')
    .argument('<who>', whoHelp)
    .argument('<number>', numberHelp)
    .argument('<to>', 'the person or channel to forward it to')
    .option(
      '--id <id>',
      'a unique ID of your choice; repeating the command with the same ID does not forward the message twice',
    )
    .description('forward a message, along with the name of its author')
    .addHelpText('after', examples("holdfast forward bob 7 '#ops'"))
    .action(
      act<{ id?: string }>(async (session, [who = '', number = '', to = ''], { id }) => {
        const { client } = await session.loggedIn();
        const forward = { seq: seqFrom(number), conversationId: await conversationOf(client, who) };
        const clientMessageId = id ?? client.random.id();
        const target = await findTarget(client, to);
        const message = await client.sendMessage({ target, text: '', clientMessageId, forward });
        session.sent?.add(message, { target, forward });
        session.output.print(sentLine(message), messageJson(message));
      }),
    );
}
