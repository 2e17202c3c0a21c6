import fc from 'fast-check';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Caller } from '../../src/chat/context/types.js';
import { ChatError } from '../../src/chat/errors/chat-error.js';
import type { SearchIndex } from '../../src/features/messaging/search/search-index.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import type { Chat } from '../../src/features/create-chat.js';
import { groupOf, write } from '../testkit/domain/group-requests.js';
import { directIndex } from '../testkit/domain/search-index.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { scan } from '../testkit/models/search-scan.js';
import { howOften } from '../testkit/runner/how-often.js';
import { MemoryStore, outOfDate } from '../testkit/store/memory-store.js';

function turn<T>(list: readonly T[], place: number): T {
  const found = list[place % list.length];
  if (found === undefined) throw new Error('the list is empty');
  return found;
}

/** HOLDFAST_MODEL_RUNS: more of them, with other steps. */
const runs = Number(process.env.HOLDFAST_MODEL_RUNS ?? 0);
const people = ['ann', 'ben', 'cleo'];
const fragments = [
  'Schiff',
  'fahrt',
  'naïve',
  'ＡＢＣ',
  '東京',
  '京都',
  ' ',
  ' ',
  '.exe',
  'ПрИ',
  'a',
  'on',
  '한국',
  '👍',
  '_',
];
const text = fc
  .array(fc.constantFrom(...fragments), { minLength: 1, maxLength: 8 })
  .map((parts) => parts.join(''));
const who = fc.nat(people.length - 1);
const term = fc.oneof(
  fc.constantFrom(...'schiff chi ahrtsc naive abc 東京 京 exe при on a 국 👍 .e _a'.split(' ')),
  fc.constantFrom('schi*', 'fahrt*', 'a*', 'on*', 'п*', '京*', '.e*', '"on a"', '"abc"'),
);
const sender = fc.constantFrom('from:ann', 'from: ben', 'from:cleo');
const anyOf = (one: fc.Arbitrary<string>) =>
  fc.array(one, { minLength: 1, maxLength: 3 }).map((all) => all.join(' OR '));
const not = (one: fc.Arbitrary<string>) => one.map((typed) => `-${typed}`);
const words = fc
  .tuple(
    fc.oneof(term, anyOf(term), anyOf(sender), not(sender)),
    fc.array(fc.oneof(term, anyOf(term), not(term), not(sender)), { maxLength: 2 }),
  )
  .map(([first, rest]) => [first, ...rest]);
const step = fc.oneof(
  { weight: 6, arbitrary: fc.record({ type: fc.constant('say' as const), who, where: fc.nat(3), text }) },
  {
    weight: 2,
    arbitrary: fc.record({
      type: fc.constant('edit' as const),
      who,
      where: fc.nat(3),
      seq: fc.nat(12),
      text,
    }),
  },
  {
    weight: 2,
    arbitrary: fc.record({
      type: fc.constant('delete' as const),
      who,
      where: fc.nat(3),
      seq: fc.nat(12),
      all: fc.boolean(),
    }),
  },
  {
    weight: 2,
    arbitrary: fc.record({ type: fc.constant('add' as const), who, whom: who, all: fc.boolean() }),
  },
  { weight: 1, arbitrary: fc.record({ type: fc.constant('remove' as const), who, whom: who }) },
  {
    weight: 1,
    arbitrary: fc.record({ type: fc.constant('block' as const), who, whom: who, off: fc.boolean() }),
  },
  {
    weight: 5,
    arbitrary: fc.record({
      type: fc.constant('search' as const),
      who,
      words,
    }),
  },
);

