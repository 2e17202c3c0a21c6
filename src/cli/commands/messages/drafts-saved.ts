import type { Command } from 'commander';
import { messageStateNote } from '../../../client/display-text/message-state-text.js';
import { printable } from '../../../client/display-text/printable.js';
import { urgencyNote } from '../../../client/display-text/urgency-note.js';
import { PersonalClient } from '../../../client/rpc/personal-client.js';
import type { Draft, SavedMessage } from '../../../client/types.js';
import { shellWord } from '../../../platform/text/shell-word.js';
import { partOf, withListOptions, type ListOptions } from '../../arguments/list-options.js';
import { collect } from '../../arguments/pages.js';
import { conversationOf, whoHelp } from '../../arguments/target.js';
import { countFrom1 } from '../../arguments/whole-number.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { draftJson, messageJson } from '../../json/chat-json.js';
import { iso } from '../../json/iso-time.js';
import { namesOf } from '../../output/conversation-names.js';
import { localTime, shortened, table } from '../../output/lines.js';
import { act, examples } from '../../session/command.js';
import { textToSend } from '../../session/text-input.js';

type DraftOptions = { readonly remove?: boolean; readonly replace?: boolean };

const sectionCommands = [
  {
    name: 'pin-conversation',
    section: 'pinned',
    description: 'pin a conversation to the top of your list',
    done: 'Pinned.',
    undone: 'Unpinned.',
  },
  {
    name: 'archive',
    section: 'archive',
    description: 'move a conversation from your list to the archive',
    done: 'Archived.',
    undone: 'Unarchived.',
  },
] as const;

