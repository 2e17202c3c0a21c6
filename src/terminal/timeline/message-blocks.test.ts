import { legacyContent } from '../../model/content/legacy.js';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseMarkup } from '../../client/markup/parse-markup.js';
import type { OutboxEntry } from '../../client/outbox/outbox-entry.js';
import type { TimelineSnapshot } from '../../client/timeline.js';
import type { GroupEvent, Message } from '../../client/types.js';
import { formattedRows } from '../render/formatted-rows.js';
import { columnsOfRow } from '../render/row.js';
import { MessageBlocks, type BlockOptions } from './message-blocks.js';

const noon = new Date(2026, 10, 24, 12, 0).getTime();
const day = 86_400_000;

function message(seq: number, text: string, more: Partial<Message> = {}): Message {
  const sent = { conversationId: 'c', seq, text, createTime: noon, clientMessageId: `id ${seq}` };
  return { ...sent, senderId: 'B', sender: 'ben', senderDeleted: false, deleted: false, ...more };
}

function entry(state: OutboxEntry['state'], problem?: OutboxEntry['problem']): OutboxEntry {
  const target = { username: 'ben' };
  const rest = { key: 'k', clientMessageId: 'x', text: 'waiting', addTime: noon, tried: false };
  return { ...rest, target, state, problem };
}

/** The rows of all blocks, one string each. */
function shown(snapshot: Partial<TimelineSnapshot>, options: Partial<BlockOptions> = {}): string[] {
  const nothing = {
    messages: [],
    pending: [],
    quotes: new Map(),
    hasOlder: false,
    hasNewer: false,
    loading: false,
    missed: 0,
    isBehind: false,
    left: false,
  };
  const all = {
    columns: 30,
    accountId: 'A',
    username: 'ann',
    fresh: undefined,
    selected: undefined,
    ...options,
  };
  const blocks = new MessageBlocks(
    { conversation: undefined, problem: undefined, ...nothing, ...snapshot },
    all,
  );
  const rows = Array.from({ length: blocks.count }, (_, i) => blocks.rowsAt(i)).flat();
  for (const row of rows) expect(columnsOfRow(row)).toBeLessThanOrEqual(all.columns);
  return rows.map((row) => row.map(({ text }) => text).join(''));
}

it('shows messages with their time, broken into rows below each other, and the days between them', () => {
  const messages = [
    message(1, 'a text that is longer than one row'),
    message(2, 'mine\nlines', { senderId: 'A', sender: 'ann', createTime: noon + day }),
  ];
  expect(shown({ messages })).toEqual([
    ' Start of the conversation.',
    '─ Tuesday, 24 November 2026 ──',
    ' 12:00 ben: a text that is ',
    '       longer than one row',
    '─ Wednesday, 25 November 2026 ',
    ' 12:00 ann: mine',
    '       lines',
  ]);
});

it('quotes nothing of people who are blocked', () => {
  const troll = { senderId: 'T', sender: 'troll' };
  const quotes = new Map([[1, message(1, 'cheap watches', troll)]]);
  const messages = [message(2, 'go away', { replyTo: 1 })];
  const isFolded = ({ senderId }: Message) => senderId === 'T';
  expect(shown({ messages, quotes }, { isFolded }).slice(2)).toEqual([
    ' 12:00 ┌ troll: (blocked)',
    '       ben: go away',
  ]);
});

it('says nothing at the top that would go when older messages are loaded', () => {
  const messages = [message(5, 'five'), message(6, 'six')];
  const fresh = { from: 2, to: 6 };
  expect(shown({ messages, hasOlder: true }, { fresh })).toEqual([' 12:00 ben: five', ' 12:00 ben: six']);
});

it('marks where what is new begins, and what is selected', () => {
  const messages = [
    message(1, 'old'),
    message(2, 'own', { senderId: 'A', sender: 'ann' }),
    message(3, 'new'),
  ];
  const rows = shown({ messages, hasOlder: true }, { fresh: { from: 2, to: 3 }, selected: '1' });
  expect(rows).toEqual(['▌12:00 ben: old', ' 12:00 ann: own', `─ new ${'─'.repeat(24)}`, ' 12:00 ben: new']);
});

it('shows what is gone, and whose account is', () => {
  const deleted = message(1, '', { deleted: true });
  const orphan = message(2, 'text', { sender: '', senderDeleted: true });
  const rows = shown({ messages: [deleted, orphan], hasOlder: true });
  expect(rows).toEqual([' 12:00 ben: (deleted)', ' 12:00 (deleted account):', '       text']);
});

