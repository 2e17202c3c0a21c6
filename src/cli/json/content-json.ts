import type { Content } from '../../model/content/content.js';
import type { FileKind } from '../../model/content/file-kind.js';

export function contentJson(content: Content) {
  if (content.type === 'call') {
    const { video, outcome = null, seconds = 0 } = content;
    return { call: { video, outcome, duration_seconds: seconds } };
  }
  const { question, options, single, closed } = content;
  return { poll: { question, options, single, closed } };
}

export function fileKindJson(kind: FileKind) {
  return kind.type === 'voice'
    ? { voice: { duration_seconds: kind.seconds, waveform: kind.waveform } }
    : { sticker: { id: kind.id, mood: kind.mood ?? '' } };
}
