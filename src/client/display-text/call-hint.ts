import type { Message } from '../types.js';

/** What clients without a microphone say below a call that rings or was missed. Undefined for other messages. */
export function callHint({ content }: Message): string | undefined {
  const isUnanswered = content?.type === 'call' && (content.outcome ?? 'missed') === 'missed';
  return isUnanswered ? 'calls need a browser' : undefined;
}
