import listed from 'emoji-datasource/emoji.json' with { type: 'json' };
import { expect, it } from 'vitest';
import { loadEmojiNames, loadNameOfEmoji } from '../../model/slack/emoji-names.js';
import { toSlackText } from './message-json.js';

it('names every emoji, also beside another, and leaves plain symbols alone', async () => {
  const [emojiOf, nameOf] = await Promise.all([loadEmojiNames(), loadNameOfEmoji()]);
  const isKnown = new RegExp(String.raw`^\p{RGI_Emoji}$`, 'v');
  const all = (listed as { short_name: string }[])
    .flatMap(({ short_name: name }) => [name, `${name}::skin-tone-2-5`])
    .map((name) => emojiOf(name) ?? '')
    .filter((emoji) => isKnown.test(emoji));
  expect(all.length).toBeGreaterThan(3_000);
  for (const emoji of all)
    expect(toSlackText({ text: emoji + emoji }, nameOf)).toBe(`:${nameOf(emoji)}:`.repeat(2));
  expect(toSlackText({ text: '© 2 # ™' }, nameOf)).toBe('© 2 # ™');
});
