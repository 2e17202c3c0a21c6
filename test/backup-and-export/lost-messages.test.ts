import { expect, it, onTestFinished } from 'vitest';
import { lostMessages } from '../../src/operations/recovery/lost-messages.js';
import { LmdbMoment } from '../../src/storage/lmdb/lmdb-moment.js';
import { backupText, restoreText, storeInFolder } from '../testkit/data/backup.js';
import { MemoryContents, inStore, newGroup, packing, sendMany } from '../testkit/domain/packs.js';
import { say, startChat } from '../testkit/domain/test-chat.js';

async function momentOf(folder: string): Promise<LmdbMoment> {
  const moment = await LmdbMoment.open(folder);
  onTestFinished(() => moment.close());
  return moment;
}

it('only the messages after the fork are lost, unless they were deleted or sent again', async () => {
  const [old, current] = [await storeInFolder(), await storeInFolder()];
  const [oldBlobs, blobs] = [new MemoryContents(), new MemoryContents()];
  const { chat, join } = await startChat({ store: old.store, ...packing(oldBlobs) });
  const [ann, ben] = [await join('ann'), await join('ben')];
  const direct = (await say(chat, ann, 'ben', 'shared')).conversationId;
  const [group, deleted] = [await newGroup(chat, ann, ['ben']), await newGroup(chat, ann, [])];
  for (const id of [direct, group, deleted]) await sendMany(chat, [ann], id, 12);
  await restoreText(current.store, await backupText(await momentOf(old.folder)), { contents: blobs });
  const other = (await startChat({ store: current.store, ...packing(blobs) })).chat;
  const send = async (
    to: typeof chat,
    from: typeof ann,
    conversationId: string,
    text: string,
    id = text.replaceAll(' ', '-'),
  ) => to.messages.send(from, { target: { conversationId }, text, clientMessageId: id, knownSeq: undefined });

  for (const text of ['lost', 'resent', 'withdrawn', 'taken']) await send(chat, ann, direct, text);
  await chat.messages.delete(ann, { conversationId: direct, seqs: [16], forEveryone: true });
  await sendMany(chat, [ben], group, 80, (i) => `packed ${i}`);
  await send(chat, ann, deleted, 'in a deleted channel');
  const cy = await join('cy');
  await send(chat, cy, await newGroup(chat, cy, ['ann']), 'in a lost channel');
  await chat.packer.survey();
  expect(await inStore(old.store, group)).toBeLessThan(80);

  await other.messages.delete(ann, { conversationId: direct, seqs: [1, 13], forEveryone: true });
  await other.changes.edit(ann, { conversationId: direct, seq: 12, text: 'edited', clientEditId: 'e' });
  await send(other, ben, direct, 'the same id from another sender', 'taken');
  await sendMany(other, [ann], direct, 70);
  await send(other, ann, direct, 'resent');
  await sendMany(other, [ben], group, 9);
  await other.groups.delete(ann, deleted);
  await other.packer.survey();

  const sides = [
    { moment: await momentOf(old.folder), blobs: oldBlobs },
    { moment: await momentOf(current.folder), blobs },
  ] as const;
  const expected = ['ann: lost', 'ann: taken', 'cy: in a lost channel'];
  expected.push(...Array.from({ length: 80 }, (_, i) => `ben: packed ${i}`));
  for (const sizes of [undefined, { page: 3, window: 7 }]) {
    const found: string[] = [];
    for await (const { sender, text } of lostMessages(...sides, sizes)) found.push(`${sender}: ${text}`);
    expect(found.sort()).toEqual(expected.sort());
  }
});
