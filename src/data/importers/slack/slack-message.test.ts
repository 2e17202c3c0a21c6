import { expect, it } from 'vitest';
import { fromSlackMarkup } from '../../../model/slack/slack-markup.js';
import { withoutRaw } from './raw-elements.js';
import { readSlackMessage, unknownInMessage } from './slack-message.js';

const around = { authorOf: () => 'U1', uploadOf: () => undefined, pins: new Set<number>() };

it.each([
  [{ text: 'she said\n&gt;&gt;&gt;one\n\ntwo' }, 'she said\n> one\n>\n> two'],
  [{ text: '&gt;&gt;&gt; one\n```\na\n\nb\n```\ntwo' }, '> one\n```\na\n\nb\n```\n> two'],
  [{ text: '```\n&gt;&gt;&gt; 1 + 1\n2\n```\na &gt;&gt;&gt; b' }, '```\n>>> 1 + 1\n2\n```\na >>> b'],
  [{ text: '# as root\na\n---\n```\n# b\n```' }, '\\# as root\na\n\\---\n```\n# b\n```'],
  [{ subtype: 'me_message', text: 'two \n\nlines' }, '_two_\n\n_lines_'],
])('turns %j into %j', (fields, expected) => {
  expect(fromSlackMarkup(readSlackMessage({ ts: '1.000001', ...fields }, around).text)).toBe(expected);
});

it('keeps the text and the attachments of a mail', () => {
  const mail = {
    id: 'F1',
    mode: 'email',
    mimetype: 'text/html',
    name: 'Bill',
    subject: 'Bill',
    size: 9,
    from: [{ name: 'Ann', address: 'ann@example.org' }],
    plain_text: 'Pay <!channel>\r\nnow',
    attachments: [{ filename: 'bill.pdf', size: 7, url: 'https://files-origin.slack.com/b' }],
  };
  const { text, files } = readSlackMessage({ ts: '1.000001', text: '', files: [mail] }, around);
  expect(fromSlackMarkup(text)).toBe('> *Bill*\n> Ann ann@example.org\n> Pay <!channel>\n> now');
  expect(files).toMatchObject([
    { key: 'F1', name: 'Bill.html' },
    { key: 'F1 0', name: 'bill.pdf', size: 7, address: 'https://files-origin.slack.com/b' },
  ]);
});

it('keeps the files of a forwarded message', () => {
  const card = { is_share: true, author_name: 'Ann', files: [{ id: 'F2', name: 'plan.pdf' }] };
  const { files } = readSlackMessage({ ts: '1.000001', text: 'look', attachments: [card] }, around);
  expect(files).toMatchObject([{ key: 'F2', name: 'plan.pdf' }]);
});

const rich = (...elements: object[]) => [
  { type: 'rich_text', elements: [{ type: 'rich_text_section', elements }] },
];
const raw = (inner: { readonly type: string }) => ({ type: inner.type, Raw: JSON.stringify(inner) });
const see = { type: 'text', text: 'See ' };
const link = { type: 'message_mention', url: 'https://example.org/p1' };
const section = { type: 'section', text: { type: 'mrkdwn', text: 'Deployed' } };
const novel = { type: 'novel' };

it.each([
  [
    'an element that slackdump wraps',
    { blocks: rich(see, raw(raw(link))) },
    'See https://example.org/p1',
    [],
  ],
  ['a damaged wrapper', { text: 'See it', blocks: rich(see, { ...novel, Raw: '{' }) }, 'See it', ['novel']],
  ['an unknown element', { text: 'See it', blocks: rich(see, novel) }, 'See it', ['novel']],
  ['an unknown element without a text', { blocks: rich(see, novel) }, 'See', ['novel']],
  ['an unknown block', { text: '3 hosts', blocks: [section, novel] }, 'Deployed\n3 hosts', ['novel']],
  [
    'an unknown accessory',
    { text: 'Deployed', blocks: [{ ...section, accessory: novel }] },
    'Deployed',
    ['novel'],
  ],
  ['a button', { text: 'Summary', blocks: [{ ...section, accessory: { type: 'button' } }] }, 'Deployed', []],
  [
    'an unknown element in a forwarded message',
    {
      attachments: [
        { is_share: true, text: 'See it', message_blocks: [{ message: { blocks: rich(see, novel) } }] },
      ],
    },
    '> See it',
    ['novel'],
  ],
  [
    'an unknown block in a card',
    { attachments: [{ fallback: '3 hosts', blocks: [section, novel] }] },
    '> Deployed\n> 3 hosts',
    ['novel'],
  ],
  [
    'an unknown card',
    { text: 'Look', attachments: [{ id: 1, board: { id: 'B1' } }, { id: 2 }] },
    'Look',
    ['attachment'],
  ],
])('keeps the words of %s, and names what is unknown', (_, given, expected, unknown) => {
  const fields = withoutRaw({ ts: '1.000001', ...given });
  expect(fromSlackMarkup(readSlackMessage(fields, around).text)).toBe(expected);
  expect(unknownInMessage(fields)).toEqual(unknown);
});
