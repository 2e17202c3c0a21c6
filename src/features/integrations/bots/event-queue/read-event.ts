import type { Core } from '../../../../chat/chat-host.js';
import type { Caller, Conversation, Message } from '../../../../chat/context/types.js';
import type { ButtonPress } from '../../../../model/content/interactions.js';
import { ifMember } from '../accounts/if-member.js';
import type { ButtonPresses } from '../interactions/button-presses.js';
import type { QueuedEventRecord } from './bot-event-tables.js';

/** Milliseconds after which nobody wants a command to be carried out any more. */
export const commandLifetime = 600_000;

export type ReadEventDependencies = Pick<Core, 'context' | 'changes' | 'conversations'> & {
  readonly presses: ButtonPresses;
};

/** `root`: of the thread. Only the press on an ephemeral reply has no `message`. */
export type BotEvent = QueuedEventRecord & {
  readonly conversation: Conversation;
  readonly message: Message | undefined;
  readonly root: Message | undefined;
  readonly press: ButtonPress | undefined;
};

/** See `EventQueue.read`. */
export async function readEvent(
  { context, changes, conversations, presses }: ReadEventDependencies,
  bot: Caller,
  event: QueuedEventRecord,
): Promise<BotEvent | undefined> {
  const { conversationId, type } = event;
  const get = async (seq = 0): Promise<Message | undefined> =>
    seq === 0 ? undefined : (await ifMember(changes.get(bot, { conversationId, seqs: [seq] })))?.[0];
  const conversation = await ifMember(conversations.get(bot, { conversationId }));
  if (!conversation) return undefined;
  const message = await get(event.seq);
  if (type === 'press') {
    const press = (await presses.list(bot)).find(({ id }) => id === event.id);
    return press && { ...event, conversation, press, message, root: await get(press.threadSeq) };
  }
  if (!message || (message.deleted && type !== 'deleted')) return undefined;
  const isVoid =
    type === 'command' && (message.editTime !== undefined || context.now() - event.time > commandLifetime);
  return {
    ...event,
    conversation,
    type: isVoid ? 'message' : type,
    message,
    root: await get(message.threadSeq),
    press: undefined,
  };
}
