// A request's commit is on its way while a rival completes on another node.
import { describe, expect, it } from 'vitest';
import type { Caller } from '../../../src/chat/context/types.js';
import { tables } from '../../../src/chat/tables/tables.js';
import type { Chat } from '../../../src/features/create-chat.js';
import { botEventTables } from '../../../src/features/integrations/bots/event-queue/bot-event-tables.js';
import { interactionTables } from '../../../src/features/integrations/bots/interactions/interaction-tables.js';
import { noHookClient } from '../../../src/features/integrations/bots/outgoing-hooks/hook-client.js';
import { botTables } from '../../../src/features/integrations/bots/tables.js';
import { importJobTables } from '../../../src/features/integrations/import-jobs/tables.js';
import { draftTables } from '../../../src/features/messaging/drafts/tables.js';
import { quotaTables } from '../../../src/features/messaging/files/tables.js';
import { folderTables } from '../../../src/features/messaging/folders/tables.js';
import { MailJob } from '../../../src/features/messaging/notifications/email/mail-job.js';
import { mailTables } from '../../../src/features/messaging/notifications/email/mail-tables.js';
import { scheduledTables } from '../../../src/features/messaging/scheduled-messages/tables.js';
import { operator, reasonOf } from '../../testkit/domain/admin.js';
import { hour, minute } from '../../testkit/domain/bots.js';
import { bytesOf, filesOnDisk, inChunks, uploadTo } from '../../testkit/domain/files.js';
import { groupOf, write } from '../../testkit/domain/group-requests.js';
import { anyTable, startRaces } from '../../testkit/domain/races.js';
import { say, startChat } from '../../testkit/domain/test-chat.js';
import { temporaryFolder } from '../../testkit/temporary-folder.js';

type Change = (node: Chat, caller: Caller, conversationId: string, seq: number) => Promise<unknown>;

describe.each(['channel', 'direct conversation'])(
  'a %s stays marked as read up to its last message',
  (kind) => {
    it.each<[string, Change]>([
      [
        'reads an earlier one',
        async (node, caller, conversationId, seq) =>
          node.conversations.markRead(caller, { conversationId, seq }),
      ],
      [
        'hides an earlier one',
        async (node, caller, conversationId, seq) =>
          node.messages.delete(caller, { conversationId, seqs: [seq], forEveryone: false }),
      ],
      ['pins it', async (node, caller, id) => node.conversations.setSection(caller, id, 'pinned')],
    ])('while another device %s', async (_, change) => {
      const { chat, slow, ann, ben, id, race } = await startRaces();
      const send = async () =>
        kind === 'channel' ? write(chat, ann, id, 'Hi') : say(chat, ann, 'ben', 'Hi');
      const [first, { conversationId, seq }] = [await send(), await send()];
      await race(
        anyTable,
        async () => change(slow, ben, conversationId, first.seq),
        async () => chat.conversations.markRead(ben, { conversationId, seq }),
      );
      expect(await chat.conversations.get(ben, { conversationId })).toMatchObject({
        readSeq: seq,
        unreadCount: 0,
      });
    });
  },
);

it("doesn't overwrite another device's draft", async () => {
  const { chat, slow, ann, id, race } = await startRaces();
  const save = (node: Chat, text: string) => async () =>
    node.drafts.save(ann, { conversationId: id, text, knownVersion: 0 });
  await race(draftTables.draft, save(slow, 'late'), save(chat, 'first'));
  expect((await chat.drafts.list(ann, { pageSize: 0, pageToken: '' })).items).toMatchObject([
    { text: 'first' },
  ]);
});

it('creates one folder for one name', async () => {
  const { chat, slow, ann, race } = await startRaces();
  await race(
    folderTables.folder,
    async () => slow.folders.create(ann, 'Work'),
    async () => chat.folders.create(ann, 'Work'),
  );
  expect(await chat.folders.list(ann)).toHaveLength(1);
});

it("doesn't bring back a canceled message by an edit", async () => {
  const { chat, slow, clock, ann, race } = await startRaces();
  await chat.scheduled.schedule(ann, {
    id: 'a',
    target: { username: 'ben' },
    text: 'Later',
    sendTime: clock.now + hour,
  });
  await race(
    scheduledTables.message,
    async () => slow.scheduled.update(ann, 'a', { text: 'Edited' }),
    async () => chat.scheduled.cancel(ann, 'a'),
  );
  expect(await chat.scheduled.list(ann)).toEqual([]);
});

describe('files', () => {
  const start = async () => startRaces({ files: await filesOnDisk({ file: 1_000, person: 1_500 }) });

  it("don't exceed a person's space together", async () => {
    const { chat, slow, ann, race } = await start();
    expect(
      await race(
        quotaTables.sum,
        async () => uploadTo(slow, ann),
        async () => uploadTo(chat, ann),
      ),
    ).toBe('FILE_SPACE_USED');
  });

  it('are not deleted once they have been sent', async () => {
    const { chat, slow, ann, ben, id: conversationId, race } = await start();
    const { id: fileId } = await uploadTo(chat, ann);
    const request = {
      target: { conversationId },
      text: '',
      fileIds: [fileId],
      clientMessageId: 'a',
      knownSeq: undefined,
    };
    await race(
      anyTable,
      async () => slow.files.delete(ann, fileId),
      async () => chat.messages.send(ann, request),
    );
    const message = await chat.messages.send(ann, request);
    expect(await reasonOf(chat.files.open(ben, { fileId, message }))).toBe('none');
  });

  it('keep the bytes that another node has confirmed', async () => {
    const { chat, slow, ann, race } = await start();
    const { id: fileId } = await chat.files.create(ann, {
      name: 'a.bin',
      size: 9,
      clientFileId: 'a',
      keepDetails: false,
    });
    const upload = (node: Chat, offset: number, text: string) => async () =>
      node.files.upload(ann, { fileId, offset }, inChunks(Buffer.from(text)));
    await race(tables.piece, upload(slow, 0, 'abc'), upload(chat, 0, 'abcdef'));
    await upload(chat, 6, 'ghi')();
    expect(String(await bytesOf((await chat.files.open(ann, { fileId })).read(0, 9)))).toBe('abcdefghi');
  });
});

