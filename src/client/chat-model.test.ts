import { create } from '@bufbuild/protobuf';
import { Code } from '@connectrpc/connect';
import { describe, expect, it } from 'vitest';
import { Script, startModel } from '../../test/testkit/client/scripted-chat.js';
import { lost, refusal } from '../../test/testkit/client/scripted-servers.js';
import { quiet } from '../../test/testkit/time/fake-clock.js';
import { SubscribeResponseSchema } from '../api/holdfast/v1/message_pb.js';

/** A promise that the test resolves. */
function gate() {
  let open: () => void = () => undefined;
  const opened = new Promise<void>((resolve) => (open = resolve));
  return { open, opened };
}

const broken = refusal(Code.Unavailable, 'SHUTTING_DOWN');

describe('what events and readings tell of the same time', () => {
  it('is told once, and what happened during a reading comes after it', async () => {
    const script = new Script();
    for (const seq of [1, 3, 5]) script.event(seq);
    const { open, opened } = gate();
    script.before = { read: () => opened };
    const { model, timeline, shown } = await startModel(script);
    // The page that is being loaded does not include this message.
    script.emit(script.event(7));
    script.emit(script.deletion(3));
    await quiet();
    expect([shown(), timeline.getSnapshot().loading]).toEqual([[], true]);
    open();
    await quiet();
    expect([shown(), timeline.getSnapshot().loading]).toEqual([[1, 5, 7], false]);
    script.emit(script.event(7));
    await quiet();
    expect(shown()).toEqual([1, 5, 7]);
    await model.close();
  });

  it('includes the answer to what was sent, unless an event has told more', async () => {
    const script = new Script();
    script.event(1);
    const { open, opened } = gate();
    script.before = { send: () => opened };
    const { model, timeline, shown } = await startModel(script);
    await timeline.send('mine');
    await quiet();
    // Another device of the user hides the message before the answer arrives.
    script.emit(script.event(2));
    await quiet();
    expect(shown()).toEqual([1, 2]);
    script.emit(script.deletion(2));
    await quiet();
    open();
    await quiet();
    expect([shown(), timeline.getSnapshot().pending]).toEqual([[1], []]);
    // The events were complete, so nothing was loaded again.
    expect(script.asked.filter((method) => method === 'read')).toHaveLength(1);
    const late = gate();
    // The server has what it acknowledges, but no event tells of it yet. Nor does the list arrive.
    script.before = { send: () => script.event(4), list: () => late.opened };
    await timeline.send('another');
    await quiet();
    expect(shown()).toEqual([1, 4]);
    expect(model.getSnapshot().conversations).toMatchObject([{ headSeq: 4, lastMessage: { seq: 4 } }]);
    late.open();
    await quiet();
    expect(model.getSnapshot().conversations).toMatchObject([{ headSeq: 4, lastMessage: { seq: 4 } }]);
    await model.close();
  });

  it('is read again where only an answer told it before the connection broke', async () => {
    const script = new Script();
    script.event(1);
    const { clock, model, timeline, shown } = await startModel(script);
    await timeline.send('mine');
    await quiet();
    expect(shown()).toEqual([1, 2]);
    // The message was stored and hidden, and no event will report it.
    script.headSeq = 2;
    script.emit(broken);
    await clock.until(
      'it is connected again',
      () => script.asked.filter((method) => method === 'read').length === 2,
    );
    await quiet();
    expect(shown()).toEqual([1]);
    expect(model.getSnapshot().conversations[0]?.headSeq).toBe(2);
    await model.close();
  });

  it('is forgotten when the servers say so', async () => {
    const script = new Script();
    for (const seq of [1, 3, 5]) script.event(seq);
    const { model, shown } = await startModel(script);
    expect(shown()).toEqual([1, 3, 5]);
    script.seqs = [1];
    script.headSeq = 1;
    script.emit(create(SubscribeResponseSchema, { event: { case: 'resync', value: {} } }).event);
    await quiet();
    expect(shown()).toEqual([1]);
    expect(model.getSnapshot().conversations).toMatchObject([{ id: 'c', headSeq: 1 }]);
    script.emit(script.event(3));
    await quiet();
    expect(shown()).toEqual([1, 3]);
    await model.close();
  });
});

