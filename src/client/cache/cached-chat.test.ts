import { create } from '@bufbuild/protobuf';
import { Code } from '@connectrpc/connect';
import { expect, it } from 'vitest';
import { Device } from '../../../test/testkit/client/device.js';
import { Script, startModel } from '../../../test/testkit/client/scripted-chat.js';
import { refusal } from '../../../test/testkit/client/scripted-servers.js';
import { quiet } from '../../../test/testkit/time/fake-clock.js';
import { MessageChangedSchema } from '../../api/holdfast/v1/message_pb.js';

function edit(script: Script, seq: number, text: string) {
  const value = create(MessageChangedSchema, { message: script.message(seq, text) });
  return { case: 'messageChanged' as const, value };
}

it('shows at once what the device has kept, and continues with the events since then', async () => {
  const script = new Script();
  for (const seq of [1, 3, 5]) script.event(seq);
  const device = new Device();
  const before = await startModel(script, device.options);
  await before.clock.until('it is kept', () => device.texts.size === 2);
  await before.model.close();
  const reads = script.asked.filter((method) => method === 'read').length;

  // Nothing answers yet.
  let answer: () => void = () => undefined;
  script.connecting = new Promise((resolve) => (answer = resolve));
  const { model, timeline, shown } = await startModel(script, device.options);
  expect(shown()).toEqual([1, 3, 5]);
  expect(timeline.getSnapshot()).toMatchObject({ loading: false, conversation: { title: 'ben' } });
  expect(model.getSnapshot()).toMatchObject({ loaded: true, current: false, conversations: [{ id: 'c' }] });
  answer();
  await quiet();
  expect(script.resumed).toBe('t');
  script.emit(script.event(7));
  script.emit(script.deletion(3));
  script.emit(edit(script, 5, 'edited'));
  await quiet();
  expect(timeline.getSnapshot().messages.map(({ text }) => text)).toEqual(['text 1', 'edited', 'text 7']);
  expect(model.getSnapshot().current).toBe(true);
  expect(script.asked.filter((method) => method === 'read')).toHaveLength(reads);
  await model.close();
});

it('keeps nothing of what was deleted, or of a group that the user has left', async () => {
  const script = new Script();
  for (const seq of [1, 3, 5]) script.event(seq);
  const device = new Device();
  const { clock, model } = await startModel(script, device.options);
  await clock.until('it is kept', () => device.texts.size === 2);
  const all = () => [...device.texts.values()].join();
  expect(all()).toContain('text 5');
  const at = clock.now();
  script.emit(script.deletion(5));
  await clock.until('it is gone', () => !all().includes('text 5'));
  // The page may be closed in the next moment.
  expect(clock.now()).toBe(at);
  expect(all()).toContain('text 3');
  script.emit({ case: 'conversationLeft', value: { conversationId: 'c' } as never });
  await clock.until('it is gone', () => device.texts.size === 1);
  expect([...device.texts.keys()]).toEqual(['overview']);
  expect(all()).not.toContain('text');
  await model.close();
});

it('replaces everything if the last time was too long ago', async () => {
  const script = new Script();
  for (const seq of [1, 3, 5]) script.event(seq);
  const device = new Device();
  const before = await startModel(script, device.options);
  await before.clock.until('it is kept', () => device.texts.size === 2);
  await before.model.close();
  const overview = JSON.parse(device.texts.get('overview') ?? '') as { time: number };
  device.texts.set('overview', JSON.stringify({ ...overview, time: overview.time - 25 * 3_600_000 }));
  script.seqs = [5];
  script.resumed = '';
  const { model, shown } = await startModel(script, device.options);
  expect([shown(), script.resumed]).toEqual([[5], '']);
  await model.close();
});

it('shows and keeps nothing of a conversation that the user may not read any more', async () => {
  const script = new Script();
  for (const seq of [1, 3, 5]) script.event(seq);
  const device = new Device();
  const before = await startModel(script, device.options);
  await before.clock.until('it is kept', () => device.texts.size === 2);
  await before.model.close();
  // The events since then are not read, so none of them tells it.
  const overview = JSON.parse(device.texts.get('overview') ?? '') as { time: number };
  device.texts.set('overview', JSON.stringify({ ...overview, time: overview.time - 25 * 3_600_000 }));
  script.seqs = [];
  script.before = { read: () => Promise.reject(refusal(Code.NotFound, 'CONVERSATION_NOT_FOUND')) };
  let answer: () => void = () => undefined;
  script.connecting = new Promise((resolve) => (answer = resolve));
  const { clock, model, timeline, shown } = await startModel(script, device.options);
  expect(shown()).toEqual([1, 3, 5]);
  answer();
  await quiet();
  expect(shown()).toEqual([]);
  expect(timeline.getSnapshot()).toMatchObject({ problem: { reason: 'CONVERSATION_NOT_FOUND' } });
  await clock.until('it is gone', () => ![...device.texts.values()].join().includes('text 5'));
  await model.close();
});

