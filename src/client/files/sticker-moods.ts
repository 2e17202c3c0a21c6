// A released import path, for outside programs only.
import { legacyKindOfName } from '../../model/content/legacy.js';
import { moods } from '../../model/content/moods.js';
import type { Mood } from '../../model/content/moods.js';

export { idOfMood, moodNames, moods } from '../../model/content/moods.js';
export type { Mood } from '../../model/content/moods.js';

/** Undefined for stickers that people have made. */
export function moodOf(fileName: string): Mood | undefined {
  const kind = legacyKindOfName(fileName);
  return moods.find((mood) => kind?.type === 'sticker' && kind.mood === mood);
}