it('says that a call needs a browser, unless it is over', () => {
  const texts = ['📞 Call', '📹 Missed video call', '📞 Call · 5:12', '📞 Call me'];
  const hinted = texts.map((text) => {
    const content = legacyContent({ text });
    return shown({ messages: [message(1, text, content && { content })] })
      .join()
      .includes('calls need a browser');
  });
  expect(hinted).toEqual([true, true, false, false]);
});

it('says that the files of an urgent message follow', () => {
  const pending = [{ ...entry('sending'), followsUrgent: true }];
  expect(shown({ hasOlder: true, pending }).join()).toContain('Urgent message sent.');
});

it('shows what is on its way, and why it was not sent', () => {
  const why = { reason: 'X', message: 'No server.\u001b[2J' };
  const all = [
    { hasOlder: true, pending: [entry('sending')] },
    { hasOlder: true, hasNewer: true, pending: [entry('waiting', why)] },
    { hasOlder: true, pending: [entry('refused', why)] },
    { hasOlder: true, pending: [entry('refused', { reason: 'URGENCY_LOST', message: 'Sent.' })] },
  ];
  expect(all.map((snapshot) => shown(snapshot).slice(1))).toEqual([
    [' send… ann: waiting'],
    [' wait… ann: waiting', '       Waiting: No server.␛[2J'],
    [' error ann: waiting', '       Not sent: No ', '       server.␛[2J'],
    [' error ann: waiting', '       Sent.'],
  ]);
});

it('says that messages follow, and does not show after them what is sent later', () => {
  const snapshot = {
    messages: [message(1, 'one')],
    hasOlder: true,
    hasNewer: true,
    pending: [entry('sending')],
  };
  expect(shown(snapshot)).toEqual([' 12:00 ben: one', '       more messages below…']);
});

it('says why nothing could be loaded', () => {
  const problem = { message: 'No server can be reached.' } as TimelineSnapshot['problem'];
  expect(shown({ problem, hasOlder: true })[0]).toBe(" Can't load messages: No ");
});

it('finds where a message would be that is gone', () => {
  const snapshot = { messages: [message(3, 'a'), message(7, 'b')], hasOlder: true, hasNewer: false };
  const blocks = new MessageBlocks(
    {
      ...snapshot,
      pending: [],
      quotes: new Map(),
      loading: false,
      missed: 0,
      isBehind: false,
      left: false,
      conversation: undefined,
      problem: undefined,
    },
    { columns: 30, accountId: 'A', username: 'ann', fresh: undefined, selected: undefined },
  );
  expect([blocks.find('3'), blocks.find('5'), blocks.find('9')]).toEqual([1, 2, undefined]);
});

function event(seq: number, kind: GroupEvent['kind'], sender: string): Message {
  return message(seq, '', { sender, senderId: sender, event: { kind, members: [], text: '' } });
}

it('tells in one line what happened in a group one after the other', () => {
  const messages = [
    ...[
      event(1, 'created', 'ann'),
      event(2, 'joined', 'ben'),
      event(3, 'joined', 'cat'),
      event(4, 'left', 'ben'),
    ],
    ...[message(5, 'hi', { sender: 'cat' }), event(6, 'joined', 'dan')],
  ];
  const fresh = { from: 2, to: 6 };
  expect(shown({ messages, hasOlder: true }, { columns: 70, fresh })).toEqual([
    ' 12:00 ann created the channel · ben and cat joined · ben left',
    `─ new ${'─'.repeat(64)}`,
    ' 12:00 cat: hi',
    ' 12:00 dan joined',
  ]);
});

it('marks messages that mention the reader', () => {
  const mentions = [{ accountId: 'A', username: 'ann', everyone: false }];
  const one = message(1, 'hi @ann, not @anna or x@ann', { mentions });
  const options = { columns: 60, accountId: 'A', username: 'ann', fresh: undefined, selected: undefined };
  const nothing = {
    pending: [],
    quotes: new Map(),
    hasOlder: true,
    hasNewer: false,
    loading: false,
    missed: 0,
    isBehind: false,
    left: false,
  };
  const snapshot = { ...nothing, messages: [one], conversation: undefined, problem: undefined };
  const [row = []] = new MessageBlocks(snapshot, options).rowsAt(1);
  expect(row[0]?.text).toBe('@');
  expect(row.filter(({ inverse }) => inverse).map(({ text }) => text)).toEqual(['@ann']);
  expect(shown({ messages: [{ ...one, senderId: 'A' }], hasOlder: true })[0]).toMatch(/^ 12:00/);
});

