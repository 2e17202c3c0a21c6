import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Incident } from '../../model/incidents/incident.js';
import { mentionedIn } from '../../model/markup/mentions.js';
import { plainTextOf } from '../../model/markup/plain-text.js';
import { announcementText, changeText, declarationText, pageText, withoutMentions } from './messages.js';

const incident = (title: string) =>
  ({ title, handle: 'inc-x', severity: 'major', status: 'identified' }) as Incident;
const pieces = [
  ...[
    '@all',
    '@here',
    '＠all',
    '@ben',
    '@',
    'all',
    ' ',
    '\n',
    '\\',
    'C:\\x\\',
    '`',
    '```',
    '> ',
    '*',
    '**',
    '_',
    '|',
  ],
  ...['[', '](https://a.example)', 'https://a.example/', '&', '#', '<', '$', '-', '~'],
];
const texts = fc.array(fc.constantFrom(...pieces), { maxLength: 8 }).map((all) => all.join(''));

it('mentions nobody through a title or a text', () => {
  const property = fc.property(texts, texts, (line, text) => {
    const titled = incident(line.replaceAll('\n', ' '));
    expect(mentionedIn(declarationText(titled))).toEqual([]);
    expect(mentionedIn(announcementText(titled, text))).toEqual([]);
    expect(mentionedIn(pageText(titled, ['cleo'], text)).filter((name) => name !== 'cleo')).toEqual([]);
  });
  fc.assert(property, { numRuns: 500 });
});

it('keeps the words of a title, and code and links in a text', () => {
  const title = '*db* [x](https://a.example) @all';
  expect(plainTextOf(declarationText(incident(title)), 200)).toBe(
    `Incident declared: ${title} · Severity: Major`,
  );
  expect(withoutMentions('@ben: `@all` https://a.example/?@x a@b.example')).toBe(
    '\\@ben: `@all` https://a.example/?@x a@b.example',
  );
});

it('tells what has changed, and mentions a new lead', () => {
  const ids = { conversationId: 'c', clientRequestId: 'r' };
  const text = changeText({ ...ids, status: 'monitoring', lead: 'ben', updateIntervalSeconds: 5_400 });
  expect(text).toBe('Status: Monitoring · Lead: @ben · Time between updates: 1 hr 30 min');
  expect(changeText({ ...ids, updateIntervalSeconds: 0 })).toBe('Update reminders are off');
  expect(changeText({ ...ids, announcementConversationId: 'a' })).toBe('');
});
