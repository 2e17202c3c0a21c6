import { expect, it } from 'vitest';
import { HookPost } from '../../src/adapters/outgoing-hooks/hook-post.js';
import { operator } from '../testkit/domain/admin.js';
import { exportLine } from '../../src/data/export/parts/all-parts.js';
import { bodyOf, exportText, importText, openStore, sealed } from '../testkit/data/transfer.js';
import { hour, Receiver, startBotWorld } from '../testkit/domain/bots.js';
import { password, startChat } from '../testkit/domain/test-chat.js';
import { any, each, isMyTurn, startUrgent, step } from '../testkit/domain/urgent-group.js';

type World = Awaited<ReturnType<typeof startBotWorld>>;

const linesOf = (text: string) =>
  text
    .trim()
    .split('\n')
    .slice(0, -1)
    .map((line) => exportLine.parse(JSON.parse(line)));

/** By a text that the export then contains. */
const features: Record<string, (world: World) => Promise<unknown>> = {
  '"urgent":true': async ({ chat, ben }) => {
    await chat.quiet.update(ben, { urgent: true });
    expect((await chat.accountFiles.own(ben, '')).text).toContain('"urgent":true');
  },
  '"urgent_alerts":true': async ({ chat, ann, addBot }) => {
    const { named } = await addBot('alerts');
    await chat.bots.createToken(ann, { ...named, scope: 'post', label: '', urgentAlerts: true });
  },
  '"events":["escalations"]': async ({ chat, ann, addBot }) => {
    const [{ named }, { url }] = [await addBot('sms'), await Receiver.start()];
    await chat.bots.createHook(ann, { ...named, url, events: ['escalations'], command: '', withBots: false });
  },
  '"interval_days":7': async ({ chat, clock }) =>
    chat.drills.admin.setSchedule(operator, { to: ['ben'], nextTime: clock.now + hour, intervalDays: 7 }),
  '"answer_time":"': async ({ chat, ben }) => {
    for (const id of ['a-', 'a']) await chat.drills.admin.start(operator, id, []);
    await chat.drills.answers.answer(ben);
  },
  '"named":true': async ({ chat }) => chat.breakGlass.set(operator, { username: 'ben', named: true }),
};

it.each(Object.entries(features))('%s survives an import', async (mark, use) => {
  const world = await startBotWorld({ isMyTurn, hooks: { caller: new HookPost(['127.0.0.1'], hour) } });
  await use(world);
  const [text, copy] = [await exportText(world.store), await openStore()];
  expect(text).toContain(mark);
  await importText(copy, text);
  expect(bodyOf(await exportText(copy))).toEqual(bodyOf(text));
});

it('an urgent token survives an import', async () => {
  const { chat, store, ann, addBot } = await startBotWorld({ isMyTurn });
  const { named } = await addBot('alerts');
  await chat.bots.createToken(ann, { ...named, scope: 'post', label: '', urgent: true });
  const [text, copy] = [await exportText(store), await openStore()];
  expect(text).toContain('"urgent":true');
  await importText(copy, text);
  expect(bodyOf(await exportText(copy))).toEqual(bodyOf(text));
});

it('refuses duplicate drills, and results without their drill', async () => {
  const { chat, store } = await startBotWorld({ isMyTurn });
  await chat.drills.admin.start(operator, 'one', []);
  const lines = linesOf(await exportText(store));
  for (const damaged of [
    lines.filter(({ type }) => type !== 'drill'),
    ...['drill', 'drill_result'].map((type) =>
      lines.flatMap((one) => (one.type === type ? [one, one] : one)),
    ),
  ])
    await expect(importText(await openStore(), sealed(damaged))).rejects.toThrow('out of order');
});

it('imports urgent messages after steps, edits and deletions', async () => {
  const { chat, store, clock, ann, ben, cat, dan, id, send, setPolicy } = await startUrgent();
  await setPolicy({ steps: [step] });
  const escalated = await send('@cat one');
  clock.now += 61_000;
  await chat.escalations.begin(escalated);
  await chat.urgent.acknowledge(dan, escalated);
  await chat.changes.edit(ben, { conversationId: id, seq: escalated.seq, text: 'one!', clientEditId: 'e' });
  const cancelled = await send('@ann @cat two', { content: each, threadSeq: escalated.seq });
  await chat.urgent.acknowledge(cat, cancelled);
  await chat.urgent.cancel(ann, cancelled);
  const { seq } = await send('@cat three');
  await chat.messages.delete(ben, { conversationId: id, seqs: [seq], forEveryone: true });
  const direct = { text: 'four', content: any, clientMessageId: 'd', knownSeq: undefined };
  await chat.urgent.acknowledge(
    dan,
    await chat.messages.send(ben, { ...direct, target: { username: 'dan' } }),
  );
  await chat.accounts.delete(dan, { password });
  await expect.poll(async () => (await exportText(store)).includes('"dan"')).toBe(false);

  const [text, copy] = [await exportText(store), await openStore()];
  expect(text).toContain('"step":1');
  await importText(copy, text);
  expect(bodyOf(await exportText(copy))).toEqual(bodyOf(text));
  const { chat: moved } = await startChat({ store: copy });
  for (const target of [escalated, cancelled])
    expect(await moved.urgent.get(ann, target)).toEqual(await chat.urgent.get(ann, target));
});
