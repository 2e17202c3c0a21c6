// The first page of activity against the first page of conversations, for somebody in many groups. Calls the domain
// directly, because a transport would hide differences.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ProcessIndex } from '../../src/adapters/search-index/process-index.js';
import type { Caller } from '../../src/chat/context/types.js';
import type { Chat } from '../../src/features/create-chat.js';
import { LmdbStore } from '../../src/storage/lmdb/lmdb-store.js';
import type { Figure } from '../figure.js';
import { Row } from '../report/row.js';
import { median } from '../report/statistics.js';
import { root } from '../root.js';
import { Filler, inTurns, text } from '../testbed/fill.js';
import { callTimes } from '../testbed/rate.js';
import { turn } from '../testbed/turn.js';

const sizes = {
  full: { groups: 200, calls: 30 },
  medium: { groups: 200, calls: 10 },
  small: { groups: 20, calls: 2 },
};
const messagesPerGroup = 50;
/** Messages between two pages, each to another group. */
const traffic = 10;
const first = { pageSize: 50, pageToken: '' };
const keywords = Array.from({ length: 20 }, (_, i) => `project${i}`);

export const activity: Figure = {
  id: 'activity',
  title: 'Activity',
  about: 'mentions, replies and keyword hits of somebody in 200 groups, against the list of conversations',

  async measure(_testbed, { rounds, size }) {
    const folder = mkdtempSync(join(tmpdir(), 'holdfast-bench-'));
    const index = new ProcessIndex({
      folder: join(folder, 'search'),
      program: join(root, 'dist', 'program', 'search-index.js'),
    });
    const filler = new Filler(await LmdbStore.open({ folder: join(folder, 'data') }), { search: { index } });
    try {
      return await compare(filler, sizes[size], rounds);
    } finally {
      await filler.close();
      rmSync(folder, { recursive: true, force: true });
    }
  },
};

async function compare(filler: Filler, { groups, calls }: typeof sizes.full, rounds: number): Promise<Row[]> {
  const { chat } = filler;
  await filler.start();
  await filler.createAccounts(['reader', 'writer']);
  const [{ caller: reader }, { caller: writer }] = [
    await filler.login('reader'),
    await filler.login('writer'),
  ];
  const threads: { readonly conversationId: string; readonly seq: number }[] = [];
  await inTurns(
    groups,
    async () => {
      const target = { conversationId: await filler.createGroup(writer, ['reader']) };
      threads.push(
        await chat.messages.send(reader, { target, text, clientMessageId: 'root', knownSeq: undefined }),
      );
    },
    1,
  );
  let sent = 0;
  // Of 31 messages, one is a mention, one a keyword hit, and one a reply in the reader's thread.
  const send = async (): Promise<void> => {
    sent += 1;
    const { conversationId, seq } = turn(threads, sent);
    await chat.messages.send(writer, {
      target: { conversationId },
      text: `${text} ${['@reader', turn(keywords, sent)][sent % 31] ?? 'today'}`,
      clientMessageId: `m${sent}`,
      knownSeq: undefined,
      ...(sent % 31 === 2 && { threadSeq: seq }),
    });
  };
  await inTurns(groups * messagesPerGroup, send);
  await chat.keywords.update(reader, { add: keywords });
  for (let tries = 0; (await chat.activity.list(reader, first)).incomplete; tries += 1)
    if (tries === 30) throw new Error('the search index does not catch up');

  const rows: Row[] = [];
  for (const cold of [false, true]) {
    const name = `ListActivity in ${groups} groups, ${cold ? 'cold' : 'warm'}`;
    const row = new Row({
      name,
      unit: 'ms',
      floor: 'ListConversations',
      aims: [{ of: 'median', atMost: 2 }],
    });
    row.note('groups written to before each page', traffic);
    // The first round only has the code compiled.
    for (let round = 0; round <= rounds; round += 1) {
      const [own, floor]: [number[], number[]] = [[], []];
      for (let call = 0; call < calls; call += 1) {
        await inTurns(traffic, send);
        // A new domain on the same store has empty caches, and asks the same index.
        const open = () =>
          cold
            ? new Filler(filler.store, { search: { askOthers: async (query) => chat.askIndex(query) } }).chat
            : chat;
        const [one, other] = [open(), open()];
        own.push(...(await callTimes(1, () => listActivity(one, reader))));
        floor.push(
          ...(await callTimes(1, () =>
            other.conversations.list(reader, { ...first, kinds: ['direct', 'group'] }),
          )),
        );
      }
      if (round > 0) row.add(median(own), median(floor));
    }
    rows.push(row);
  }
  return rows;
}

async function listActivity(chat: Chat, reader: Caller): Promise<void> {
  const { items, incomplete } = await chat.activity.list(reader, first);
  if (incomplete || items.length < first.pageSize) throw new Error('the page of activity is incomplete');
}