describe('what is deleted', () => {
  it('makes room for older messages, also if nothing else was shown', async () => {
    const script = new Script();
    for (const seq of [3, 5]) script.event(seq);
    script.hasOlder = true;
    const { model, shown } = await startModel(script);
    expect(shown()).toEqual([3, 5]);
    const deletions = [script.deletion(3), script.deletion(5)];
    script.seqs = [1];
    script.hasOlder = false;
    for (const event of deletions) script.emit(event);
    await quiet();
    expect(shown()).toEqual([1]);
    await model.close();
  });
});

describe('what is withdrawn', () => {
  it('is deleted if a server stores it all the same, also by the first attempt', async () => {
    const script = new Script();
    script.event(1);
    const { open, opened } = gate();
    script.before = { send: () => opened };
    const { model, timeline } = await startModel(script);
    // A page reads the entry as soon as it changes, and not again before the attempt ends.
    timeline.subscribe(() => timeline.getSnapshot());
    const entry = await timeline.send('mine');
    await quiet();
    expect(timeline.getSnapshot().pending).toMatchObject([{ state: 'sending' }]);
    await model.withdraw(timeline.getSnapshot().pending[0] ?? entry);
    const value = { ...script.message(2), clientMessageId: entry.clientMessageId };
    script.emit(create(SubscribeResponseSchema, { event: { case: 'message', value } }).event);
    await quiet();
    expect(script.asked).toContain('delete');
    open();
    await model.close();
  });
});

describe('what fails', () => {
  it('takes back a reaction, but not those of others or of another device', async () => {
    const script = new Script();
    script.event(1);
    const { model, timeline } = await startModel(script);
    const reactions = () =>
      timeline.getSnapshot().messages[0]?.reactions?.map(({ emoji, count, own }) => [emoji, count, own]);
    const marked = (count: number, accountId: string) => {
      const reacted = [{ emoji: '👍', accountId, username: accountId }];
      const value = { conversationId: 'c', seq: 1n, reactions: [{ emoji: '👍', count }], reacted };
      return create(SubscribeResponseSchema, { event: { case: 'messageMarked', value } }).event;
    };
    const refused = refusal(Code.FailedPrecondition, 'REACTIONS_TOO_MANY');
    const { open, opened } = gate();
    script.before = { react: () => Promise.reject(refused) };
    await expect(timeline.react(1, '👍')).rejects.toThrow();
    expect(reactions()).toBeUndefined();
    script.before = { react: () => opened.then(() => Promise.reject(refused)) };
    const failed = expect(timeline.react(1, '👍')).rejects.toThrow();
    script.emit(marked(1, 'ben'));
    await quiet();
    script.reactions = [{ emoji: '👍', count: 1, own: false }];
    open();
    await failed;
    await quiet();
    expect(reactions()).toEqual([['👍', 1, false]]);
    await model.close();
  });

  it('is read when the connection is back', async () => {
    const script = new Script();
    script.event(1);
    script.before = { read: lost };
    const { clock, model, timeline, shown } = await startModel(script);
    await clock.until('reading fails', () => timeline.getSnapshot().problem !== undefined);
    expect(timeline.getSnapshot()).toMatchObject({ loading: false, problem: { reason: 'CONNECTION_LOST' } });
    script.before = {};
    script.emit(broken);
    await clock.until('it is there', () => shown().length === 1);
    expect(timeline.getSnapshot().problem).toBeUndefined();
    await model.close();
  });

  it('is marked as read at once, and on the servers when they can be reached', async () => {
    const script = new Script();
    script.event(1);
    script.before = { mark: lost };
    const { clock, model, timeline } = await startModel(script);
    timeline.markRead();
    timeline.markRead();
    expect(model.getSnapshot().conversations).toMatchObject([{ readSeq: 1, unreadCount: 0 }]);
    await clock.pass(60_000);
    const before = script.asked.filter((method) => method === 'mark').length;
    script.before = {};
    script.emit(script.event(3));
    await quiet();
    expect(script.asked.filter((method) => method === 'mark')).toHaveLength(before);
    script.emit(broken);
    await clock.until(
      'it is marked',
      () => script.asked.filter((method) => method === 'mark').length > before,
    );
    expect(script.readSeq).toBe(1);
    await model.close();
  });

  it('is marked as read without a word while the list is not there yet', async () => {
    const script = new Script();
    script.event(1);
    script.before = { list: lost };
    const { model, timeline, shown } = await startModel(script);
    expect(shown()).toEqual([1]);
    let told = 0;
    // Like a page that marks everything as read whenever it is shown.
    const stop = timeline.subscribe(() => {
      told += 1;
      if (told < 100) timeline.markRead();
    });
    timeline.markRead();
    await quiet();
    expect(told).toBe(0);
    expect(script.readSeq).toBe(1);
    stop();
    await model.close();
  });

  it('keeps reading the list until it is there', async () => {
    const script = new Script();
    script.event(1);
    script.before = { list: lost };
    const { clock, model } = await startModel(script);
    await clock.pass(100_000);
    expect(model.getSnapshot()).toMatchObject({ loaded: false, conversations: [] });
    script.before = {};
    await clock.until('it is there', () => model.getSnapshot().loaded);
    expect(model.getSnapshot().conversations).toHaveLength(1);
    await model.close();
  });
});

