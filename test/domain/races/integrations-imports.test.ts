// An import's commit is on its way while a rival completes on another node.
import { Readable } from 'node:stream';
import { expect, it } from 'vitest';
import { eventually } from '../../../harness/deadline.js';
import { directConversationId } from '../../../src/chat/context/ids.js';
import { tables } from '../../../src/chat/tables/tables.js';
import type { Chat } from '../../../src/features/create-chat.js';
import { jobTimes } from '../../../src/features/integrations/import-jobs/job-state.js';
import { importJobTables } from '../../../src/features/integrations/import-jobs/tables.js';
import { importTables } from '../../../src/features/integrations/imports/tables.js';
import { importLimits, type ImportPlace } from '../../../src/model/imports.js';
import { operator } from '../../testkit/domain/admin.js';
import { groupOf, textsOf, write } from '../../testkit/domain/group-requests.js';
import { startRaces } from '../../testkit/domain/races.js';
import { say, startChat } from '../../testkit/domain/test-chat.js';
import { temporaryFolder } from '../../testkit/temporary-folder.js';

const channel: ImportPlace = { source: 'slack', key: 'C1', pair: [] };

async function start() {
  const world = await startRaces();
  const { chat, clock, ann, ben } = world;
  const creator = { accountId: ann.accountId, username: 'ann' };
  const people = [creator, { accountId: ben.accountId, username: 'ben' }];
  const message = {
    author: 0,
    createTime: clock.now,
    editTime: 0,
    text: 'Old',
    threadSeq: 0,
    alsoToGroup: false,
    pinned: false,
    reactions: [],
    fileIds: [],
    mentions: [],
  };
  return {
    ...world,
    people,
    direct: { ...channel, key: '', pair: people },
    directId: directConversationId(ann.accountId, ben.accountId),
    addChannel: async (handle: string) =>
      chat.groups.create(ann, groupOf({ title: handle, handle, usernames: ['ben'] })),
    merge: async (node: Chat, mergeInto: string) =>
      node.imports.as(operator).group({
        place: { ...channel, mergeInto },
        title: 'Deck',
        topic: '',
        handle: '',
        createTime: clock.now,
        creator,
        archived: false,
      }),
    append: async (node: Chat, place: ImportPlace, afterSeq: number) =>
      node.imports.as(operator).messages({
        place,
        afterSeq,
        people,
        messages: [{ ...message, id: Buffer.alloc(importLimits.idBytes, afterSeq) }],
      }),
  };
}

it("doesn't overwrite the first message of a direct conversation", async () => {
  const { chat, slow, ann, direct, directId, append, race } = await start();
  await race(
    tables.head,
    async () => append(slow, direct, 0),
    async () => say(chat, ann, 'ben', 'New'),
  );
  expect(await textsOf(chat, ann, directId)).toEqual(['New']);
});

it('keeps a conversation muted while its history is marked as read', async () => {
  const { chat, slow, ann, direct, directId: conversationId, append, race } = await start();
  const notifications = { level: 'none' } as const;
  await append(chat, direct, 0);
  await race(
    { has: (key) => tables.entry.has(key) && tables.entry.partsOf(key)[0] === ann.accountId },
    async () => append(slow, direct, 1),
    async () => chat.conversations.setNotifications(ann, { conversationId, notifications }),
  );
  expect(await chat.conversations.get(ann, { conversationId })).toMatchObject({ readSeq: 2, notifications });
});

it.each([
  ['channel', tables.groupHead],
  ['direct conversation', tables.head],
])('keeps a new message in a %s while an old one gets a reaction', async (kind, head) => {
  const { chat, slow, ann, people, direct, directId, addChannel, merge, append, race } = await start();
  const { id, headSeq } = kind === 'channel' ? await addChannel('deck') : { id: directId, headSeq: 0 };
  const place = kind === 'channel' ? channel : direct;
  if (kind === 'channel') await merge(chat, 'deck');
  await append(chat, place, headSeq);
  const reactions = [{ emoji: '👍', people: [1] }];
  const changes = { place, seq: headSeq + 1, people, reactions, text: '', editTime: 0, validateOnly: false };
  await race(
    head,
    async () => slow.imports.as(operator).changes(changes),
    async () => write(chat, ann, id, 'New'),
  );
  await write(chat, ann, id, 'Newer');
  expect((await textsOf(chat, ann, id)).slice(-3)).toEqual(['Old', 'New', 'Newer']);
});

it("puts a channel's history into one of two channels that are chosen for it", async () => {
  const { chat, slow, ann, addChannel, merge, append, race } = await start();
  await addChannel('lobby');
  const { id, headSeq } = await addChannel('deck');
  await race(
    importTables.merge,
    async () => merge(slow, 'lobby'),
    async () => merge(chat, 'deck'),
  );
  await append(chat, channel, headSeq);
  expect(await textsOf(chat, ann, id)).toContain('Old');
});

it('keeps an import canceled while the node with its export shows that it is alive', async () => {
  const { chat, slowContext, clock, race, whenHeld } = await startRaces();
  const importer = async () => Promise.reject(new Error('the importer has crashed'));
  const importing = { folder: await temporaryFolder(), reserve: 0, node: 'node3', importer };
  const { chat: node } = await startChat({
    store: slowContext.store,
    clock,
    importing,
    isMyTurn: () => false,
  });
  const state = async () => (await chat.importJobs.get(operator))?.state;
  await chat.importJobs.create(operator, { id: 'a', fileName: 'export.zip', size: 1 });
  await node.exportUploads.receive(operator, { id: 'a', offset: 0 }, Readable.from([Buffer.from('x')]));
  await eventually('the preview has failed', async () => (await state()) === 'failed');
  await race(
    importJobTables.job,
    async () => {
      clock.now += jobTimes.heartbeat;
      node.importRunner?.take(undefined);
      await whenHeld();
    },
    async () => chat.importJobs.cancel(operator, 'a'),
  );
  expect(await state()).toBe('canceled');
});
