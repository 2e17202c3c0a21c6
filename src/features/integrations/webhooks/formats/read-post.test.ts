import fc from 'fast-check';
import { expect, it } from 'vitest';
import { mentionedIn } from '../../../../model/markup/mentions.js';
import { circleOf } from '../../../../model/slack/colours.js';
import { checkText } from '../../../../chat/message-log/message-text.js';
import { PayloadError } from '../../bots/payloads/payload.js';
import { isEphemeralResponse, responseText } from '../../bots/payloads/slack-text.js';
import { postIn } from './read-post.js';

const textOf = async (payload: unknown) => (await postIn(payload)).text;

it('a card keeps its colour, title, fields, links and footer, and no name or picture of its own', async () => {
  const card = {
    color: 'warning',
    pretext: 'Pumps &amp; pipes',
    title: 'Pump 2',
    title_link: 'https://a.example/2',

    text: 'See <https://a.example/log|the log> :fire:',
    footer: 'watch 1.0',
    footer_icon: 'https://b.example/i',
    fields: [
      { title: 'Level', value: 3, short: true },
      { title: 'Steps', value: 'one\r\ntwo' },
    ],
    actions: [
      { type: 'button', text: 'Runbook', url: 'https://a.example/book' },
      { type: 'button', text: 'Bad', url: 'javascript:alert(1)' },
    ],
  };
  expect(
    (
      await textOf({ username: 'ann', icon_url: 'https://b.example/ann', text: 'Hi', attachments: [card] })
    ).split('\n'),
  ).toEqual([
    ...[
      'Hi',
      'Pumps & pipes',
      '🟡 [*Pump 2*](https://a.example/2)',
      'See [the log](https://a.example/log) 🔥',
      '*Level*: 3',
    ],
    ...['*Steps*', 'one', 'two', '[Runbook](https://a.example/book)', 'watch 1.0'],
    ...['', '⚠️ Not available here: Bad'],
  ]);
  expect(await textOf({ attachments: { fallback: 'only this' } })).toBe('only this');
});

it('blocks take the place of the text', async () => {
  const plain = (text: string) => ({ type: 'plain_text', text });
  const marked = (text: string) => ({ type: 'mrkdwn', text });
  const pieces = [
    { type: 'text', text: 'very ', style: { bold: true } },
    { type: 'link', url: 'https://a.example' },
  ];
  const blocks = [
    { type: 'header', text: plain('Build :tada:') },
    { type: 'section', text: marked('_done_'), fields: [marked('*Took:*\n3 s')] },
    { type: 'divider' },
    {
      type: 'context',
      elements: [marked('main'), { type: 'image', image_url: 'https://b.example' }, plain('ci')],
    },
    { type: 'image', image_url: 'https://a.example/p.png', alt_text: 'Plot' },
    { type: 'actions', elements: [{ type: 'button', text: plain('Open'), url: 'https://a.example/o' }] },
    { type: 'rich_text', elements: [{ type: 'rich_text_section', elements: pieces }] },
    { type: 'input', label: plain('Name') },
  ];
  expect((await textOf({ text: 'summary', blocks })).split('\n')).toEqual([
    ...['*Build 🎉*', '_done_', '*Took*: 3 s', '———', 'main · ci', '[Plot](https://a.example/p.png)'],
    ...['[Open](https://a.example/o)', '*very* https://a.example', '*Name*'],
  ]);
});

it('a table stays a table, and rich text keeps whom and when it means', async () => {
  const rich = (...elements: object[]) => ({
    type: 'rich_text',
    elements: [{ type: 'rich_text_section', elements }],
  });
  const rows = [
    ['host', 'since'].map((text) => ({ type: 'raw_text', text })),
    [rich({ type: 'text', text: 'db1' }), rich({ type: 'date', timestamp: 1, fallback: 'Monday' })],
  ];
  const call = rich({ type: 'broadcast', range: 'here' }, { type: 'text', text: ' look' });
  expect(await textOf({ blocks: [{ type: 'table', rows }, call] })).toBe(
    '| host | since |\n| --- | --- |\n| db1 | Monday |\n@here look',
  );
});

it('the colour codes of terminals are left out, and a text of an unknown type is not', async () => {
  expect(await textOf({ text: '\u001b[32mpassed\u001b[0m\0' })).toBe('passed');
  expect(await textOf({ blocks: [{ type: 'section', fields: [{ type: 'Markdown', text: 'a' }] }] })).toBe(
    'a',
  );
});

