import { expect, it } from 'vitest';
import { maxEdits } from '../../src/chat/commits/messages/log-commit-builder.js';
import { limits } from '../../src/storage/kv/limits.js';
import { startBotWorld } from '../testkit/domain/bots.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { operator } from '../testkit/domain/admin.js';
import { itLong } from '../testkit/runner/how-often.js';
import { auditChanges } from '../testkit/store/change-audit.js';

async function start(first: string) {
  const world = await startBotWorld();
  const { chat, id: conversationId } = world;
  const { caller: bot } = await world.addBot('status', 'write');
  const sent = { target: { conversationId }, text: first, clientMessageId: 'm', knownSeq: undefined };
  const place = { conversationId, seq: (await chat.messages.send(bot, sent)).seq };
  const edit = async (text: string, id: number) =>
    chat.changes.edit(bot, { ...place, text, clientEditId: `e${id}` });
  return { ...world, bot, place, edit };
}

it('a bot edits without end, in constant space', async () => {
  const { chat, store, ann, place, edit } = await start('step 0');
  const lineCount = async () => (await exportText(store)).split('\n').length;
  for (let step = 1; step <= maxEdits; step += 1) await edit(`step ${step}`, step);
  const before = await lineCount();
  for (let step = maxEdits + 1; step <= 250; step += 1) await edit(`step ${step}`, step);
  // A late retry does not undo the newer edits.
  expect((await edit('step 249', 249)).text).toBe('step 250');
  expect(await lineCount()).toBe(before);
  const texts = (await chat.changes.listVersions(ann, place)).map(({ text }) => text);
  expect(texts).toEqual([...Array.from({ length: maxEdits }, (_, step) => `step ${step}`), 'step 250']);
  expect(await auditChanges(store)).toEqual([]);
  await importText(await openStore(), await exportText(store));
});

itLong("a hold keeps every text of a bot's message, also more than one read returns", async () => {
  const { chat, store, ann, bot, place, edit } = await start('step 0');
  await chat.holds.begin(operator, { conversationId: place.conversationId });
  const steps = limits.readEntries + 5;
  for (let step = 1; step <= steps; step += 1) await edit(`step ${step}`, step);
  const listed = await chat.changes.listVersions(ann, place);
  expect([listed.length, listed.at(-1)?.text]).toEqual([maxEdits + 1, `step ${steps}`]);
  const later = await chat.changes.listVersions(ann, place, steps - 2);
  expect(later.map(({ text }) => text)).toEqual([2, 1, 0].map((back) => `step ${steps - back}`));
  expect(await auditChanges(store)).toEqual([]);
  const expectEveryText = async () => {
    const exported = await exportText(store);
    const copy = await openStore();
    await importText(copy, exported);
    expect(new Set((await exportText(copy)).match(/"step \d+"/g)).size).toBe(steps + 1);
  };
  await expectEveryText();
  await chat.messages.delete(bot, { ...place, seqs: [place.seq], forEveryone: true });
  await expectEveryText();
});

it("a bot cannot replace a poll's options without end", async () => {
  const { chat, bot, place, edit } = await start('Soon');
  const ask = async (question: string, options: { id?: number; text: string }[]) =>
    chat.changes.edit(bot, {
      ...place,
      text: '',
      clientEditId: question,
      content: { type: 'poll', question, single: true, options },
    });
  for (let step = 1; step < maxEdits; step += 1) await edit(`step ${step}`, step);
  await ask('Where?', [{ text: 'Lake' }, { text: 'Hills' }]);
  const lake = { id: 1, text: 'Lake' };
  expect((await ask('Whither?', [lake, { id: 2, text: 'Hills' }])).text).toContain('Whither?');
  await expect(ask('Or?', [lake, { text: 'Sea' }])).rejects.toMatchObject({ reason: 'EDITS_TOO_MANY' });
});