/** Commands for what belongs to the user alone, and is the same on all devices. */
export function addPersonalCommands(program: Command): void {
  program
    .command('mark-unread')
    .argument('<who>', whoHelp)
    .argument('[number]', 'mark this message and all later ones as unread', countFrom1)
    .description('mark a conversation as unread; reading it or posting in it clears the mark')
    .addHelpText('after', examples('holdfast mark-unread bob', 'holdfast mark-unread bob 12'))
    .action(
      act(async (session, [who = '', number]) => {
        const { client } = await session.loggedIn();
        const conversationId = await conversationOf(client, who);
        const personal = PersonalClient.of(client);
        if (number === undefined) await personal.markUnread(conversationId);
        else await personal.markUnreadFrom({ conversationId, seq: Number(number) });
        session.output.print('Marked as unread.', { conversation_id: conversationId, marked_unread: true });
      }),
    );

  for (const { name, section, description, done, undone } of sectionCommands) {
    program
      .command(name)
      .argument('<who>', whoHelp)
      .option('--remove', 'move the conversation back to your main list')
      .description(description)
      .addHelpText('after', examples(`holdfast ${name} bob`, `holdfast ${name} bob --remove`))
      .action(
        act<{ remove?: boolean }>(async (session, [who = ''], { remove = false }) => {
          const { client } = await session.loggedIn();
          const { id, section: before = 'main' } = await client.getConversation({
            conversationId: await conversationOf(client, who),
          });
          // Unpinning an archived conversation must not take it out of the archive.
          const after = remove ? (before === section ? 'main' : before) : section;
          await PersonalClient.of(client).setSection(id, after);
          session.output.print(remove ? undone : done, { conversation_id: id, section: after });
        }),
      );
  }

  program
    .command('save')
    .argument('<who>', whoHelp)
    .argument('<number>', 'the message number, as shown by "read"', countFrom1)
    .option('--remove', 'remove it from your saved messages')
    .description('save a message for later; only you can see your saved messages')
    .addHelpText('after', examples('holdfast save bob 7', 'holdfast save bob 7 --remove'))
    .action(
      act<{ remove?: boolean }>(async (session, [who = '', number], { remove = false }) => {
        const { client } = await session.loggedIn();
        const message = { conversationId: await conversationOf(client, who), seq: Number(number) };
        await PersonalClient.of(client).saveMessage({ ...message, remove });
        const json = { conversation_id: message.conversationId, seq: message.seq, saved: !remove };
        session.output.print(remove ? 'Removed from your saved messages.' : 'Saved.', json);
      }),
    );

  withListOptions(program.command('saved'), 50)
    .description('list your saved messages, most recently saved first')
    .addHelpText('after', examples('holdfast saved'))
    .action(
      act<ListOptions>(async (session, _args, options) => {
        const { client } = await session.loggedIn();
        const calls = PersonalClient.of(client);
        const { items, nextPageToken } = await collect(partOf(options), async (page) =>
          calls.listSaved(page),
        );
        if (session.options.json) for (const one of items) session.output.print('', savedJson(one));
        else if (items.length > 0) {
          const names = await namesOf(client, items);
          session.output.print(table(items.map((one, i) => savedRow(one, names[i] ?? ''))), {});
        } else if (options.page === undefined) session.output.note('You have no saved messages.');
        session.output.more(`saved --limit ${options.limit}`, nextPageToken);
      }),
    );

  program
    .command('draft')
    .argument('<who>', whoHelp)
    .argument(
      '[text...]',
      "the draft's text, or - for standard input; leave it out to show the current draft",
    )
    .option('--replace', 'overwrite the existing draft')
    .option('--remove', 'discard the draft')
    .description('save or show a draft, which syncs to all your devices')
    .addHelpText('after', examples("holdfast draft bob 'What I think is'", 'holdfast draft bob --remove'))
    .action(
      act<DraftOptions>(async (session, [who = '', ...words], { remove = false, replace = false }) => {
        if (remove && words.length > 0)
          throw new CliError(exitStatus.usage, "--remove can't be used with text");
        const { client } = await session.loggedIn();
        const conversationId = await conversationOf(client, who);
        const calls = PersonalClient.of(client);
        const { items } = await collect({ limit: Infinity }, async (page) => calls.listDrafts(page));
        const known = items.find((draft) => draft.conversationId === conversationId);
        if (!remove && words.length === 0) {
          if (known) session.output.print(printable(known.text, true), draftJson(known));
          else session.output.note('This conversation has no draft.');
          return;
        }
        const text = remove ? '' : await textToSend(session, words);
        const knownVersion = remove || replace ? (known?.version ?? 0) : 0;
        const { draft, saved } = await calls.saveDraft({ conversationId, text, knownVersion });
        if (!saved) {
          throw new CliError(
            exitStatus.refused,
            'This conversation already has a draft. It was not changed.',
            {
              hint: `To replace it, add --replace. To see it: ${session.output.commandLine(`draft ${shellWord(who)}`)}`,
            },
          );
        }
        const removed = known ? 'Draft discarded.' : 'There was no draft.';
        session.output.print(remove ? removed : 'Draft saved.', draftJson(draft));
      }),
    );

  program
    .command('drafts')
    .description('list your drafts')
    .addHelpText('after', examples('holdfast drafts'))
    .action(
      act(async (session) => {
        const { client } = await session.loggedIn();
        const calls = PersonalClient.of(client);
        const { items } = await collect({ limit: Infinity }, async (page) => calls.listDrafts(page));
        if (session.options.json) for (const draft of items) session.output.print('', draftJson(draft));
        else if (items.length === 0) session.output.note('You have no drafts.');
        else {
          const names = await namesOf(client, items);
          session.output.print(table(items.map((draft, i) => draftRow(draft, names[i] ?? ''))), {});
        }
      }),
    );
}

function savedRow({ seq, message }: SavedMessage, name: string): readonly string[] {
  if (!message) return [name, `${seq}`, '', '(not available to you)'];
  const sender = message.senderDeleted ? '(deleted account)' : message.sender;
  const text = message.deleted ? '(deleted)' : message.text;
  const said = printable(`${sender}${urgencyNote(message)}${messageStateNote(message)}: ${text}`);
  return [name, `${seq}`, localTime(message.createTime), shortened(said, 100)];
}

function draftRow({ text, saveTime }: Draft, name: string): readonly string[] {
  return [name, localTime(saveTime), shortened(printable(text), 100)];
}

function savedJson({ conversationId, seq, saveTime, message }: SavedMessage) {
  const about = { conversation_id: conversationId, seq, save_time: iso(saveTime) };
  return { ...about, message: message ? messageJson(message) : null };
}