it('falls back to the text for an unknown element, keeps what a summary lacks, and says so if there is no text', async () => {
  const elements = [{ type: 'text', text: 'Disk full on ' }, { type: 'hologram' }];
  const blocks = [{ type: 'rich_text', elements: [{ type: 'rich_text_section', elements }] }];
  expect(await textOf({ text: 'Disk full on db1', blocks })).toBe('Disk full on db1');
  expect(await textOf({ text: 'See db1', blocks })).toBe('Disk full on\nSee db1');
  expect(await textOf({ attachments: [{ fallback: 'See db1', blocks }] })).toBe('Disk full on\nSee db1');
  expect(await textOf({ blocks })).toMatch(/^Disk full on\s+⚠️ .*can't be shown/);
});

it('colours become the nearest circle', () => {
  const colours = [
    'good',
    'DANGER',
    '#e01e5a',
    '#2eb886',
    'f80',
    '#ffd700',
    '#439FE0',
    '#80f',
    '#334455',
    'blue',
  ];
  expect(colours.map(circleOf)).toEqual(['🟢', '🔴', '🔴', '🟢', '🟠', '🟡', '🔵', '🟣', '', '']);
});

it("Alertmanager's own form lists what fires first", async () => {
  const alert = (host: string, status: string, endsAt: string) => ({
    status,
    labels: { alertname: 'Hot', host, team: 'ops' },
    annotations: { summary: `${host} is hot` },
    startsAt: '2026-01-02T03:04:05Z',
    endsAt,
    fingerprint: host,
  });
  const { text, event } = await postIn({
    version: '4',
    status: 'firing',
    groupKey: 'k',
    truncatedAlerts: 2,
    externalURL: 'http://am.example',
    groupLabels: { alertname: 'Hot' },
    commonLabels: { alertname: 'Hot', team: 'ops' },
    alerts: [alert('a', 'resolved', '2026-01-02T04:00:00Z'), alert('b', 'firing', '0001-01-01T00:00:00Z')],
  });
  expect(text.split('\n')).toEqual([
    ...['🔴 *[FIRING:3] Hot*', '`team=ops`', '🔴 b is hot · `host=b` · since 2026-01-02 03:04 UTC'],
    ...[
      '🟢 a is hot · `host=a` · 2026-01-02 03:04 UTC to 2026-01-02 04:00 UTC',
      '… and 2 more',
      'http://am.example',
    ],
  ]);
  expect(event).toMatchObject({ action: 'trigger', count: 3 });
});

it.each([
  [[], 'the payload must be a JSON object'],
  [{ text: ['a'] }, 'text must be text'],
  [{ attachments: 'a' }, 'attachments must be a list'],
  [{ attachments: [{}, { fields: [{ value: {} }] }] }, 'attachments[1].fields[0].value must be text'],
  [{ text: ' ' }, 'the payload has nothing to display'],
  [{ text: 'a', thread_ts: '1700000000.000100' }, 'thread_ts must be the number of a message'],
  [{ alerts: [], groupKey: 'k' }, 'status must be firing or resolved'],
])('a refusal names the place: %j', async (payload, message) => {
  await expect(postIn(payload)).rejects.toThrow(message);
});

it('a text that is too long is shortened between letters, not refused', async () => {
  const text = await textOf({ text: '😀'.repeat(50_000) });
  checkText(text);
  expect(text).toMatch(/^(😀){4000,}\n… \(shortened\)$/u);
});

it('any JSON becomes a valid text, or a refusal', async () => {
  const names =
    'text attachments blocks fields elements title value type alerts groupKey status labels'.split(' ');
  const words = fc.constantFrom(
    'firing',
    'section',
    'rich_text',
    'actions',
    '[FIRING:2] a (b)',
    '\ud800',
    '<a|b>',
  );
  const { payload } = fc.letrec((tie) => ({
    payload: fc.dictionary(fc.constantFrom(...names), tie('value'), { maxKeys: 5 }),
    value: fc.oneof(
      { maxDepth: 4 },
      words,
      fc.jsonValue({ maxDepth: 1 }),
      tie('payload'),
      fc.array(tie('payload'), { maxLength: 2 }),
    ),
  }));
  const check = async (one: unknown) => {
    await textOf(one).then(checkText, (error: unknown) => expect(error).toBeInstanceOf(PayloadError));
  };
  await fc.assert(fc.asyncProperty(payload, check), { seed: 1, numRuns: 500 });
});

it("the answer to a command is in Slack's form, or plain text", async () => {
  const json = 'application/json';
  const answers = [
    [json, '{"text":"a &lt; b"}'],
    [json, '{}'],
    [json, '{'],
    ['text/plain', 'done\n'],
    ['text/html', '<p>'],
  ];
  expect(
    await Promise.all(answers.map(async ([type = '', body = '']) => responseText({ type, body }))),
  ).toEqual([...['a < b', '', "The response couldn't be read: it is not JSON.", 'done', '']]);
});

it.each([2_000, 20_000])('a block of code of %i lines stays code when it is shortened', async (count) => {
  const log = 'a line of it\n'.repeat(count);
  const text = await textOf({ text: `@ann look\n\`\`\`\n@ben\n${log}\`\`\`` });
  expect(mentionedIn(text)).toEqual(['ann']);
  expect(() => checkText(text)).not.toThrow();
  expect(await textOf({ text: `\`\`\`a\`\`\`\n${log}` })).not.toContain('\n```');
});

it('reads an answer by its content, because frameworks call everything HTML', async () => {
  const answer = (body: string) => responseText({ type: 'text/html; charset=utf-8', body });
  expect(await answer('Deployed')).toBe('Deployed');
  expect(await answer('{"text":"Deployed"}')).toBe('Deployed');
  expect(await answer('<!doctype html><p>Log in')).toBe('');
  expect(await answer('{"username":"x","text":"Deployed"}')).toBe('Deployed');
  expect(await responseText({ type: 'application/json', body: '"Deployed"' })).toBe('Deployed');
  expect(await responseText({ type: 'application/json', body: 'null' })).toBe('');
});

it('recognises an answer that is meant for the caller alone', () => {
  const answer = (type: string) =>
    isEphemeralResponse({ body: JSON.stringify({ response_type: type, text: 'secret' }) });
  expect(answer('ephemeral')).toBe(true);
  expect(answer('in_channel')).toBe(false);
});

it('shows the fields of a card that has no attachments around it', async () => {
  const card = { text: 'Build failed', color: 'danger', fields: [{ title: 'Host', value: 'db1' }] };
  expect(await textOf(card)).toBe('🔴 Build failed\n*Host*: db1');
  expect(await textOf({ text: 'hi', fields: ['a'] })).toBe('hi');
});
