import { expect, it } from 'vitest';
import { splitShortcodes } from './custom-emoji.js';

it('finds shortcodes, but not in times and identifiers', () => {
  expect(splitShortcodes('go :ship_it::a:!')).toEqual(['go ', ':ship_it:', ':a:', '!']);
  for (const text of ['10:30:45', 'std::vector::at', 'cache:key: 7'])
    expect(splitShortcodes(text)).toEqual([text]);
});
