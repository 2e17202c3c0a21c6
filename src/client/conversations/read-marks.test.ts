import { expect, it } from 'vitest';
import { Code } from '@connectrpc/connect';
import { FakeClock, quiet } from '../../../test/testkit/time/fake-clock.js';
import { ClientError } from '../client-error.js';
import { ReadMarks } from './read-marks.js';

/** `fail`: may throw instead of an answer. */
function start(fail: (conversationId: string) => void = () => undefined) {
  const clock = new FakeClock();
  const sent: string[] = [];
  const markRead = async ({ conversationId, seq }: { conversationId: string; seq: number }) => {
    sent.push(`${conversationId}${seq}`);
    await Promise.resolve();
    fail(conversationId);
    return seq;
  };
  const stop = new AbortController();
  return { clock, sent, stop, marks: new ReadMarks({ markRead, clock }, stop.signal) };
}

it("sends a group's cursor at most every 5 s, and a person's at once", async () => {
  const { clock, sent, marks } = start();
  for (const seq of [1, 2, 3]) {
    marks.mark('g', seq, true);
    marks.mark('p', seq);
    await quiet();
  }
  expect(sent).toEqual(['g1', 'p1', 'p2', 'p3']);
  await clock.pass(4_999);
  expect(sent).toHaveLength(4);
  await clock.pass(2);
  expect(sent.slice(4)).toEqual(['g3']);
  marks.mark('g', 4, true);
  await clock.pass(4_000);
  expect(sent).toHaveLength(5);
});

it('sends nothing to a group that was left', async () => {
  const { clock, sent, marks } = start();
  marks.mark('g', 1, true);
  marks.mark('g', 2, true);
  await quiet();
  marks.forget('g');
  await clock.pass(10_000);
  await marks.finish();
  expect(sent).toEqual(['g1']);
});

it('sends what waits at the end', async () => {
  const { sent, marks, stop } = start();
  marks.mark('g', 1, true);
  marks.mark('g', 2, true);
  const finished = marks.finish();
  stop.abort();
  await finished;
  expect(sent).toEqual(['g1', 'g2']);
});

const gone = new ClientError(Code.NotFound, 'CONVERSATION_NOT_FOUND', '');
const lost = new ClientError(Code.Unavailable, 'CONNECTION_LOST', '');

it('sends the other cursors although one is refused, also that of a group which was left meanwhile', async () => {
  const { sent, marks } = start((id) => {
    if (id !== 'gone') return;
    marks.forget('gone');
    throw gone;
  });
  for (const id of ['gone', 'a', 'b']) marks.mark(id, 1);
  await quiet();
  expect(sent).toEqual(['gone1', 'a1', 'b1']);
  await marks.flush();
  expect(sent).toHaveLength(3);
});

it('sends again what could not be sent before its pause was over', async () => {
  let isCut = false;
  const { sent, marks } = start(() => {
    if (isCut) throw lost;
  });
  marks.mark('g', 1, true);
  await quiet();
  marks.mark('g', 2, true);
  isCut = true;
  await marks.finish();
  isCut = false;
  await marks.flush();
  expect(sent).toEqual(['g1', 'g2', 'g2']);
});

it('goes on with other cursors if one needs old messages that cannot be read, and sends it later', async () => {
  let isDown = true;
  const { sent, marks } = start((id) => {
    if (isDown && id === 'a') throw new ClientError(Code.Unavailable, 'FILES_UNAVAILABLE', 'Not now.');
  });
  marks.mark('a', 1);
  marks.mark('b', 2);
  await quiet();
  expect([sent, marks.unsent]).toEqual([['a1', 'b2'], [['a', 1]]]);
  isDown = false;
  await marks.flush();
  expect(marks.unsent).toEqual([]);
});
