import { expect, it, onTestFinished, vi } from 'vitest';
import { StartOrder } from './start-order.js';
import { standings, type Reply, type Testimony } from './testimony.js';

type Nodes = Record<string, Reply>;

const starts = (startTerm: number, startIndex: number) =>
  ({ standing: standings.starting, startTerm, startIndex }) as Testimony;
const waits = (term: number, index: number) => ({ ...starts(term, index), isWaiting: true });
const runs = { standing: standings.joined } as Testimony;
const follows = { standing: standings.follows } as Testimony;
const leads = { standing: standings.leads } as Testimony;

/** The voters are a to e, and the member of e never runs. `rounds` are the replies, beginning with the first exchanges. The last ones repeat. */
function starting(nodeId: string, ...rounds: Nodes[]) {
  const [first = {}] = rounds;
  const { startTerm: term = 0, startIndex: index } = first[nodeId] as Testimony;
  const logger = { info: vi.fn(), warn: vi.fn() };
  const hear = (isAsked: (id: string) => boolean) => {
    const replies = Object.entries((rounds.length > 1 ? rounds.shift() : rounds[0]) ?? {});
    for (const [id, reply] of replies) if (id !== nodeId && isAsked(id)) order.hear(id, reply);
  };
  const memberRuns = async (id: string) => Promise.resolve(id !== 'e');
  const order = new StartOrder({
    nodeId,
    voters: ['a', 'b', 'c', 'd', 'e'],
    log: { term, index },
    logger,
    memberRuns,
    ask: async (ids) => Promise.resolve(hear((id) => ids.includes(id))),
  });
  hear(() => true);
  const ran = new Map(
    Object.keys(first)
      .filter((id) => id !== nodeId)
      .map((id) => [id, memberRuns(id)]),
  );
  return { awaitTurn: async (isOver: () => boolean) => order.awaitTurn(ran, isOver), logger };
}

async function mustWait(nodeId: string, ...rounds: Nodes[]): Promise<boolean> {
  const { awaitTurn, logger } = starting(nodeId, ...rounds);
  await awaitTurn(() => logger.info.mock.calls.length > 0);
  return logger.info.mock.calls.length > 0;
}

it.each<[string, Nodes, string]>([
  [
    'the newest logs',
    { a: waits(2, 90), b: waits(3, 7), c: waits(3, 8), d: waits(3, 9), e: waits(3, 6) },
    'bcd',
  ],
  ['a majority of equal logs', { a: waits(1, 5), b: waits(1, 5), c: waits(1, 5), d: waits(1, 5) }, 'abc'],
  ['the newest log that completes a majority', { a: runs, b: runs, c: waits(1, 5), d: waits(1, 6) }, 'd'],
  ['nobody beside a majority', { a: runs, b: runs, c: runs, d: waits(9, 9) }, ''],
  ['nobody for a leader that may be dead', { a: follows, b: follows, c: follows, d: waits(1, 1) }, ''],
  ['all once there is a leader', { a: runs, b: runs, c: leads, d: waits(1, 1), e: waits(1, 2) }, 'de'],
  ['a majority without learners', { a: runs, learner: runs, c: waits(1, 5), d: waits(1, 6) }, 'cd'],
  ['nobody beside members whose nodes refuse', { a: runs, b: undefined, c: undefined, d: waits(1, 1) }, ''],
  [
    'nobody beside nodes that still check their files',
    { a: runs, b: 'preparing', e: 'preparing', d: waits(1, 1) },
    '',
  ],
  [
    'the newest log, even if it comes last',
    { a: starts(1, 1), b: starts(1, 1), c: starts(1, 1), d: waits(1, 3), e: waits(1, 2) },
    'd',
  ],
])('starts %s', async (_, nodes, expected) => {
  let started = '';
  for (const [id, reply] of Object.entries(nodes))
    if (typeof reply === 'object' && reply.isWaiting && !(await mustWait(id, nodes))) started += id;
  expect(started).toBe(expected);
});

it('decides on the newest replies, but a failed request alone changes nothing', async () => {
  const first = { a: runs, e: waits(1, 9), c: waits(1, 1), d: waits(1, 2) };
  expect(await mustWait('d', first)).toBe(false);
  expect(await mustWait('d', first, { ...first, c: runs })).toBe(true);
  expect(await mustWait('c', first, { ...first, e: undefined })).toBe(false);
  expect(await mustWait('c', first, { ...first, e: 'late' })).toBe(true);
  expect(await mustWait('c', first, { ...first, a: undefined })).toBe(true);
});

it('asks a leader again that missed the first exchange', async () => {
  const first = { a: undefined, b: follows, c: follows, d: waits(1, 1) };
  expect(await mustWait('d', first, { ...first, a: leads })).toBe(false);
});

it.each<[string, Nodes[], number]>([
  ['cannot finish it', [{ c: runs }], 10],
  ['have started, but cannot finish it', [{ c: starts(1, 9) }], 10],
  ['never finish checking their files', [{ e: 'preparing' }], 60],
  ['never finish opening their database', [{ e: starts(1, 9) }], 60],
  ['freeze while they check their files', [{ e: 'preparing' }, { e: 'late' }], 10],
  ['take a while to get ready', [{ e: 'preparing' }, { e: 'preparing' }, { e: runs }], 21],
])('joins the election with a warning if the others %s', async (_, rounds, seconds) => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const { awaitTurn, logger } = starting(
    'd',
    ...rounds.map((round) => ({ a: runs, b: runs, d: waits(1, 1), ...round })),
  );
  // Each round takes 11 seconds.
  await awaitTurn(() => {
    vi.advanceTimersByTime(11_000);
    return false;
  });
  expect(logger.warn).toHaveBeenCalledExactlyOnceWith(
    {},
    expect.stringContaining(`within ${seconds} seconds`),
  );
});
