/** What the stickers of the page show, in English. New ones go to the end, because the place of a sticker is its id. */
export const moodNames = {
  hello: 'Hello',
  thanks: 'Thanks',
  yes: 'Yes',
  no: 'No',
  love: 'Love',
  laugh: 'Laughing',
  sad: 'Sad',
  thinking: 'Thinking',
  party: 'Party',
  sleepy: 'Sleepy',
  coffee: 'Coffee',
  fire: 'On fire',
};

export type Mood = keyof typeof moodNames;

export const moods = Object.keys(moodNames) as readonly Mood[];

/** The id that all copies of the sticker share. */
export function idOfMood(mood: Mood): string {
  return (0x0c70_0000 + moods.indexOf(mood)).toString(16).padStart(8, '0');
}
