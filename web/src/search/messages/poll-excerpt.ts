import type { ExcerptPart } from '../../../../src/client/types.js';
import type { ContentInput } from '../../../../src/model/content/content.js';
import { pollSigns, voteEmoji } from '../../../../src/model/content/fallback.js';

/** Of a poll, the question and the options that match. The excerpt of another message stays as it is. */
export function pollExcerpt(
  parts: readonly ExcerptPart[],
  content: ContentInput | undefined,
): readonly ExcerptPart[] {
  if (content?.type !== 'poll') return parts;
  const lines: ExcerptPart[][] = [[]];
  for (const { text: part, found } of parts) {
    for (const [at, piece] of part.split('\n').entries()) {
      if (at > 0) lines.push([]);
      lines.at(-1)?.push({ text: piece, found });
    }
  }
  return lines
    .filter((line, at) => at === 0 || line.some(({ found }) => found))
    .flatMap((line, at) =>
      line.map((part, place) => {
        if (place > 0) return part;
        const sign =
          at === 0 ? pollSigns.single : (voteEmoji.find((emoji) => part.text.startsWith(emoji)) ?? '');
        return { ...part, text: part.text.replace(sign, at === 0 ? pollSigns.multiple : ' ·') };
      }),
    );
}
