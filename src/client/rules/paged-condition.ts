import { plainTextOf } from '../../model/markup/plain-text.js';
import type { Message } from '../types.js';

/** As src/chat/context/system-ids.ts and src/features/paging/system-alerts/alert-texts.ts write them. */
const [systemPrefix, heading] = ['holdfast-system-', '🔴 Critical: '];

/** Undefined unless the message is Holdfast's own page about a critical condition. */
export function pagedCondition(
  message: Pick<Message, 'senderId' | 'text'> | undefined,
): { readonly problem: string; readonly remedy: string } | undefined {
  if (!message?.senderId.startsWith(systemPrefix) || !message.text.startsWith(heading)) return undefined;
  const [problem = '', remedy = ''] = message.text.slice(heading.length).split('\n');
  return { problem: plainTextOf(problem, Infinity), remedy: plainTextOf(remedy, Infinity) };
}
