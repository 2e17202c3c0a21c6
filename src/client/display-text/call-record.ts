// A released import path, for outside programs only.
import { fallbackText, minutesAndSeconds } from '../../model/content/fallback.js';
import { legacyContent } from '../../model/content/legacy.js';
import type { Message } from '../types.js';

export type CallRecord = {
  readonly isVideo: boolean;
  readonly outcome?: 'missed' | 'declined' | undefined;
  /** Minutes and seconds, such as 5:12. */
  readonly duration?: string | undefined;
};

export function callText({ isVideo, outcome, duration }: CallRecord): string {
  const text = fallbackText({ type: 'call', video: isVideo, ...(outcome && { outcome }) });
  return duration ? `${text} · ${duration}` : text;
}

/** The call that a message stands for, if any. */
export function callIn(
  message: Pick<Message, 'text'> & Partial<Pick<Message, 'files' | 'forwardedFrom' | 'replyTo' | 'content'>>,
): CallRecord | undefined {
  const content = message.content ?? legacyContent(message);
  if (content?.type !== 'call') return undefined;
  const { video: isVideo, outcome, seconds = 0 } = content;
  return outcome === 'completed' ? { isVideo, duration: minutesAndSeconds(seconds) } : { isVideo, outcome };
}
