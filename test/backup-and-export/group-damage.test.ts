import { beforeEach, expect, it } from 'vitest';
import type { CoreLine, LineOf } from '../../src/export-format/export-line.js';
import { checkExport } from '../../src/data/export/read/read-export.js';
import { TransferError } from '../../src/data/store-io/transfer-error.js';
import { chunksOf, exportText, sealed } from '../testkit/data/transfer.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { GroupPeople, type GroupStep } from '../testkit/models/group-steps.js';

const steps: readonly GroupStep[] = [
  { type: 'create', who: 'ann', at: 0, whom: 'ben', open: true },
  { type: 'create', who: 'ben', at: 1, whom: 'ann', open: false },
  { type: 'send', who: 'ann', at: 0, text: '@ben', id: 0, count: 3 },
  { type: 'join', who: 'cat', at: 0 },
  { type: 'join', who: 'dan', at: 0 },
  { type: 'send', who: 'dan', at: 0, text: '@all', id: 0, count: 2 },
  { type: 'invite', who: 'ann', at: 0, all: true },
  { type: 'accept', who: 'eve', at: 0 },
  { type: 'invite', who: 'ann', at: 0, all: false },
  { type: 'delete', who: 'ann', at: 0, seqs: [2, 4], forEveryone: false },
  { type: 'delete', who: 'ann', at: 0, seqs: [2], forEveryone: true },
  { type: 'delete', who: 'dan', at: 0, seqs: [8], forEveryone: true },
  { type: 'deleteAccount', who: 'dan', at: 0 },
  { type: 'leave', who: 'cat', at: 0 },
  { type: 'create', who: 'eve', at: 2, whom: 'ann', open: false },
  { type: 'end', who: 'eve', at: 2 },
];
let lines: readonly CoreLine[] = [];

beforeEach(async () => {
  // Made once.
  if (lines.length > 0) return;
  const test = await startChat();
  const answers = await (await GroupPeople.start(test)).run(steps);
  expect(answers.filter((answer) => typeof answer === 'string' && !answer.startsWith('g'))).toEqual([]);
  const text = await exportText(test.store);
  lines = text
    .trim()
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line) as CoreLine);
  expect(await refusal(lines)).toBe('it is taken');
});

/** Why a file of these lines is refused, whose last line is right for them. */
async function refusal(body: readonly CoreLine[]): Promise<string> {
  try {
    await checkExport(chunksOf(sealed(body)));
    return 'it is taken';
  } catch (error) {
    if (error instanceof TransferError) return error.message;
    throw error;
  }
}

it('a file is refused when a line of a group is missing, is there twice, or stands elsewhere', async () => {
  const own = lines.filter(({ type }) => /group|member|invitation|hidden|deletion/.test(type));
  expect(new Set(own.map(({ type }) => type)).size).toBe(11);
  for (const line of own) {
    const i = lines.indexOf(line);
    const [before, after] = [lines.slice(0, i), lines.slice(i + 1)];
    const about = JSON.stringify(line);
    expect(await refusal([...before, line, line, ...after]), `${about} twice`).toContain('is damaged');
    // What nothing else speaks of can be left out: an entry without hidden messages, the first deletion, a deleted group.
    const optional =
      line.type === 'deleted_group' ||
      (line.type === 'group_entry' && line.last_hidden === 0) ||
      isFirstDeletion(line);
    if (!optional) expect(await refusal([...before, ...after]), `without ${about}`).toContain('is damaged');
    const [next, ...rest] = after;
    if (next)
      expect(await refusal([...before, next, line, ...rest]), `${about} later`).toContain('is damaged');
  }
});

function isFirstDeletion(line: CoreLine): boolean {
  return line.type === 'deletion' && line.number === 1;
}

type Change<T extends CoreLine['type']> = (line: LineOf<T>) => Partial<LineOf<T>>;

function changed<T extends CoreLine['type']>(type: T, change: Change<T>): CoreLine[] {
  const at = lines.findIndex((line) => line.type === type);
  const line = { ...lines[at], ...change(lines[at] as LineOf<T>) } as CoreLine;
  return lines.map((one, i) => (i === at ? line : one));
}

it.each([
  ['a member who may read what is sent later', () => changed('member', () => ({ readable: [1, 99] }))],
  ['a member whose ranges are in no order', () => changed('member', () => ({ readable: [5, 2] }))],
  ['two members with one number', () => changed('member', ({ number }) => ({ number: number + 1 }))],
  ['a number that nobody was given', () => changed('member', () => ({ number: 16_000_000 }))],
  ['more numbers than people', () => changed('group', () => ({ last_number: 16_777_215 }))],
  ['an invitation of nobody', () => changed('invitation', () => ({ creator: 99 }))],
  ['a message of nobody', () => changed('group_message', () => ({ sender: 99 }))],
  ['a mention of nobody', () => changed('group_message', () => ({ mentions: [99] }))],
  ['a mention that is there twice', () => changed('group_message', () => ({ mentions: [2, 2] }))],
  ['an event that happened to nobody', () => changed('group_event', () => ({ members: [99] }))],
  ['a role that there is not', () => changed('group_event', () => ({ event: 'role', text: 'king' }))],
  ['a title that no group can have', () => changed('group', () => ({ title: ' ' }))],
  ['another count of members', () => changed('group_head', () => ({ member_count: 99 }))],
  ['another number of messages', () => changed('group_head', () => ({ head_seq: 99 }))],
  [
    'two groups with one handle',
    () => lines.map((line) => (line.type === 'group' ? { ...line, handle: 'Ops' } : line)),
  ],
])('a file is refused that has %s', async (_, body) => {
  expect(await refusal(body())).toMatch(/^is damaged: line \d+ /);
});
