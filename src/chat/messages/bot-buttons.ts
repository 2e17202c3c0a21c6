import type { Buttons } from '../../model/content/content.js';
import type { Store } from '../../storage/kv/store.js';
import { ChatError } from '../errors/chat-error.js';
import { checkedButtons, requireBotName } from '../message-log/buttons.js';
import { firstSchemaWith, hasSchema } from '../store-access/schema.js';

/** The buttons of a send or an edit, as they go to the writer. Undefined: there are none, and none to remove. */
export async function botButtons(
  store: Store,
  sender: string,
  { type, buttons }: Buttons,
): Promise<Buttons | undefined> {
  requireBotName(sender);
  const needed = firstSchemaWith[buttons.some(({ confirm }) => confirm) ? 'buttonConfirmations' : 'content'];
  if (await hasSchema(store, needed)) return { type, buttons: checkedButtons(buttons) };
  if (buttons.length > 0) throw new ChatError('UPGRADE_UNFINISHED');
  return undefined;
}
