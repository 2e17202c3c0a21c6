// Writes typed content as the texts, reactions and file names that stand for it in the API and in storage.
import type { Call, ContentInput, PollInput } from './content.js';
import { maxLevel, type FileKind } from './file-kind.js';

export const pollSigns = { multiple: '📊', single: '🔘' };
/** The reaction that stands for the option at each position. */
export const voteEmoji: readonly string[] = ['1️⃣', '2️⃣', '3️⃣', '4️⃣', '5️⃣', '6️⃣', '7️⃣', '8️⃣', '9️⃣', '🔟'];
export const bars = '▁▂▃▄▅▆▇█';

/** Whether the content stands in place of the sender's own text and files, rather than beside them. */
export function replacesText<T extends Pick<ContentInput, 'type'>>(
  content: T | undefined,
): content is Extract<T, { readonly type: 'poll' | 'call' }> {
  return content?.type === 'poll' || content?.type === 'call';
}

/** The text of a message: the fallback of a poll or a call, otherwise the sender's own. */
export function textWith(content: ContentInput | undefined, text: string): string {
  return replacesText(content) ? fallbackText(content) : text;
}

export function fallbackText(content: PollInput | Call): string {
  if (content.type === 'call') return callText(content);
  const lines = content.options.map(({ text }, at) => `${voteEmoji[at]} ${text.trim()}`);
  return [
    `${content.single ? pollSigns.single : pollSigns.multiple} ${content.question.trim()}`,
    ...lines,
  ].join('\n');
}

export function fallbackName(kind: FileKind, mediaType: string): string {
  if (kind.type === 'sticker') return `Sticker ${kind.id}.${mediaType === 'image/webp' ? 'webp' : 'png'}`;
  const shape = kind.waveform
    .map((level) => bars[Math.round((level / maxLevel) * (bars.length - 1))])
    .join('');
  const ending = mediaType.includes('ogg') ? 'ogg' : /mp4|m4a/.test(mediaType) ? 'm4a' : 'webm';
  return `Voice message ${minutesAndSeconds(kind.seconds).replace(':', 'm')}s ${shape}.${ending}`;
}

/** Such as 5:12. */
export function minutesAndSeconds(seconds: number): string {
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

function callText({ video, outcome, seconds = 0 }: Call): string {
  const call = video ? 'video call' : 'call';
  const words =
    outcome === 'completed'
      ? `${call} · ${minutesAndSeconds(seconds)}`
      : outcome
        ? `${outcome} ${call}`
        : call;
  return `${video ? '📹' : '📞'} ${words.charAt(0).toUpperCase()}${words.slice(1)}`;
}