describe('the number that a message is sent with', () => {
  it('is the last one that is known', async () => {
    const script = new Script();
    script.event(1);
    const { session, model, timeline } = await startModel(script);
    script.emit(script.event(3));
    await quiet();
    await timeline.send('mine');
    const [entry] = session.outbox.entries;
    expect(entry?.target).toEqual({ conversationId: 'c', username: 'ben' });
    await quiet();
    expect(script.known).toBe(3n);
    // Nothing had to be loaded before sending.
    expect(script.asked.filter((method) => method === 'read')).toHaveLength(1);
    await model.close();
  });
});

describe('a conversation that is opened again', () => {
  it('is there at once, with what has changed since', async () => {
    const script = new Script();
    script.event(1);
    const { model, timeline } = await startModel(script);
    timeline.close();
    script.emit(script.event(2));
    script.emit(script.deletion(1));
    await quiet();
    const reads = script.asked.filter((method) => method === 'read').length;
    const again = model.open({ conversationId: 'c' }, { begin: 'unread' });
    expect(again.getSnapshot()).toMatchObject({ loading: false, messages: [{ seq: 2 }] });
    await quiet();
    expect(script.asked.filter((method) => method === 'read')).toHaveLength(reads);
    await model.close();
  });

  it('is read again if changes may have been missed', async () => {
    const script = new Script();
    script.event(1);
    const { model, timeline } = await startModel(script);
    timeline.close();
    script.event(2);
    script.emit(create(SubscribeResponseSchema, { event: { case: 'resync', value: {} } }).event);
    await quiet();
    const again = model.open({ conversationId: 'c' });
    await quiet();
    expect(again.getSnapshot().messages.map(({ seq }) => seq)).toEqual([1, 2]);
    await model.close();
  });
});

it('counts again once it knows of a new block, because messages have come meanwhile', async () => {
  const script = new Script();
  script.event(1);
  const { clock, model } = await startModel(script);
  const { open, opened } = gate();
  script.before = { blocked: () => opened };
  script.blocked = ['ben'];
  script.emit(create(SubscribeResponseSchema, { event: { case: 'blocksChanged', value: {} } }).event);
  await clock.pass(1_000);
  script.emit(script.event(2));
  script.emit(script.event(3));
  await clock.pass(1_000);
  expect(model.getSnapshot().conversations).toMatchObject([{ unreadCount: 1 }]);
  open();
  await clock.pass(1_000);
  expect(model.getSnapshot().conversations).toMatchObject([{ unreadCount: 0 }]);
  await model.close();
});

it('asks again for old messages that could not be read, without leaving the server', async () => {
  const script = new Script();
  script.event(1);
  script.before = { read: () => Promise.reject(refusal(Code.Unavailable, 'FILES_UNAVAILABLE')) };
  const { clock, model, timeline, shown } = await startModel(script);
  const { problem } = timeline.getSnapshot();
  expect([problem?.reason, model.getSnapshot().connection.state]).toEqual(['FILES_UNAVAILABLE', 'connected']);
  await clock.pass(10_000);
  script.before = {};
  await clock.pass(10_000);
  expect([shown(), script.asked.filter((method) => method === 'read').length]).toEqual([[1], 3]);
  await model.close();
});
