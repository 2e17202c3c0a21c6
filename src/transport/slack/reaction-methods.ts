import { shortcodeOf } from '../../model/custom-emoji.js';
import { loadEmojiNames, loadNameOfEmoji } from '../../model/slack/emoji-names.js';
import { messageAt } from './lookup.js';
import { SlackError, type SlackCall } from './method.js';
import { settle } from './settle.js';

export async function react(request: SlackCall, remove: boolean): Promise<object> {
  const { call, caller, args } = request;
  const { conversationId, seq, reactions = [] } = await messageAt(request, 'timestamp');
  const [emojiOf, nameOf] = await Promise.all([loadEmojiNames(), loadNameOfEmoji()]);
  const named = emojiOf(args.text('name')) ?? shortcodeOf(args.text('name'));
  const { emoji = named, own = false } = reactions.find((one) => nameOf(one.emoji) === nameOf(named)) ?? {};
  if (own !== remove) throw new SlackError(remove ? 'no_reaction' : 'already_reacted');
  call.limits.send(caller, 0);
  await settle(async () => call.chat.changes.react(caller, { conversationId, seq, emoji, remove }));
  return {};
}

export async function pin(request: SlackCall): Promise<object> {
  const { call, caller } = request;
  const { conversationId, seq, pinned } = await messageAt(request, 'timestamp');
  if (pinned) throw new SlackError('already_pinned');
  call.limits.send(caller, 0);
  await settle(async () => call.chat.changes.pin(caller, { conversationId, seq, remove: false }));
  return {};
}