describe('an email address', () => {
  const settings = (address: string) => ({ address, withText: false, language: 'en' }) as const;

  it("can be confirmed although an earlier address's code was refused", async () => {
    const { chat, slow, mail, ann, race } = await startRaces();
    mail.respond = async () =>
      Promise.resolve({ result: mail.emails.length === 1 ? 'refused' : 'accepted', answer: '' });
    await race(
      mailTables.code,
      async () => slow.mail.set(ann, settings('typo@x.org')),
      undefined,
      async () => chat.mail.set(ann, settings('ann@x.org')),
    );
    expect((await chat.mail.state(ann)).unconfirmed).toBe('ann@x.org');
  });

  it('stays removed while the job notes that its person is away', async () => {
    const { chat, slow, slowContext, ann, race, confirmAddress } = await startRaces();
    await confirmAddress(ann, 'ann@x.org');
    const digests = { since: async () => Promise.reject(new Error('nothing is due')) };
    const job = new MailJob({
      context: slowContext,
      mailer: slow.mailer,
      digests,
      isMyTurn: () => true,
      isInUse: () => false,
      patience: Infinity,
    });
    await race(
      mailTables.box,
      async () => job.round(),
      async () => chat.mail.remove(ann),
    );
    expect((await chat.mail.state(ann)).address).toBe('');
  });
});

describe('bots', () => {
  it("keep a recreated command when its first creator's access is revoked", async () => {
    const {
      chat,
      slow,
      clock,
      ann,
      ben,
      id: conversationId,
      addBot,
      race,
    } = await startRaces({ hooks: { caller: { ...noHookClient, accepts: () => true } } });
    const { named } = await addBot('ci');
    const hook = { ...named, url: 'http://127.0.0.1/', events: [], command: 'ship', withBots: false };
    await chat.groups.setRole(ann, { conversationId, username: 'ben', role: 'owner' });
    await chat.bots.createHook(ann, hook);
    await race(
      botTables.hook,
      async () => slow.botAdmin.revoke(operator, { username: 'ann' }),
      async () => {
        clock.now += 1;
        await chat.bots.deleteHook(ben, { conversationId, hookId: '/ship' });
        await chat.bots.createHook(ben, hook);
      },
    );
    expect(await chat.bots.list(ben, conversationId)).toMatchObject([{ commands: ['ship'] }]);
  });

  it('keep their commands in other channels when a token for the home channel sets its own', async () => {
    const { chat, slow, ann, addBot, race } = await startRaces();
    const { named, caller: home } = await addBot('ci', 'write');
    const { token } = await chat.bots.createToken(ann, { ...named, scope: 'write', label: '', reach: 'all' });
    const { id } = await chat.groups.create(ann, groupOf());
    await chat.bots.update(ann, { ...named, available: true });
    await chat.bots.add(ann, { ...named, conversationId: id });
    await race(
      interactionTables.commands,
      async () => slow.commands.set(home, []),
      async () =>
        chat.commands.set(await chat.sessions.authenticate(token), [
          { name: 'ship', description: 'Ships it' },
        ]),
    );
    expect(await chat.commands.list(ann, id)).toMatchObject([{ name: 'ship' }]);
  });

  it('get an overdue event through one connection', async () => {
    const { chat, slow, clock, ann, id, addBot, race } = await startRaces();
    const { caller } = await addBot('ci', 'write');
    const taken: string[] = [];
    const connect = (node: Chat) => async () => {
      const queue = node.botEvents.queue(caller);
      await queue.start();
      for (let events = await queue.take(); events; events = await queue.take())
        taken.push(...events.map(({ type, attempt }) => `${type} ${attempt}`));
    };
    await connect(chat)();
    await write(chat, ann, id, 'Hi');
    await connect(chat)();
    clock.now += minute;
    await race(botEventTables.event, connect(slow), connect(chat));
    expect(taken).toEqual(['message 0', 'message 1']);
  });
});

it("keeps a new import while the last one's report expires", async () => {
  const { chat, slowContext, clock, race, whenHeld } = await startRaces();
  const create = async (id: string) =>
    chat.importJobs.create(operator, { id, fileName: 'export.zip', size: 1 });
  const importer = async () => Promise.reject(new Error('nothing is uploaded'));
  const importing = { folder: await temporaryFolder(), reserve: 0, node: 'node3', importer };
  await create('old');
  clock.now += 8 * 24 * hour;
  const startNode = async () =>
    startChat({ store: slowContext.store, clock, importing, isMyTurn: () => false }).then(whenHeld);
  await race(importJobTables.job, startNode, async () => create('new'));
  expect(await chat.importJobs.get(operator)).toMatchObject({ id: 'new' });
});
