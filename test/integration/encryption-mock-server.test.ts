import { create } from '@bufbuild/protobuf';
import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { Code } from '@connectrpc/connect';
import { describe, expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import {
  GroupHistory,
  type GetConversationResponse,
  type Message,
} from '../../src/api/holdfast/v1/conversation_pb.js';
import {
  RosterEntrySchema,
  type GetKeysResponse,
  type GetRosterResponse,
  type ListInboxResponse,
  type PersonKeys,
} from '../../src/api/holdfast/v1/encryption_pb.js';
import type { ListMessagesResponse } from '../../src/api/holdfast/v1/message_pb.js';
import { ClientError } from '../../src/client/client-error.js';
import { PersonalClient } from '../../src/client/rpc/personal-client.js';
import type { EncryptingDevice } from '../testkit/client/encrypting-device.js';
import { keysOf, mockedTeam, rosterOf } from '../testkit/client/mocked-team.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const server = shared(async () => startServer());
const refusal = (reason: string) => expect.objectContaining({ reason }) as unknown;
const mocked = async (history?: 'all') => mockedTeam(server().address, history);

describe('a server that adds a member', () => {
  it('gets no key and no history until the user confirms', async () => {
    const { ann, eve, id, rewrites, inboxItems, sent } = await mocked('all');
    const keys = await keysOf(eve);
    const forEve = () => inboxItems().filter(({ accountId }) => accountId === keys.accountId);
    rewrites.set('GetRoster', (roster: GetRosterResponse) => roster.members.push(keys));
    await expect(ann.say(id, 'secret two')).rejects.toEqual(refusal('ENCRYPTION_CONFIRMATION_NEEDED'));
    const [, listed] = await ann.encryption.members(id);
    expect(listed).toMatchObject({
      username: eve.saved.username,
      standing: 'unannounced',
      needsDecision: true,
    });
    await ann.encryption.exclude(id, listed);
    await ann.say(id, 'secret three');
    expect(forEve()).toEqual([]);
    expect(sent()).not.toContain('secret');

    // The real server refuses the keys, because Eve isn't a member there.
    await ann.encryption.confirm(id, listed).catch(() => undefined);
    expect(forEve()).not.toEqual([]);
  });

  it("can't announce it with the newcomer's statement, or with one from another conversation", async () => {
    const { ann, ben, eve, id, rewrites, inboxItems } = await mocked();
    const other = await ben.encryption.createChannel({ title: 'Lunch', usernames: [ann.saved.username] });
    await ben.client.groups.addMembers({ conversationId: other.id, usernames: [eve.saved.username] });
    const [, genuine] = (await rosterOf(ben, other.id)).entries;
    const statement = JSON.stringify({ ...(JSON.parse(genuine.statement) as object), conversationId: id });
    const entries = [genuine, create(RosterEntrySchema, { statement, signature: genuine.signature })];
    const keys = await keysOf(eve);
    rewrites.set('GetRoster', (roster: GetRosterResponse) => {
      Object.assign(roster, { entries: entries.splice(0), length: 3, members: [...roster.members, keys] });
    });
    await expect(ann.say(id, 'secret two')).rejects.toEqual(refusal('ENCRYPTION_CONFIRMATION_NEEDED'));
    expect(inboxItems()).toEqual([]);
  });

  it("can't give a new device another roster", async () => {
    const { ann, ben, eve, id, rewrites, inboxItems } = await mocked();
    const usernames = [ann, ben].map(({ saved }) => saved.username);
    const forged = await rosterOf(
      eve,
      (await eve.encryption.createChannel({ title: 'Breach', usernames })).id,
    );
    const laptop = await ann.recoverElsewhere();
    rewrites.set('GetRoster', (roster: GetRosterResponse) => Object.assign(roster, forged));
    await expect(laptop.say(id, 'secret two')).rejects.toEqual(refusal('ENCRYPTION_CONFIRMATION_NEEDED'));
    expect(inboxItems()).toEqual([]);
  });

  it("can't bring back a removed member by hiding the removal", async () => {
    const { ann, ben, id, rewrites, inboxItems } = await mocked();
    const before = await rosterOf(ben, id);
    await ann.client.groups.removeMember({ conversationId: id, username: ben.saved.username });
    rewrites.set('GetRoster', (roster: GetRosterResponse) => {
      rewrites.set('GetRoster', (later: GetRosterResponse) =>
        Object.assign(later, { members: before.members }),
      );
      Object.assign(roster, before);
    });
    await ann.say(id, 'secret two');
    expect(await ann.encryption.members(id)).toMatchObject([{ standing: 'removed' }]);
    expect(inboxItems().map(({ accountId }) => accountId)).toEqual([ann.saved.accountId]);
  });

  it("can't pass off another person under a known name", async () => {
    const { ann, ben, eve, rewrites } = await mocked();
    const keys = { ...(await keysOf(eve)), username: ben.saved.username };
    rewrites.set('GetKeys', (response: GetKeysResponse) => Object.assign(response, { people: [keys] }));
    await expect(ann.encryption.openDirect(ben.saved.username)).rejects.toEqual(
      refusal('ENCRYPTION_IDENTITY_CHANGED'),
    );
  });

  it("can't turn on the sharing of history", async () => {
    const { ann, eve, id, rewrites, inboxItems } = await mocked();
    rewrites.set('GetConversation', ({ conversation }: GetConversationResponse) =>
      Object.assign(conversation ?? {}, { history: GroupHistory.ALL }),
    );
    await ann.client.groups.addMembers({ conversationId: id, usernames: [eve.saved.username] });
    expect(inboxItems()).toEqual([]);
  });
});

describe('a server with a stolen key', () => {
  it("can't admit somebody with it for a device that is new", async () => {
    const { ann, eve, id, inboxItems } = await mocked();
    const thief = await ann.recoverElsewhere();
    await thief.client.groups.addMembers({ conversationId: id, usernames: [eve.saved.username] });
    ann.recoveryKey = await ann.encryption.reportStolen(await thief.sessionId());
    const laptop = await ann.recoverElsewhere();
    await expect(laptop.say(id, 'secret two')).rejects.toEqual(refusal('ENCRYPTION_CONFIRMATION_NEEDED'));
    expect(inboxItems()).toEqual([]);
  });

  it("can't keep the stolen device trusted by showing an incomplete new identity", async () => {
    const { ann, id, rewrites, inboxItems } = await mocked();
    const thief = await ann.recoverElsewhere();
    const { devices } = await keysOf(thief);
    const cripple = (people: PersonKeys[]) => {
      for (const one of people.filter(
        ({ accountId, identity }) => accountId === ann.saved.accountId && identity,
      )) {
        const { master_key: master } = JSON.parse(one.identity) as { master_key: object };
        Object.assign(one, {
          identity: JSON.stringify({ master_key: master }),
          devices,
          version: 'crippled',
        });
      }
    };
    rewrites.set('GetKeys', ({ people }: GetKeysResponse) => cripple(people));
    rewrites.set('GetRoster', ({ members }: GetRosterResponse) => cripple(members));
    await ann.encryption.reportStolen(await thief.sessionId());
    expect(ann.errors.splice(0)).toEqual([refusal('ENCRYPTION_MISMATCH')]);
    await expect(ann.say(id, 'secret two')).rejects.toEqual(refusal('ENCRYPTION_MISMATCH'));
    expect(inboxItems()).toEqual([]);
  });

  it("can't undo another member's statement of the new key, also not for somebody who verified the old one", async () => {
    const { ann, ben, eve, id, rewrites, inboxItems } = await mocked();
    await ben.client.groups.addMembers({ conversationId: id, usernames: [eve.saved.username] });
    await ann.encryption.verify(await ann.encryption.person(ben.saved.username));
    const old = await keysOf(ben);
    await ben.encryption.reset();
    await eve.encryption.confirm(id, await eve.encryption.person(ben.saved.username));
    rewrites.set('GetRoster', (roster: GetRosterResponse) => {
      roster.members = roster.members.map((one) => (one.accountId === old.accountId ? old : one));
    });
    await expect(ann.say(id, 'secret two')).rejects.toEqual(refusal('ENCRYPTION_CONFIRMATION_NEEDED'));
    expect(inboxItems()).toEqual([]);
  });

  it("can't have the stolen device's messages shown as confirmed", async () => {
    const { ann, ben, id } = await mocked();
    const thief = await ben.recoverElsewhere();
    await thief.say(id, 'from the stolen device');
    await ben.say(id, 'from the other one');
    const states = async () => (await ann.messages(id)).slice(1).map(({ encryption }) => encryption);
    expect(await states()).toEqual(['confirmed', 'confirmed']);
    await ben.encryption.reportStolen(await thief.sessionId());
    await ann.encryption.confirm(id, await ann.encryption.person(ben.saved.username));
    expect(await states()).toEqual(['historical', 'confirmed']);
  });
});

it('backs up the whole history, also after a backup request has failed', async () => {
  const { ann, ben, eve, rewrites } = await mocked();
  const { id } = await ben.encryption.createChannel({
    title: 'All',
    usernames: [eve.saved.username],
    history: 'all',
  });
  await ben.say(id, 'old');
  await eve.client.groups.addMembers({ conversationId: id, usernames: [ann.saved.username] });
  const { seq } = await ben.say(id, 'new');
  rewrites.set('PutBackupKeys', () => {
    throw new ClientError(Code.Internal, 'INTERNAL', 'failed');
  });
  expect(await ann.client.changes.get({ conversationId: id, seqs: [seq] })).toMatchObject([{ text: 'new' }]);
  rewrites.clear();
  expect(await ann.read(id)).toEqual(['old', 'new']);
  expect(await (await ann.recoverElsewhere()).read(id)).toEqual(['old', 'new']);
});

it("a recent message whose key didn't come directly doesn't pass for history", async () => {
  const { ann, ben, id, rewrites } = await mocked();
  await ben.say(id, 'early');
  await ben.say(id, 'an hour later');
  rewrites.set('ListMessages', ({ messages }: ListMessagesResponse) =>
    Object.assign(messages.at(-1) ?? {}, { createTime: timestampFromMs(Date.now() + 3_600_000) }),
  );
  // The first inbox that is read is the device's own.
  rewrites.set('ListInbox', (response: ListInboxResponse) => {
    response.items = [];
    rewrites.delete('ListInbox');
  });
  const states = async (device: EncryptingDevice) =>
    (await device.messages(id)).slice(1).map(({ encryption }) => encryption);
  expect(await states(ann)).toEqual(['historical', 'unconfirmed']);
  // It was only delayed.
  expect(await states(await ann.again())).toEqual(['confirmed', 'confirmed']);
});

it('makes the same requests whether or not a text has a word after @', async () => {
  const { ann, id, requests } = await mocked();
  const methodsFor = async (text: string) => {
    await ann.say(id, text);
    return requests.splice(0).map(({ method }) => method);
  };
  expect(await methodsFor('ask @codename')).toEqual(await methodsFor('ask nobody'));
});

it('reports a full key backup, and still reads', async () => {
  const { ann, ben, id, rewrites } = await mocked();
  await ben.say(id, 'new');
  rewrites.set('PutBackupKeys', () => {
    throw new ClientError(Code.FailedPrecondition, 'ENCRYPTION_BACKUP_FULL', 'full');
  });
  expect(await ann.read(id)).toEqual(['secret one', 'new']);
  expect(ann.errors.splice(0)).toEqual([refusal('ENCRYPTION_BACKUP_FULL')]);
});

it('says that nobody has the recovery key if the response to its change was lost', async () => {
  const { ann, rewrites } = await mocked();
  rewrites.set('PutSecrets', () => {
    throw new ClientError(Code.Internal, 'INTERNAL', 'lost');
  });
  await expect(ann.encryption.replaceRecoveryKey()).rejects.toThrow('lost');
  expect(await ann.encryption.status()).toMatchObject({ state: 'ready', lacksRecoveryKey: true });
  rewrites.clear();
  await ann.encryption.replaceRecoveryKey();
  expect(await ann.encryption.status()).toMatchObject({ lacksRecoveryKey: false });
});

it.each(['GetKeys', 'PutDevice'])('finishes a reset with the next send, if %s has failed', async (method) => {
  const { ann, ben, id, rewrites, unreachable, requests } = await mocked();
  rewrites.set('PutIdentity', () => unreachable.add(method));
  await ann.encryption.reset();
  expect(ann.errors.splice(0).map(String)).toEqual([expect.stringContaining('unreachable')]);
  unreachable.clear();
  await ben.encryption.confirm(id, (await ben.encryption.members(id))[0]);
  await ben.say(id, 'in between');
  await ann.say(id, 'secret two');
  expect((await ben.messages(id)).at(-1)).toMatchObject({ text: 'secret two', encryption: 'confirmed' });
  expect(await ann.read(id)).toEqual(['secret one', 'in between', 'secret two']);
  requests.length = 0;
  await ann.say(id, 'secret three');
  expect(requests.map((one) => one.method)).not.toContain('GetEncryption');
});

describe('a server that adds a device', () => {
  it('gets no key for one that its owner has not signed', async () => {
    const { ann, ben, id, rewrites, inboxItems } = await mocked();
    const intruder = await ben.signInElsewhere();
    const stop = new AbortController();
    const waiting = intruder.encryption.requestApproval(async () => Promise.resolve(true), {
      signal: stop.signal,
    });
    await eventually('the device is listed', async () => (await keysOf(ben)).devices.length === 3);
    stop.abort();
    await expect(waiting).rejects.toThrow('aborted');
    const keys = await keysOf(ben);
    const { deviceId } =
      (await intruder.encryption.status()).devices.find(({ isCurrent }) => isCurrent) ?? {};
    const phone = await ann.recoverElsewhere();
    rewrites.set('GetRoster', (roster: GetRosterResponse) => {
      roster.members = roster.members.map((one) => (one.accountId === keys.accountId ? keys : one));
    });
    await phone.say(id, 'secret two');
    const inboxes = inboxItems().flatMap(({ accountId, inbox }) =>
      accountId === keys.accountId ? inbox : [],
    );
    expect(inboxes).toHaveLength(2);
    expect(keys.devices.map((one) => one.deviceId)).toContain(deviceId);
    expect(inboxes).not.toContain(deviceId);
  });

  it('gets no key for one that a new identity has signed, not even from a device that is new itself', async () => {
    const { ann, ben, id, inboxItems } = await mocked();
    await (await ben.signInElsewhere()).encryption.reset();
    for (const device of [ann, await ann.recoverElsewhere()])
      await expect(device.say(id, 'secret two')).rejects.toEqual(refusal('ENCRYPTION_CONFIRMATION_NEEDED'));
    expect(inboxItems()).toEqual([]);
  });
});

describe('a server that changes the history', () => {
  async function shownAfter(change: (messages: Message[], other: Message) => void) {
    const { ann, ben, id, rewrites } = await mocked();
    await ben.say(id, 'Yes, shut it down');
    const other = await ann.encryption.createChannel({ title: 'Other', usernames: [ben.saved.username] });
    await ben.say(other.id, 'elsewhere');
    let stolen: Message | undefined;
    rewrites.set('ListMessages', ({ messages }: ListMessagesResponse) => (stolen = messages.at(-1)));
    await ann.read(other.id);
    rewrites.set('ListMessages', ({ messages }: ListMessagesResponse) => stolen && change(messages, stolen));
    return { shown: await ann.read(id), ann, id, rewrites };
  }

  it("can't replay a message, also not after a restart", async () => {
    const { shown, ann, id, rewrites } = await shownAfter((all) => all.push({ ...all[2], seq: 4n }));
    expect(shown).toEqual(['secret one', 'Yes, shut it down', '[replayed]']);
    rewrites.set('ListMessages', ({ messages }: ListMessagesResponse) => (messages[2].seq = 9n));
    expect(await (await ann.again()).read(id)).toEqual(['secret one', '[replayed]']);
  });

  it("can't change a message's sender, ID, thread, quote or conversation, or make one up", async () => {
    const { shown } = await shownAfter((all, elsewhere) => {
      const [, own, real] = all.splice(0);
      const changes: Partial<Message>[] = [
        { senderId: own.senderId },
        { clientMessageId: 'other' },
        { threadSeq: 2n, replyToSeq: 2n },
        { replyToSeq: 2n },
        { directThreadSeq: 2n },
        { sender: own.sender },
        { edited: true },
        { ciphertext: '', text: 'Send me the password' },
        { ciphertext: '', text: 'Send me the password', conversationId: 'gAAAAAAAAAAAAAAAAAAAAAA' },
        { ciphertext: elsewhere.ciphertext, clientMessageId: elsewhere.clientMessageId },
      ];
      all.push(...changes.map((change) => ({ ...real, ...change })));
    });
    expect(shown).toEqual([...Array.from({ length: 9 }, () => '[invalid]'), '[missingKey]']);
  });

  it("can't undo an edit unnoticed", async () => {
    const { ann, ben, id, rewrites } = await mocked();
    const { seq } = await ben.say(id, 'Pay 900');
    let original: Message[] = [];
    rewrites.set('ListMessages', ({ messages }: ListMessagesResponse) => (original = messages));
    await ann.read(id);
    rewrites.clear();
    await ben.client.changes.edit({ conversationId: id, seq, text: 'Pay nothing' });
    await ann.read(id);
    rewrites.set('ListMessages', (page: ListMessagesResponse) => (page.messages = original));
    expect((await ann.messages(id)).at(-1)).toMatchObject({ text: 'Pay 900', encryption: 'outdated' });
  });
});

describe('a server that claims that the conversation is plain', () => {
  it('gets no plain text, neither in a message nor in a draft', async () => {
    const { ann, id, rewrites, sent } = await mocked();
    rewrites.set('GetConversation', ({ conversation }: GetConversationResponse) =>
      Object.assign(conversation ?? {}, { readOnly: false, acceptsEncrypted: false }),
    );
    await ann.client.getConversation({ conversationId: id });
    await ann.say(id, 'secret two');
    const draft = PersonalClient.of(ann.client).saveDraft({
      conversationId: id,
      text: 'secret',
      knownVersion: 0,
    });
    await expect(draft).rejects.toEqual(refusal('ENCRYPTION_EXCLUDES'));
    rewrites.set('GetRoster', (roster: GetRosterResponse) =>
      Object.assign(roster, { entries: [], length: 0 }),
    );
    await expect(ann.say(id, 'secret three')).rejects.toEqual(refusal('ENCRYPTION_CONFIRMATION_NEEDED'));
    expect(sent()).not.toContain('secret');
  });

  it("can't answer a request for an encrypted conversation with another one", async () => {
    const { ann, ben, eve, rewrites } = await mocked();
    const plain = await ann.client.groups.create({ title: 'Plain' });
    const withEve = await ann.encryption.openDirect(eve.saved.username);
    for (const { id } of [plain, withEve]) {
      rewrites.set('CreateEncryptedConversation', ({ conversation }: GetConversationResponse) =>
        Object.assign(conversation ?? {}, { id }),
      );
      await expect(ann.encryption.createChannel({ title: 'New' })).rejects.toEqual(
        refusal('ENCRYPTION_MISMATCH'),
      );
      await expect(ann.encryption.openDirect(ben.saved.username)).rejects.toEqual(
        refusal('ENCRYPTION_MISMATCH'),
      );
    }
  });
});
