import { inTone } from '../../../../src/client/input/emoji-tones.js';
import { EmojiClient, shortcodeOf } from '../../../../src/client/rpc/emoji-client.js';
import { optionIdOf, pollIn } from '../../../../src/client/rules/poll-changes.js';
import { t } from '../../i18n/translate.js';
import { noteReaction } from '../../model/messages/recent-reactions.js';
import { announce } from '../../ui/feedback/announcer.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { emojiNamed } from '../emoji/emoji-codes.js';
import { chosenTone } from '../emoji/emoji-preferences.js';
import { briefly, type CommandContext, type CommandOutcome } from './command-context.js';

/** Adds a reaction to the last message of the conversation or thread. `typed`: an emoji, or its name with colons. */
export async function reactToLast(typed: string, context: CommandContext): Promise<CommandOutcome> {
  const { open, timeline } = context;
  const emoji = typed.startsWith(':') ? await emojiFor(typed.slice(1, -1).toLowerCase(), context) : typed;
  if (emoji === undefined) return { problem: t('commands.noEmoji', { name: isolated(typed) }) };
  if (timeline.getSnapshot().hasNewer) await timeline.showLatest();
  const { messages, root, pending, hasNewer } = timeline.getSnapshot();
  // The last message that the user sees is then not the last one here.
  if (hasNewer || pending.length > 0) return { problem: t('commands.lastUnknown') };
  const last = [...(root ? [root] : []), ...messages].findLast(({ event, deleted }) => !event && !deleted);
  if (!last) return { problem: t('commands.noMessage') };
  const { conversationId, seq } = last;
  const optionId = optionIdOf(pollIn(last), { emoji });
  const what = optionId ? { kind: 'vote' as const, optionId } : { kind: 'react' as const, emoji };
  if (!optionId) noteReaction(emoji);
  await open.session.outbox.change({ ...what, conversationId, seq, remove: false });
  // Everybody else sees the reaction itself.
  announce(t('commands.reacted', { emoji }));
  return { done: '' };
}

async function emojiFor(name: string, { open }: CommandContext): Promise<string | undefined> {
  const standard = emojiNamed(name, []);
  if (standard !== undefined) return inTone(standard, chosenTone());
  const custom = await EmojiClient.of(open.session.client).list(briefly);
  return custom.some((one) => one.name === name) ? shortcodeOf(name) : undefined;
}
