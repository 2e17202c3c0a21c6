import { expect, it } from 'vitest';
import { History } from '../history/history.js';
import type { SeenThread, ThreadRequest, ThreadResult } from '../history/thread-record.js';
import { checkThreads } from './threads.js';
import { Findings } from './violation.js';

/** `during`: how many of the next steps begin before this one ends. */
type Step = { account: string; call: ThreadRequest; result?: ThreadResult; during?: number };

/** Ann has begun thread 2, in which ben has answered with message 3. */
function findingsOf(...steps: readonly Step[]): string[] {
  const all = [
    { account: 'ann', call: { op: 'beginThread' }, result: { sentAs: 2 } } as const,
    answer(3),
    ...steps,
  ];
  const history = new History(
    all.flatMap(({ account, call, result = {}, during = 0 }: Step, i) => [
      {
        type: 'call' as const,
        id: `${i}`,
        client: 'c',
        node: 0,
        at: 10 * i,
        call: { ...call, account, session: 's' },
      },
      { type: 'return' as const, id: `${i}`, at: 10 * (i + during) + 5, outcome: 'ok' as const, result },
    ]),
  );
  const findings = new Findings();
  checkThreads(history, findings);
  return findings.all.map(({ promise, kind }) => `${promise} ${kind}`);
}

function answer(sentAs: number, thread = 2, mention = ''): Step {
  return { account: 'ben', call: { op: 'answer', thread, mention }, result: { sentAs } };
}

function look(seen: Partial<SeenThread> = {}, account = 'ann'): Step {
  const thread = {
    answerCount: 1,
    following: true,
    readSeq: 2,
    unread: 1,
    mentions: 0,
    answers: [3],
    ...seen,
  };
  return { account, call: { op: 'lookAtThread', thread: 2 }, result: { thread } };
}

const news = (threads: number, unread = 0): Step => ({
  account: 'ann',
  call: { op: 'lookAtNews' },
  result: { news: { threads, unread } },
});
const read: Step = { account: 'ann', call: { op: 'readThread', thread: 2, seq: 3 } };
const leave: Step = { account: 'ann', call: { op: 'leaveThread', thread: 2 } };
const remove: Step = { account: 'ben', call: { op: 'deleteAnswer', seq: 3 } };
const move: Step = { account: 'ben', call: { op: 'moveStray', seq: 4, thread: 2 } };
const two = { answerCount: 2, answers: [4, 3] };

it.each<[string, Step[]]>([
  ['an unread answer', [look(), news(1)]],
  ['reading', [read, look({ readSeq: 3, unread: 0 }), news(0)]],
  ['reading meanwhile', [{ ...read, during: 2 }, look({ readSeq: 3, unread: 0 }), news(1)]],
  ['an answer meanwhile', [{ ...answer(4), during: 2 }, look(), look({ ...two, unread: 2 })]],
  ['leaving', [leave, look({ following: false, unread: 0 }), news(0)]],
  ['a deletion', [remove, look({ answerCount: 0, unread: 0, answers: [] }), news(0)]],
  ['a move', [answer(4, 0), news(1, 1), move, look({ ...two, unread: 2 }), news(1, 0)]],
  ['a mention', [answer(4, 2, 'cleo'), look({ ...two, readSeq: 3, mentions: 1 }, 'cleo')]],
])('accepts %s', (_, steps) => {
  expect(findingsOf(...steps)).toEqual([]);
});

it.each<[string, Step[]]>([
  ['G6 answer-missing', [look({ answers: [] })]],
  ['G3 answer-strange', [look({ answers: [4, 3] })]],
  ['G8 answer-back', [remove, look({ answerCount: 0, unread: 0 })]],
  ['G12 answer-count', [look({ answerCount: 2 })]],
  ['G6 following', [look({ following: false, unread: 0 })]],
  ['G6 following', [leave, look()]],
  ['G6 following', [look({}, 'cleo')]],
  ['G12 thread-position', [read, look()]],
  ['G12 thread-position', [look({ readSeq: 3, unread: 0 })]],
  ['G12 thread-unread', [look({ unread: 0 })]],
  ['G12 thread-unread', [look({ readSeq: 3 }, 'ben')]],
  ['G12 thread-mentions', [look({ mentions: 1 })]],
  ['G12 thread-news', [news(0)]],
  ['G12 thread-news', [read, news(1)]],
  ['G12 beside-threads', [news(1, 1)]],
  ['G12 beside-threads', [answer(4, 0), move, news(1, 1)]],
])('finds %s', (finding, steps) => {
  expect(findingsOf(...steps)).toEqual([finding]);
});