it('finds what a plain scan finds, on two nodes by turns', { timeout: 600_000 }, async () => {
  // A search that takes a second returns what it has so far.
  const time = vi.spyOn(performance, 'now').mockReturnValue(performance.now());
  onTestFinished(() => time.mockRestore());
  const property = fc.asyncProperty(fc.array(step, { minLength: 20, maxLength: 60 }), async (steps) => {
    const shared = new MemoryStore();
    await raiseSchema(shared);
    const start = async (index: SearchIndex) => startChat({ store: outOfDate(shared), search: { index } });
    const nodes = [await start(directIndex()), await start(olderIndex())];
    const chat = (i: number): Chat => turn(nodes, i).chat;
    const callers: Caller[] = [];
    for (const name of people) callers.push(await turn(nodes, 0).join(name));
    const caller = (i: number) => turn(callers, i);
    const group = (await chat(0).groups.create(caller(0), groupOf({ usernames: ['ben'] }))).id;
    const direct = async (node: number, i: number, other: number) =>
      (await chat(node).conversations.get(caller(i), { username: people[other] ?? '' }, { unopened: true }))
        .id;
    for (const [node, one] of steps.entries()) {
      // Time passes, or does not.
      for (const { clock } of nodes) clock.now += node % 3;
      const where = async () => ('where' in one && one.where < 3 ? direct(node, one.who, one.where) : group);
      try {
        if (one.type === 'say' && one.where < 3)
          await chat(node).messages.send(caller(one.who), {
            target: { username: people[one.where] ?? '' },
            text: one.text,
            clientMessageId: `s${node}`,
            knownSeq: undefined,
          });
        else if (one.type === 'say') await write(chat(node), caller(one.who), group, one.text);
        else if (one.type === 'edit')
          await chat(node).changes.edit(caller(one.who), {
            conversationId: await where(),
            seq: one.seq,
            text: one.text,
            clientEditId: `e${node}`,
          });
        else if (one.type === 'delete')
          await chat(node).messages.delete(caller(one.who), {
            conversationId: await where(),
            seqs: [one.seq],
            forEveryone: one.all,
          });
        else if (one.type === 'add')
          await chat(node).groups.addMembers(caller(one.who), {
            conversationId: group,
            usernames: [people[one.whom] ?? ''],
            allHistory: one.all,
          });
        else if (one.type === 'remove')
          await chat(node).groups.removeMember(caller(one.who), {
            conversationId: group,
            username: people[one.whom] ?? '',
            ban: false,
          });
        else if (one.type === 'block' && one.off)
          await chat(node).blocks.unblock(caller(one.who), people[one.whom] ?? '');
        else if (one.type === 'block') await chat(node).blocks.block(caller(one.who), people[one.whom] ?? '');
        else await compare(chat(node), caller(one.who), one.words);
      } catch (error) {
        // Nobody may do everything.
        if (!(error instanceof ChatError)) throw error;
        if (one.type === 'search') throw error;
      }
    }
    for (const [i] of people.entries())
      for (const word of ['schiff', '京', 'a']) await compare(chat(i), caller(i), [word]);
    for (const one of steps) if (one.type === 'search') await compare(chat(0), caller(one.who), one.words);
    await Promise.all(nodes.map(async (node) => node.chat.close()));
  });
  await fc.assert(property, runs > 0 ? { numRuns: runs } : { numRuns: howOften(15, 40), seed: 1 });
});

/** Answers like a node of 0.3.0, which a node without a complete index may ask. */
function olderIndex(): SearchIndex {
  const index = directIndex();
  return {
    ...index,
    find: async (query, isPatient) => {
      const conversations = query.conversations.map((one) => ({ ...one, excludedSenders: undefined }));
      return index.find({ ...query, anyOf: [], conversations }, isPatient);
    },
  };
}

async function compare(chat: Chat, caller: Caller, words: readonly string[]): Promise<void> {
  const found: string[] = [];
  for (let pageToken = ''; ;) {
    const page = await chat.search.find(caller, { query: words.join(' '), pageSize: 3, pageToken });
    found.push(...page.hits.map(({ message }) => `${message.conversationId} ${message.seq} ${message.text}`));
    pageToken = page.nextPageToken;
    if (pageToken === '') break;
  }
  const expected = await scan(chat, caller, words);
  expect(found).toEqual(
    expected.map((message) => `${message.conversationId} ${message.seq} ${message.text}`),
  );
}
