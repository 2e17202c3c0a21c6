// The time of a page among many messages and accounts, compared with one among few. Also measures the list of
// a person with many conversations, with and without its cached order. Calls the domain directly,
// because a transport would hide differences.
import type { Figure } from '../figure.js';
import { Row } from '../report/row.js';
import { median } from '../report/statistics.js';
import { Filler } from '../testbed/fill.js';
import { conversations, type FilledFolder } from '../testbed/filled-folder.js';
import { callTimes } from '../testbed/rate.js';
import { turn } from '../testbed/turn.js';

/** A person with many conversations, and their number. */
const popular = 'popular';
const popularConversations = 2_000;
/** A person with as few conversations as the reader. */
const quiet = 'quiet';
/** Messages between two pages, each to another of the person's conversations. */
const traffic = 10;
const first = { pageSize: 50, pageToken: '' };
type GetPage = () => Promise<unknown>;
/** The row of a person with a few conversations, which can have many messages. */
const ofReader = `ListConversations, first page of ${conversations} conversations`;

export const lists: Figure = {
  id: 'lists',
  title: 'Pages among many',
  about: 'history, conversations and accounts at 1,000,000, against 1,000',

  async measure(testbed, { rounds }) {
    const { many, few, calls } = testbed.sizes;
    const [small, large] = [await testbed.filledFolder(few), await testbed.filledFolder(many)];
    await large.addPopular(popular, popularConversations);
    await large.addPopular(quiet, conversations);
    const opened: Filler[] = [];
    const open = async (folder: FilledFolder) => {
      const filler = await folder.open();
      opened.push(filler);
      return { filler, pages: await pagesOf(folder, filler) };
    };
    try {
      const [{ pages: floors }, { pages, filler }] = [await open(small), await open(large)];
      const rows: Row[] = [];
      for (const [name, page] of pages) {
        const row = new Row({
          name,
          unit: 'ms',
          floor: `among ${few.toLocaleString('en-US')}`,
          aims: [{ of: 'median', atMost: 2 }],
        });
        await compare(row, page, pageOf(floors, name), { calls, rounds });
        rows.push(row);
      }
      // Use a tenth of the calls, because each one waits for commits.
      return [...rows, ...(await longListRows(large, filler, Math.ceil(calls / 10), rounds))];
    } finally {
      for (const filler of opened) await filler.close();
    }
  },
};

async function longListRows(
  { names }: FilledFolder,
  filler: Filler,
  calls: number,
  rounds: number,
): Promise<Row[]> {
  let sent = 0;
  const medianOf = async (
    username: string,
    count: number,
    cold: boolean,
    pageSize: number,
  ): Promise<number> => {
    const { caller } = await filler.login(username);
    const times: number[] = [];
    for (let call = 0; call < calls; call += 1) {
      await filler.send(traffic, () => ({ caller, username: turn(names, (sent += 1) % count) }));
      // A new domain on the same store has empty caches.
      const { chat } = cold ? new Filler(filler.store) : filler;
      times.push(...(await callTimes(1, () => chat.conversations.list(caller, { ...first, pageSize }))));
    }
    return median(times);
  };
  const rows: Row[] = [];
  for (const [cold, pageSize] of [
    [true, first.pageSize],
    [false, first.pageSize],
    [false, conversations],
  ] as const) {
    const row = new Row({
      name: `ListConversations, first ${pageSize} of ${popularConversations.toLocaleString('en-US')}, ${cold ? 'cold' : 'warm'}`,
      unit: 'ms',
      floor: `all of ${conversations}, in the same folder`,
      aims: [{ of: 'median', atMost: 5 }],
    });
    row.note('conversations written to before each page', traffic);
    // The first round only has the code compiled.
    for (let round = 0; round <= rounds; round += 1) {
      const long = await medianOf(popular, popularConversations, cold, pageSize);
      const short = await medianOf(quiet, conversations, cold, pageSize);
      if (round > 0) row.add(long, short);
    }
    rows.push(row);
  }
  return rows;
}

async function compare(
  row: Row,
  page: GetPage,
  floor: GetPage,
  { calls, rounds }: { readonly calls: number; readonly rounds: number },
): Promise<void> {
  // Warm up, so that the code of both is compiled and their data is in memory.
  for (const act of [floor, page]) await callTimes(calls, act);
  for (let round = 0; round < rounds; round += 1) {
    row.add(median(await callTimes(calls, page)), median(await callTimes(calls, floor)));
  }
}

async function conversationsOf(username: string, filler: Filler): Promise<GetPage> {
  const { caller } = await filler.login(username);
  return () => filler.chat.conversations.list(caller, first);
}

function pageOf(pages: ReadonlyMap<string, GetPage>, name: string): GetPage {
  const page = pages.get(name);
  if (!page) throw new Error(`there is no page ${name}`);
  return page;
}

/** Returns functions that read pages, by the names of their rows. */
async function pagesOf(
  { reader, friends }: FilledFolder,
  filler: Filler,
): Promise<ReadonlyMap<string, GetPage>> {
  const { chat } = filler;
  const { caller } = await filler.login(reader);
  const history = {
    ...first,
    target: { username: turn(friends, 0) },
    beforeSeq: undefined,
    afterSeq: undefined,
  };
  const accounts = { ...first, pattern: '*' };
  const { nextPageToken } = await chat.accounts.list(accounts);
  return new Map<string, GetPage>([
    ['ListMessages, newest 50', () => chat.messages.list(caller, history)],
    ['ListMessages, oldest 50', () => chat.messages.list(caller, { ...history, afterSeq: 0 })],
    [ofReader, await conversationsOf(reader, filler)],
    ['ListAccounts *, first page', () => chat.accounts.list(accounts)],
    ['ListAccounts *, second page', () => chat.accounts.list({ ...accounts, pageToken: nextPageToken })],
  ]);
}
