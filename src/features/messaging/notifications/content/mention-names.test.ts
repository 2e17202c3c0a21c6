import { expect, it } from 'vitest';
import type { Message } from '../../../../chat/context/types.js';
import { pushContent } from '../push/push-content.js';
import { mentionNames } from './mention-names.js';

it('a notification has the display names of mentioned people, unless they pose as everyone', async () => {
  const mentions = ['ben', 'eve'].map((username) => ({ accountId: username, username, everyone: false }));
  const message = { text: 'Thanks, @ben and @eve', mentions } as unknown as Message;
  const textWith = async (shown: Record<string, string>) => {
    const names = await mentionNames(message, async ({ sender }) => Promise.resolve(shown[sender] ?? sender));
    return pushContent(message, true, names).text;
  };
  expect(await textWith({ ben: 'Ben Carter', eve: 'all' })).toBe('Thanks, @Ben Carter and @eve');
  expect(await textWith({})).toBe(message.text);
});
