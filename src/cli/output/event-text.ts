import { groupEventText } from '../../client/display-text/group-event-text.js';
import type { GroupEvent, Message } from '../../client/types.js';

/** A system message. Piped output keeps the released wording, because scripts may match it. */
export function eventText(message: Message, event: GroupEvent, isPiped = !process.stdout.isTTY): string {
  const text = groupEventText(message, event);
  if (!isPiped) return text;
  const released = text.replace(/^An admin /, 'an administrator ').replace(/^A deleted /, 'a deleted ');
  if (event.kind === 'created') return released.replace('the channel', 'the group');
  if (event.kind === 'settings') return released.replace('channel settings', 'settings of the group');
  return released;
}
