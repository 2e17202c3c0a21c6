import { afterEach, expect, it } from 'vitest';
import { readCatalogue } from '../../scripts/catalogues.js';
import { groupEventText, joinedOrLeftText } from '../../src/client/display-text/group-event-text.js';
import type { GroupEvent, Message } from '../../src/client/types.js';
import { clientMessages } from '../../src/model/i18n/client-messages.js';
import { errorMessages, errorText } from '../../src/model/i18n/error-messages.js';

const member = (name: string) => ({ accountId: name, username: name, deleted: name === 'gone' });
const joined = (...names: string[]) => joinedOrLeftText('joined', names.map(member), 'me');

function event(sender: string, kind: GroupEvent['kind'], ...names: string[]): string {
  const message = { senderId: sender, sender, senderDeleted: false } as Message;
  return groupEventText(message, { kind, members: names.map(member), text: '' }, 'me');
}

afterEach(() => {
  clientMessages.use('en', {});
  errorMessages.use('en', {});
});

it('German speaks to its reader in the right case', () => {
  clientMessages.use('de', readCatalogue('client', 'de'));
  expect(event('me', 'created', 'ben', 'cleo')).toBe('Du hast den Channel mit ben und cleo erstellt');
  expect(event('ben', 'created', 'cleo', 'me')).toBe('ben hat den Channel mit cleo und dir erstellt');
  expect(event('ben', 'added', 'me', 'cleo')).toBe('ben hat dich und cleo hinzugefügt');
  expect([joined('me'), joined('ben', 'me'), joined('dudu')]).toEqual([
    'Du bist beigetreten',
    'ben und du seid beigetreten',
    'dudu ist beigetreten',
  ]);
});

it('Korean gives an honorific only to names', () => {
  clientMessages.use('ko', readCatalogue('client', 'ko'));
  expect(joined('ben')).toContain('님');
  expect(joined('gone')).not.toContain('님');
  expect(joined(...Array.from({ length: 12 }, () => 'ben'))).not.toContain('님');
});

it('a translated error keeps the username or the limit that the server names', () => {
  expect(errorText('ACCOUNT_NOT_FOUND', 'ben: No such account.')).toBe('ben: No such account.');
  const french = readCatalogue('errors', 'fr');
  errorMessages.use('fr', french);
  expect(errorText('ACCOUNT_NOT_FOUND', 'ben: No such account.')).toMatch(/^ben\s: (?!No such)/);
  expect(errorText('FILE_TOO_LARGE', 'More than 1.5 MB: Too large.')).toContain('(1,5 Mo)');
  expect(errorText('NEW_REASON', 'Something new.')).toBe('Something new.');
  for (const reason of Object.keys(french)) expect(errorText(reason, '')).not.toBe('');
});