it('does not write everything after each event on a device that refuses it', async () => {
  const script = new Script();
  script.event(1);
  const device = new Device();
  let tries = 0;
  device.save = () => {
    tries += 1;
    return Promise.reject(new Error('the disk is full'));
  };
  const { clock, model } = await startModel(script, device.options);
  for (const seq of [3, 5, 7, 9, 11]) {
    script.emit(script.event(seq));
    await clock.pass(2_000);
  }
  expect(tries).toBe(1);
  await clock.until('it is tried again', () => tries === 2);
  await model.close();
});

/** A device that has kept the closed conversations 1 to 7, and a server that tells which of them are being read. */
async function withClosed() {
  const script = new Script();
  for (const seq of [1, 3, 5]) script.event(seq);
  const device = new Device();
  const started = await startModel(script, device.options);
  const ids = ['1', '2', '3', '4', '5', '6', '7'];
  for (const conversationId of ids) {
    const timeline = started.model.open({ conversationId });
    await quiet();
    timeline.close();
  }
  await started.clock.until('they are kept', () => device.texts.size === 9);
  const having = (text: string) => ids.filter((id) => device.texts.get(id)?.includes(text));
  return { ...started, script, device, ids, having };
}

it('loads closed conversations again after a long time away, a few at a time, without what was deleted', async () => {
  const { script, device, ids, having, ...before } = await withClosed();
  await before.model.close();
  const overview = JSON.parse(device.texts.get('overview') ?? '') as { time: number };
  device.texts.set('overview', JSON.stringify({ ...overview, time: overview.time - 25 * 3_600_000 }));
  script.seqs = [1, 5];
  const held: (() => void)[] = [];
  script.before = { read: () => new Promise<void>((resolve) => held.push(resolve)) };
  const { clock, model } = await startModel(script, device.options);
  await clock.until('the old copies are gone', () => having('text 3').length === 0);
  // The open conversation, and three others.
  expect(held).toHaveLength(4);
  script.before = {};
  for (const answer of held) answer();
  await clock.until('they are kept again', () => having('text 5').length === ids.length);
  expect(having('text 3')).toEqual([]);
  expect(device.options.kept?.overview.used).toEqual([...ids, 'c']);
  await model.close();
});

it('loads closed conversations again after a block, but not one that the user leaves meanwhile', async () => {
  const { script, clock, model, ids, having } = await withClosed();
  script.seqs = [1, 9];
  script.emit({ case: 'blocksChanged', value: {} as never });
  for (const conversationId of ['1', '7'])
    script.emit({ case: 'conversationLeft', value: { conversationId } as never });
  await clock.until('they are kept again', () => having('text 9').length >= 5);
  await model.keep();
  expect(having('text')).toEqual(ids.slice(1, -1));
  expect(model.reading?.conversationId).toBe('c');
  await model.close();
});

it('repeats with the next connection what could not be loaded again', async () => {
  const { script, clock, model, ids, having } = await withClosed();
  script.before = { read: () => Promise.reject(refusal(Code.Internal, 'INTERNAL')) };
  script.emit({ case: 'blocksChanged', value: {} as never });
  await clock.until('the old copies are gone', () => having('text').length === 0);
  await quiet();
  script.before = {};
  script.emit(refusal(Code.Unavailable, 'UNAVAILABLE'));
  await clock.until('they are kept again', () => having('text').length === ids.length);
  await model.close();
});

it('loads the placeholders of an encrypted conversation again, because the device may have keys by now', async () => {
  const script = new Script();
  script.id = 'ge2ee-c-AAAAAAAAAAAAAAA';
  script.event(1);
  const device = new Device();
  const before = await startModel(script, device.options);
  await before.clock.until('it is kept', () => device.texts.size === 2);
  await before.model.close();

  script.asked.length = 0;
  const { clock } = await startModel(script, device.options);
  await clock.until('it is read again', () => script.asked.includes('read'));
  expect(script.resumed).toBe('t');
});
