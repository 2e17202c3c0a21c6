// Whatever passes the dry run imports completely, however much its messages write.
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { ChatError, knownReasons } from '../../src/chat/errors/chat-error.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { idOf } from '../../src/data/importers/seq-table.js';
import type { ImportMessages, ImportTarget } from '../../src/model/imports.js';
import { epoch, move, total, zipOf } from '../testkit/data/imports.js';
import { expectHistory, exportOf, times, type History, type Post } from '../testkit/data/mixed-export.js';
import { operator, reasonOf } from '../testkit/domain/admin.js';
import { filesOnDisk } from '../testkit/domain/files.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { howOften } from '../testkit/runner/how-often.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

const programs = ['Slack', 'Mattermost'] as const;

async function start(history: History) {
  const store = new MemoryStore();
  await raiseSchema(store);
  const { chat } = await startChat({ store, files: await filesOnDisk() });
  const target = chat.imports.as(operator);
  const path = await zipOf(exportOf(history));
  const moveWith = async (messages: ImportTarget['messages']) => move({ ...target, messages }, path);
  return { chat, target, path, moveWith };
}

async function expectComplete(history: History): Promise<void> {
  const { chat, target, path, moveWith } = await start(history);
  const trial = await move(chat, path, { dryRun: true });
  // Splitting must not hide a wrong estimate.
  const report = await moveWith(async (request) =>
    target.messages(request).catch((error: unknown) => expect.fail(String(error))),
  );
  expect(report.conversations).toEqual(trial.conversations);
  const again = await move(chat, path);
  for (const kind of ['messages', 'reactions', 'files'] as const)
    expect(total(again, kind, 'there'), kind).toBe(total(report, kind, 'added'));
  await expectHistory(chat, history);
  await chat.close();
}

it.each(programs)('imports 500 messages of %s of which each tenth is edited', async (program) => {
  await expectComplete({ program, people: 3, posts: times(500, (i) => ({ edited: i % 10 === 0 })) });
});

it('imports pinned replies to many threads that have replies already', async () => {
  const posts = times(300, (i) => ({ root: i < 100 ? undefined : i % 100, pinned: i >= 200 }));
  await expectComplete({ program: 'Slack', people: 3, posts });
});

it('imports a message with more text, reactions and files than a commit holds', async () => {
  const large = {
    root: 0,
    edited: true,
    pinned: true,
    reactions: 560,
    files: 112,
    text: '語'.repeat(99_990),
  };
  await expectComplete({ program: 'Slack', people: 70, posts: [{}, large, { root: 0 }] });
});

it('uploads a file once at a time if several messages share it', async () => {
  const history: History = { program: 'Slack', people: 2, posts: times(4, () => ({ files: 2 })) };
  const { chat, target, path } = await start(history);
  const running = new Set<string>();
  const file: ImportTarget['file'] = async (request) => {
    const key = `${request.owner.username} ${request.key}`;
    expect(running.has(key)).toBe(false);
    running.add(key);
    return target.file(request).finally(() => running.delete(key));
  };
  await move({ ...target, file }, path);
  await expectHistory(chat, history);
});

/** Messages of one kind in a row fill a commit with their kind of rows. `threads`: how many they reply to in turn. */
const series = fc.record({
  length: fc.constantFrom(1, 17, 130, 500),
  threads: fc.constantFrom(0, 0, 1, 100),
  edited: fc.boolean(),
  pinned: fc.boolean(),
  reactions: fc.constantFrom(0, 0, 0, 1, 7, 110),
  files: fc.constantFrom(0, 0, 0, 1, 11),
  text: fc.constantFrom('', '', ' @u0 @u1', '\u0001"'.repeat(2_000), '語'.repeat(7_000)),
});

const histories = fc.record({
  program: fc.constantFrom(...programs),
  people: fc.constantFrom(2, 3, 14),
  posts: fc.array(series, { minLength: 1, maxLength: 4 }).map((all) => {
    const [posts, roots]: [Post[], number[]] = [[], []];
    for (const { length, threads, ...post } of all) {
      // About one commit of each kind, and fewer files, which are slow.
      const weight = 1 + 2 * post.reactions + 12 * post.files + post.text.length / 500;
      for (let i = 0; i < Math.min(length, 500 / weight); i += 1) {
        const root = threads > 0 ? roots[i % threads] : undefined;
        if (root === undefined) roots.push(posts.length);
        posts.push({ ...post, root });
      }
    }
    return posts;
  }),
});

it('imports any mix of edits, threads, reactions, files and pins as the dry run says', async () => {
  await fc.assert(fc.asyncProperty(histories, expectComplete), {
    numRuns: howOften(4, 60),
    endOnFailure: true,
  });
});

it.each(['IMPORT_TOO_LARGE', 'REQUEST_TOO_LARGE'] as const)(
  'splits a batch that is refused with %s, but never between the parts of a message',
  async (reason) => {
    const posts = times(21, (i) => ({ root: i % 2 === 1 ? 0 : undefined, text: 'x'.repeat(17_000) }));
    const history: History = { program: 'Slack', people: 3, posts };
    const { chat, target, moveWith } = await start(history);
    const moveUpTo = async (max: number) =>
      moveWith(async (request) => {
        if (request.messages.length > max) throw new ChatError(knownReasons.get(reason) ?? 'INTERNAL');
        return target.messages(request);
      });
    expect(await reasonOf(moveUpTo(1))).toBe(reason);
    expect(total(await moveUpTo(5), 'messages', 'added')).toBe(21);
    await expectHistory(chat, history);
  },
);

it.each([
  ['Slack', 3],
  ['Mattermost', 3],
  ['Slack', 2],
] as const)(
  'completes an import of %s with %i people that 0.3.0 left unfinished',
  async (program, people) => {
    const posts = times(1_000, (i) => ({
      edited: i % (i < 480 ? 100 : 10) === 0,
      root: i >= 960 ? 7 : undefined,
    }));
    const history = { program, people, posts };
    const { chat, target, path, moveWith } = await start(history);
    // The requests of 0.3.0: its ids, and 480 messages whether they are edited or not.
    const released = (request: ImportMessages, from: number): ImportMessages => ({
      ...request,
      afterSeq: request.afterSeq + from,
      messages: times(480, (n) => {
        const [i, createTime] = [from + n, (epoch + from + n) * 1_000];
        return {
          id: idOf(program === 'Slack' ? `${createTime}100` : `${createTime} u${i % people}`),

          author: i % people,
          text: `m${i}.`,
          createTime,
          editTime: posts[i]?.edited ? createTime + 5_000 : 0,
          threadSeq: 0,
          alsoToGroup: false,
          pinned: false,
          reactions: [],
          fileIds: [],
          mentions: [],
        };
      }),
    });
    const aborted = moveWith(async (request) => {
      await target.messages(released(request, 0));
      throw new Error(await reasonOf(target.messages(released(request, 480))));
    });
    await expect(aborted).rejects.toThrow('IMPORT_TOO_LARGE');
    const report = await move(chat, path);
    expect([total(report, 'messages', 'there'), total(report, 'messages', 'added')]).toEqual([480, 520]);
    await expectHistory(chat, history);
  },
);
