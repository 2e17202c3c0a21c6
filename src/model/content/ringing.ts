import type { Content } from './content.js';

type Message = { readonly content?: Content | undefined; readonly createTime: number };

/** Milliseconds for which a direct call rings. */
export const ringingTime = 45_000;

/** When a message of a direct conversation stops ringing at the latest. 0 unless it is a call without an outcome. */
export function ringingEnd({ content, createTime }: Message): number {
  return content?.type === 'call' && !content.outcome ? createTime + ringingTime : 0;
}

/** Whether the message is a call that was answered or declined, and so needs no notification. */
export function isHandledCall({ content }: Message): boolean {
  return content?.type === 'call' && (content.outcome === 'completed' || content.outcome === 'declined');
}
