// A request's commit is on its way while a rival completes on another node.
import { assert, describe, expect, it } from 'vitest';
import { partitions } from '../../../src/chat/tables/partitions.js';
import { tables } from '../../../src/chat/tables/tables.js';
import type { Chat } from '../../../src/features/create-chat.js';
import { FileQuota } from '../../../src/features/messaging/files/file-quota.js';
import { noPictures, type Pictures } from '../../../src/features/messaging/files/pictures.js';
import { readFile } from '../../../src/features/messaging/files/stored-file.js';
import { quotaTables } from '../../../src/features/messaging/files/tables.js';
import { reminderTables } from '../../../src/features/messaging/reminders/tables.js';
import { savedTables } from '../../../src/features/messaging/saved-messages/tables.js';
import { stickerTables } from '../../../src/features/messaging/stickers/tables.js';
import { maxReminders } from '../../../src/model/reminder.js';
import { operator, reasonOf } from '../../testkit/domain/admin.js';
import { hour } from '../../testkit/domain/bots.js';
import { literalPictures } from '../../testkit/domain/file-kinds.js';
import { filesOnDisk, inChunks, uploadTo } from '../../testkit/domain/files.js';
import { write } from '../../testkit/domain/group-requests.js';
import { startRaces } from '../../testkit/domain/races.js';
import { allPages } from '../../testkit/domain/test-chat.js';

describe('a file', () => {
  it('is not sent once it has been deleted', async () => {
    const { chat, slow, ann, id, race, texts } = await startRaces({ files: await filesOnDisk() });
    const { id: fileId } = await uploadTo(chat, ann);
    const request = {
      target: { conversationId: id },
      text: 'Attached',
      fileIds: [fileId],
      clientMessageId: 'a',
      knownSeq: undefined,
    };
    await race(
      tables.file,
      async () => slow.messages.send(ann, request),
      async () => chat.files.delete(ann, fileId),
    );
    expect(await texts()).toEqual([]);
  });

  it("counts toward its owner's space while an older one is packed", async () => {
    // Without its private details, each file has 100 bytes.
    const pictures: Pictures = {
      ...noPictures,
      examine: async (...given) => ({
        ...(await noPictures.examine(...given)),
        cleaned: inChunks(Buffer.alloc(100)),
      }),
    };
    const files = { ...(await filesOnDisk({ file: 1_000, person: 1_500 })), pictures };
    const { chat, store, slowContext, ann, race } = await startRaces({ files });
    const old = await readFile(store, (await uploadTo(chat, ann, Buffer.alloc(1_000))).id);
    assert(old);
    await race(
      quotaTables.sum,
      async () => new FileQuota(slowContext.store, files.limits.person).settle([old]),
      async () => uploadTo(chat, ann, Buffer.alloc(500)),
    );
    expect(await reasonOf(uploadTo(chat, ann, Buffer.alloc(1_000)))).toBe('FILE_SPACE_USED');
  });
});

it('keeps no first sticker of a deleted account', async () => {
  const files = { ...(await filesOnDisk()), pictures: literalPictures };
  const { chat, slow, store, ben, race } = await startRaces({ files });
  const content = Buffer.from('image/png');
  const { id: fileId } = await chat.files.create(ben, {
    name: '',
    kind: { type: 'sticker', id: '00000001' },
    size: content.length,
    clientFileId: 'a',
    keepDetails: false,
  });
  await chat.files.upload(ben, { fileId, offset: 0 }, inChunks(content));
  await race(
    stickerTables.sticker,
    async () => slow.stickers.add(ben, { fileId }),
    async () => chat.administration.delete(operator, { username: 'ben', freeName: true }),
  );
  expect(await store.count(partitions.user.of(ben.accountId))).toBe(0);
});

it('lists both of two saved messages, page by page', async () => {
  const { chat, slow, ann, id, race } = await startRaces();
  const [one, two] = [await write(chat, ann, id, 'One'), await write(chat, ann, id, 'Two')];
  const save = (node: Chat, seq: number) => async () =>
    node.saved.save(ann, { conversationId: id, seq, remove: false });
  await race(savedTables.saved, save(slow, one.seq), save(chat, two.seq));
  const saved = await allPages(async (pageToken) => chat.saved.list(ann, { pageSize: 1, pageToken }));
  expect(saved.map(({ message }) => message?.text)).toEqual(['One', 'Two']);
});

describe('reminders', () => {
  it("don't exceed their limit together", async () => {
    const { chat, slow, clock, ann, race } = await startRaces();
    const set = (node: Chat, id: string) => async () =>
      node.reminders.setText(ann, { id, text: 'Lunch', remindTime: clock.now + hour });
    for (let i = 1; i < maxReminders; i += 1) await set(chat, `r${i}`)();
    await race(reminderTables.textReminder, set(slow, 'late'), set(chat, 'first'));
    expect(await chat.reminders.listTexts(ann)).toHaveLength(maxReminders);
  });

  it.each(['a text', 'a message'])('about %s are reported as removed to one of two devices', async (kind) => {
    const { chat, slow, clock, ann, id, race } = await startRaces();
    const remindTime = clock.now + hour;
    const message = { conversationId: id, seq: (await write(chat, ann, id, 'Hi')).seq };
    await chat.reminders.set(ann, { ...message, remindTime });
    await chat.reminders.setText(ann, { id: 'a', text: 'Lunch', remindTime });
    const answers: boolean[] = [];
    const remove = (node: Chat) => async () =>
      answers.push(await node.reminders.remove(ann, kind === 'a text' ? { id: 'a' } : message));
    await race(reminderTables.head, remove(slow), remove(chat));
    expect(answers).toEqual([true, false]);
  });
});
