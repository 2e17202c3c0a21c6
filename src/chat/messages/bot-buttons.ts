import type { Buttons } from '../../model/content/content.js';
import { checkedButtons, requireBotName } from '../message-log/buttons.js';

/** The buttons of a send or an edit, as they go to the writer. */
export function botButtons(sender: string, { type, buttons }: Buttons): Buttons {
  requireBotName(sender);
  return { type, buttons: checkedButtons(buttons) };
}
