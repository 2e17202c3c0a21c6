import { ringingTime } from '../calls.js';
import type { Message, Time } from '../types.js';

/** When a message of a direct conversation stops ringing at the latest. 0 unless it is a call without an outcome. */
export function ringingEnd({ content, createTime }: Pick<Message, 'content' | 'createTime'>): Time {
  return content?.type === 'call' && !content.outcome ? createTime + ringingTime : 0;
}

/** Whether the message is a call that was answered or declined, and so needs no notification. */
export function isHandledCall({ content }: Pick<Message, 'content'>): boolean {
  return content?.type === 'call' && (content.outcome === 'completed' || content.outcome === 'declined');
}