it('shows nothing of a group that the reader is no longer in', () => {
  const rows = shown({ messages: [message(1, 'secret')], left: true }, { columns: 60 });
  expect(rows.join('')).toMatch(/^ You're no longer in this channel/);
  expect(rows.join('')).not.toContain('secret');
});

it('shows what a message answers, reactions, and what was done to it', () => {
  const first = message(1, 'ready?');
  const reactions = [
    { emoji: '👍', count: 2, own: true },
    { emoji: '🎉', count: 1, own: false },
  ];
  const second = message(2, 'yes', { replyTo: 1, reactions, editTime: noon, pinned: true });
  const third = message(3, 'no', { replyTo: 7, forwardedFrom: 'cat' });
  const quotes = new Map([
    [1, first],
    [7, undefined],
  ]);
  const rows = shown({ messages: [first, second, third], quotes }, { columns: 50 });
  expect(rows.slice(2)).toEqual([
    ' 12:00 ben: ready?',
    ' 12:00 ┌ ben: ready?',
    '       ben: yes',
    '       👍 2  🎉 1  edited, pinned',
    ' 12:00 forwarded from cat',
    '       ┌ not available to you',
    '       ben: no',
  ]);
});

it('shows formatting with what terminals have for it', () => {
  const text =
    'a *b _c_* `d*`\n> quoted *words* that go on\n- one\n  - two 重要 words here\n```sh\nls  -l\n```\nend';
  expect(shown({ messages: [message(1, text)], hasOlder: true }, { columns: 26 })).toEqual([
    ' 12:00 ben: a b c `d*`',
    '       │ quoted words that',
    '       │ go on',
    '       • one',
    '         • two 重要 words ',
    '           here',
    '       ```sh',
    '       ls  -l',
    '       ```',
    '       end',
  ]);
  const [row = []] = formattedRows(parseMarkup('a *b _c_* ~d~'), 40, {});
  expect(row.map(({ text: part, bold, italic, strike }) => [part, bold, italic, strike])).toEqual([
    ['a ', undefined, undefined, undefined],
    ['b ', true, undefined, undefined],
    ['c', true, true, undefined],
    [' ', undefined, undefined, undefined],
    ['d', undefined, undefined, true],
  ]);
});

it('keeps the columns of tables, with wide characters and in narrow windows', () => {
  const text = '| name | size |\n|---|--:|\n| 重要 | 1 |\n| a long name that wraps | 22 |';
  expect(shown({ messages: [message(1, text)], hasOlder: true }, { columns: 29 })).toEqual([
    ' 12:00 ben:',
    '       name            │ size',
    '       ────────────────┼─────',
    '       重要            │    1',
    '       a long name     │   22',
    '       that wraps      │     ',
  ]);
  const many = `|${' ab |'.repeat(20)}\n`.repeat(2);
  shown({ messages: [message(1, many)], hasOlder: true }, { columns: 29 });
});

it('shows no row that is too wide, whatever is typed', () => {
  const parts = [
    '*',
    '_',
    '`',
    '```',
    '> ',
    '\n',
    ' ',
    '- ',
    '1. ',
    '| a ',
    '|',
    '\t',
    'word',
    '重要',
    '👩‍🚀',
    'e\u0301',
  ];
  const texts = fc.array(fc.constantFrom(...parts), { maxLength: 40 }).map((all) => all.join(''));
  fc.assert(
    fc.property(texts, fc.integer({ min: 17, max: 40 }), (text, columns) => {
      // It looks at the width of each row.
      shown({ messages: [message(1, text)], hasOlder: true }, { columns });
    }),
    { seed: 22, numRuns: 300 },
  );
});

it('shows files with their sizes, and how much of them is uploaded', () => {
  const file = { id: 'f', type: 'text/plain', width: 0, height: 0, hasPreview: false, complete: true };
  const files = [{ ...file, name: 'a_b_c.txt', size: 2_048, storedBytes: 2_048 }];
  const messages = [
    message(1, 'a_b_c.txt', { files, withoutText: true }),
    message(2, 'See *this*', { files }),
  ];
  const waiting = { ...entry('sending'), text: '', files: [{ name: 'b', size: 200, clientFileId: 'b' }] };
  const rows = shown({ messages, pending: [{ ...waiting, sentBytes: 90 }] }, { columns: 40 });
  expect(rows.slice(2)).toEqual([
    ' 12:00 ben: [a_b_c.txt, 2 KB]',
    ' 12:00 ben: See this',
    '       [a_b_c.txt, 2 KB]',
    ' send… ann: [b, 200 bytes] 45%',
  ]);
});
