import { setImmediate } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import type { Caller } from '../../src/chat/context/types.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { tables } from '../../src/chat/tables/tables.js';
import type { NewIdentity } from '../../src/features/identity/encryption-keys/identities.js';
import { encryptionTables } from '../../src/features/identity/encryption-keys/tables.js';
import { maxOpaqueBytes } from '../../src/model/content/encryption.js';
import type { Commit } from '../../src/storage/kv/store.js';
import { actorOf, operator, reasonOf } from '../testkit/domain/admin.js';
import {
  createEncrypted,
  fakeCiphertext,
  joinEncrypted,
  keyProof,
  sendEncrypted,
  setUpEncryption,
} from '../testkit/domain/encryption.js';
import { login, startChat } from '../testkit/domain/test-chat.js';
import { FaultyStore, type Fate } from '../testkit/store/faulty-store.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { storeOver } from '../testkit/store/store-over.js';

const { accountItem, deviceItem, device, identity, rosterEntry } = encryptionTables;

const deviceOf = (deviceId: string) => ({ deviceId, keys: '{}', fallbackKey: '{}' });
const entryOf = (statement: string) => ({ statement, signature: 'signed' });
const identityOf = (identityId: string, previousIdentityId = ''): NewIdentity => ({
  identityId,
  previousIdentityId,
  identity: '{}',
  secrets: '{}',
  keyProof,
  dehydrated: { device: deviceOf(`spare-${identityId}`), data: '{}' },
});

type Table = { has(key: Uint8Array): boolean };
const writesTo = (table: Table, { writes }: Commit) =>
  writes.some((write) => write.type === 'put' && table.has(write.key));

/** Ann and Ben have keys and an encrypted channel. */
async function start() {
  const memory = new MemoryStore();
  await raiseSchema(memory);
  let next: { table: Table; before?: () => Promise<unknown>; fate?: Fate } | undefined;
  const store = storeOver(memory, {
    async commit(commit) {
      if (!next || !writesTo(next.table, commit)) return memory.commit(commit);
      const { before, fate = 'done' } = next;
      next = undefined;
      await before?.();
      return new FaultyStore(memory, () => fate).commit(commit);
    },
  });
  const world = await startChat({ store });
  const { chat } = world;
  const [ann, ben] = [await joinEncrypted(world, 'ann'), await joinEncrypted(world, 'ben')];
  const id = await createEncrypted(chat, ann, ['ben']);
  const { identityId, devices, dehydrated } = await chat.encryptionKeys.own(ben);
  return {
    ...world,
    ann,
    ben,
    id,
    bens: { identityId, device: devices[0].device.deviceId, spare: dehydrated?.deviceId ?? '' },
    /** Disturbs the next commit that writes to a table. */
    atCommit: (disturbance: typeof next) => void (next = disturbance),
    toBen: async (inbox: string, contents = ['key'], from = ann) =>
      chat.inboxes.send(
        from,
        id,
        contents.map((content) => ({ accountId: ben.accountId, inbox, content })),
      ),
    inbox: async (caller: Caller, name: string) => (await chat.inboxes.list(caller, name, '')).items,
    putDevice: async (caller: Caller, deviceId: string, proof = keyProof) =>
      chat.encryptionKeys.putDevice(caller, {
        device: deviceOf(deviceId),
        keyProof: proof,
        requestsApproval: false,
      }),
    addition: async (usernames: readonly string[], statement = 'next') => {
      const { length: position, membersVersion } = await chat.rosters.get(ann, id, 0);
      return { conversationId: id, entry: entryOf(statement), position, membersVersion, usernames };
    },
  };
}

describe("the admin's switch", () => {
  it('is off in an existing workspace, and stops only first setups and new conversations', async () => {
    const { chat, join } = await startChat();
    const [ann, ben] = [await join('ann'), await join('ben')];
    expect(await reasonOf(chat.encryptionKeys.put(ann, identityOf('one')))).toBe('ENCRYPTION_FORBIDDEN');
    expect(await reasonOf(chat.setup.allowEncryption(actorOf(ann), true))).toBe('ADMINISTRATORS_ONLY');
    await setUpEncryption(chat, ann);
    const id = await createEncrypted(chat, ann, []);
    await chat.setup.update(operator, { name: 'Acme' });
    expect(await chat.setup.allowsEncryption()).toBe(true);

    await chat.setup.allowEncryption(operator, false);
    expect(await reasonOf(chat.encryptionKeys.put(ben, identityOf('one')))).toBe('ENCRYPTION_FORBIDDEN');
    expect(await reasonOf(createEncrypted(chat, ann, []))).toBe('ENCRYPTION_FORBIDDEN');
    await sendEncrypted(chat, ann, id);
    await chat.encryptionKeys.put(ann, identityOf('two', (await chat.encryptionKeys.own(ann)).identityId));
  });
});

describe('identities and devices', () => {
  it("show others only approved devices, and a device's inbox only to its session", async () => {
    const { chat, ann, ben, bens, toBen, inbox, putDevice } = await start();
    const intruder = await login(chat, 'ben');
    expect(await reasonOf(putDevice(intruder, 'new', 'guessed'))).toBe('ENCRYPTION_DEVICE_UNAPPROVED');
    for (const taken of [bens.device, bens.spare, 'history'])
      expect(await reasonOf(putDevice(intruder, taken, ''))).toBe('ENCRYPTION_INVALID');
    await putDevice(intruder, 'new', '');
    const [seen] = await chat.encryptionKeys.keys(ann, { accountIds: [ben.accountId], usernames: [] });
    expect(seen.devices.map(({ deviceId }) => deviceId)).toEqual([bens.device, bens.spare]);

    for (const name of [bens.device, bens.spare, 'history']) await toBen(name);
    const remove = async (caller: Caller, name: string, proof = '') => {
      const itemIds = (await inbox(ben, name)).map(({ id }) => id);
      await chat.inboxes.delete(caller, { inbox: name, itemIds, keyProof: proof });
      return (await inbox(ben, name)).length;
    };
    for (const other of [ann, intruder]) expect(await inbox(other, bens.device)).toEqual([]);
    expect(await remove(intruder, bens.device)).toBe(1);
    expect(await reasonOf(remove(intruder, 'history'))).toBe('ENCRYPTION_DEVICE_UNAPPROVED');
    expect(await remove(ben, bens.spare, keyProof)).toBe(1);
    expect([await remove(ben, bens.device), await remove(ben, 'history', keyProof)]).toEqual([0, 0]);
  });

  it('are limited in size and number, and unapproved devices take no place from approved ones', async () => {
    const { chat, ben, bens, putDevice } = await start();
    const valid = identityOf('two', bens.identityId);
    for (const wrong of [
      { identityId: 'a b' },
      { identity: 'é'.repeat(maxOpaqueBytes.key / 2 + 1) },
      { secrets: 'x'.repeat(maxOpaqueBytes.document + 1) },
      { keyProof: '' },
      { dehydrated: undefined },
      { dehydrated: { device: deviceOf('spare'), data: 'x'.repeat(maxOpaqueBytes.dehydrated + 1) } },
    ])
      expect(await reasonOf(chat.encryptionKeys.put(ben, { ...valid, ...wrong }))).toBe('ENCRYPTION_INVALID');
    for (let i = 0; i < 20; i += 1) await putDevice(await login(chat, 'ben'), `waiting-${i}`, '');
    const last = await login(chat, 'ben');
    expect(await reasonOf(putDevice(last, 'last', ''))).toBe('ENCRYPTION_DEVICES_TOO_MANY');
    await putDevice(last, 'last');
  });

  it('are in the audit log when they are replaced, even if the outcome is unknown', async () => {
    const { chat, ben, bens, atCommit } = await start();
    const logged = async () =>
      (
        await chat.auditLog.list(operator, { username: '', actsOnly: true, pageSize: 0, pageToken: '' })
      ).items.filter(({ action }) => action === 'encryption.replace');
    expect(await reasonOf(chat.encryptionKeys.put(ben, identityOf('two', 'other')))).toBe(
      'ENCRYPTION_OUTDATED',
    );
    expect(await logged()).toEqual([]);
    const replace = async () => chat.encryptionKeys.put(ben, identityOf('two', bens.identityId), '192.0.2.7');
    atCommit({ table: identity, fate: 'applied' });
    await expect(replace()).rejects.toMatchObject({ code: 'UNKNOWN_OUTCOME' });
    await replace();
    expect(await logged()).toMatchObject([{ actor: 'ben', subject: 'ben', address: '192.0.2.7' }]);
    expect(await chat.encryptionKeys.own(ben)).toMatchObject({
      identityId: 'two',
      devices: [{ approved: false }],
    });
  });

  it('accept a repeated replacement whose first attempt commits between its reads', async () => {
    const memory = new MemoryStore();
    await raiseSchema(memory);
    let firstAttempt: (() => Promise<unknown>) | undefined;
    const store = storeOver(memory, {
      async read(requests, options) {
        if (requests.some((one) => 'key' in one && encryptionTables.dehydrated.has(one.key))) {
          const pending = firstAttempt;
          firstAttempt = undefined;
          await pending?.();
        }
        return memory.read(requests, options);
      },
    });
    const world = await startChat({ store });
    const keys = world.chat.encryptionKeys;
    const ann = await joinEncrypted(world, 'ann');
    const request = identityOf('next', (await keys.own(ann)).identityId);
    firstAttempt = async () => keys.put(ann, request);
    await keys.put(ann, request);
    expect([firstAttempt, (await keys.own(ann)).identityId]).toEqual([undefined, 'next']);
  });

  it('end with their sessions, and the next delivery deletes their rows', async () => {
    const { chat, store, ann, ben, bens, toBen } = await start();
    await toBen(bens.device);
    await chat.sessions.logout(ben);
    const [seen] = await chat.encryptionKeys.keys(ann, { accountIds: [], usernames: ['ben'] });
    expect(seen.devices.map(({ deviceId }) => deviceId)).toEqual([bens.spare]);
    expect(await toBen(bens.device)).toBe(true);
    for (const table of [device, deviceItem, encryptionTables.deviceInbox])
      expect(await store.count(table.startingWith(ben.accountId))).toBe(0);
  });

  it('that have ended never make a commit too large', async () => {
    const { store, ben, bens, toBen } = await start();
    const record = { ...deviceOf('gone'), identityId: '', requestTime: 0 };
    const rows = Array.from({ length: 150 }, (_, i) =>
      device.at(ben.accountId, `ended-${i}`).with({ ...record, deviceId: `gone-${i}` }),
    );
    await store.commit({ checks: [], writes: rows.map((row) => ({ type: 'put', ...row })) });
    expect(await toBen(bens.spare, Array<string>(100).fill('x'.repeat(5_000)))).toBe(false);
  });

  it('can be looked up by guests only by ID', async () => {
    const { chat, ben, ...world } = await start();
    await joinEncrypted({ chat, ...world }, 'gus');
    await chat.administration.setRole(operator, { username: 'gus', role: 'guest' });
    const gus = await login(chat, 'gus');
    expect(await reasonOf(chat.encryptionKeys.keys(gus, { accountIds: [], usernames: ['ben'] }))).toBe(
      'MEMBERS_ONLY',
    );
    expect(await chat.encryptionKeys.keys(gus, { accountIds: [ben.accountId], usernames: [] })).toHaveLength(
      1,
    );
    expect(await reasonOf(createEncrypted(chat, gus, []))).toBe('MEMBERS_ONLY');
  });
});

describe('a reset without the keys', () => {
  const day = 24 * 3_600_000;

  it('can destroy nothing for 30 days', async () => {
    const { chat, clock, store, ben, bens, toBen, inbox, putDevice } = await start();
    for (const name of [bens.spare, 'history']) await toBen(name);
    const { encryptionKeys: keys } = chat;
    await keys.put(ben, { ...identityOf('two', bens.identityId), previousKeyProof: 'guessed' });
    const dehydrated = { device: deviceOf(bens.spare), data: '{}' };
    for (const reuse of [
      async () => keys.put(ben, identityOf(bens.identityId, 'two')),
      async () => keys.put(ben, { ...identityOf('three', 'two'), dehydrated }),
      async () => keys.putDehydrated(ben, { keyProof, dehydrated, previousDeviceId: 'spare-two' }),
    ])
      expect(await reasonOf(reuse())).toBe('ENCRYPTION_INVALID');
    await toBen('history', ['later']);
    const deleteHistory = async (caller: Caller) => {
      const itemIds = (await inbox(caller, 'history')).map(({ id }) => id);
      await chat.inboxes.delete(caller, { inbox: 'history', itemIds, keyProof });
      return (await inbox(caller, 'history')).map(({ content }) => content);
    };
    clock.now += 29 * day;
    const later = await login(chat, 'ben');
    expect(await deleteHistory(later)).toEqual(['key']);
    expect(await inbox(later, bens.spare)).toHaveLength(1);
    expect((await keys.own(later)).replaced).toMatchObject([
      { identityId: bens.identityId, deviceId: bens.spare },
    ]);

    clock.now += day;
    expect((await keys.own(later)).replaced).toEqual([]);
    await putDevice(later, 'laptop');
    expect(await inbox(later, bens.spare)).toEqual([]);
    expect(await deleteHistory(later)).toEqual([]);
    for (const table of [encryptionTables.replaced, encryptionTables.accountShare])
      expect(await store.count(table.startingWith(ben.accountId))).toBe(0);
  });

  it("can't push out the owner's identity, or keep the owner from resetting", async () => {
    const { chat, ben, bens } = await start();
    let current = bens.identityId;
    const reset = async (name: string, previousKeyProof = '') => {
      await chat.encryptionKeys.put(ben, { ...identityOf(name, current), keyProof: name, previousKeyProof });
      current = name;
      return (await chat.encryptionKeys.own(ben)).replaced.map(({ identityId }) => identityId);
    };
    for (let i = 0; i < 10; i += 1) await reset(`intruder-${i}`);
    expect(await reasonOf(reset('more'))).toBe('ENCRYPTION_RESETS_TOO_MANY');
    expect(await reset('more', 'intruder-0')).toContain(bens.identityId);
    const kept = await reset('owner', keyProof);
    expect(kept).toHaveLength(10);
    expect(await reset('with-the-keys', 'owner')).toEqual(kept);
  });
});

describe('inboxes', () => {
  it('take items only from people who share the conversation', async () => {
    const { chat, ann, ben, id, bens, toBen, inbox, join } = await start();
    const eve = await joinEncrypted({ chat, join }, 'eve');
    expect(await reasonOf(toBen(bens.spare, ['key'], eve))).toBe('CONVERSATION_NOT_FOUND');
    const items = [{ accountId: ben.accountId, inbox: bens.spare, content: 'key' }];
    expect(await reasonOf(chat.inboxes.send(eve, '', items))).toBe('ENCRYPTION_INVALID');
    expect(await chat.inboxes.send(eve, await createEncrypted(chat, eve, []), items)).toBe(true);
    await chat.groups.removeMember(ann, { conversationId: id, username: 'ben', ban: false });
    expect(await toBen(bens.spare)).toBe(true);
    expect(await inbox(ben, bens.spare)).toEqual([]);
  });

  it('drop items for a full device, but refuse those that may be the only copy', async () => {
    const { chat, store, ben, bens, toBen } = await start();
    const large = (count: number) => Array<string>(count).fill('x'.repeat(maxOpaqueBytes.document));
    for (const contents of [large(16), Array<string>(101).fill('x'), [`${large(1).join()}x`]])
      expect(await reasonOf(toBen(bens.device, contents))).toBe('ENCRYPTION_INVALID');
    for (let i = 0; i < 5; i += 1) await toBen(bens.device, large(15));
    expect(await store.count(deviceItem.startingWith(ben.accountId))).toBe(60);
    for (let i = 0; i < 16; i += 1) await toBen(bens.spare, large(15));
    expect(await reasonOf(toBen(bens.spare, large(15)))).toBe('ENCRYPTION_INBOX_FULL');
    expect((await chat.encryptionKeys.own(ben)).dehydratedIsDue).toBe(true);
    // The other members have shares of their own.
    expect(await toBen(bens.spare, large(15), ben)).toBe(false);
  });

  it("give a sender's share of the history back when its items are deleted", async () => {
    const { chat, store, ann, ben, toBen, inbox } = await start();
    const share = encryptionTables.accountShare.at(ben.accountId, 'history', ann.accountId);
    await store.commit({ checks: [], writes: [{ type: 'put', ...share.with({ bytes: 31_999_700 }) }] });
    await toBen('history');
    expect(await reasonOf(toBen('history'))).toBe('ENCRYPTION_INBOX_FULL');
    const itemIds = (await inbox(ben, 'history')).map(({ id }) => id);
    await chat.inboxes.delete(ben, { inbox: 'history', itemIds, keyProof });
    expect(await toBen('history')).toBe(false);
  });

  it('lose no key while the dehydrated device is replaced, whichever comes first', async () => {
    const { chat, store, ben, bens, toBen, inbox, atCommit } = await start();
    const replace = async (lastItemId: string) =>
      chat.encryptionKeys.putDehydrated(ben, {
        ...identityOf('two'),
        previousDeviceId: bens.spare,
        lastItemId,
      });
    atCommit({ table: encryptionTables.dehydrated, before: async () => toBen(bens.spare) });
    expect(await reasonOf(replace(''))).toBe('ENCRYPTION_OUTDATED');
    const [item] = await inbox(ben, bens.spare);
    atCommit({ table: accountItem, before: async () => replace(item.id) });
    expect(await toBen(bens.spare)).toBe(true);
    expect(await store.count(accountItem.startingWith(ben.accountId))).toBe(0);
  });

  it('get no item while their device is replaced', async () => {
    const { store, ben, bens, toBen, putDevice, atCommit } = await start();
    atCommit({ table: deviceItem, before: async () => putDevice(ben, 'reinstalled') });
    expect(await toBen(bens.device)).toBe(true);
    expect(await store.count(deviceItem.startingWith(ben.accountId))).toBe(0);
  });

  it('do not repeat a delivery of unknown outcome', async () => {
    const { ben, bens, toBen, inbox, atCommit } = await start();
    atCommit({ table: accountItem, fate: 'applied' });
    await expect(toBen(bens.spare)).rejects.toMatchObject({ code: 'UNKNOWN_OUTCOME' });
    expect(await inbox(ben, bens.spare)).toHaveLength(1);
  });
});

it("the key backup keeps a key's best copy, and no number of later identities hides one", async () => {
  const { chat, ben, id, bens } = await start();
  const keyOf = (firstIndex: number) => ({
    conversationId: id,
    keyId: 'k',
    firstIndex,
    data: '{}',
    identityId: '',
  });
  const list = async () =>
    (await chat.keyBackup.list(ben, { conversationId: id, keyIds: ['k'], pageToken: '' })).items;
  expect(await reasonOf(chat.keyBackup.put(ben, keyProof, [keyOf(1), keyOf(2)]))).toBe('ENCRYPTION_INVALID');
  for (const index of [5, 2, 7]) await chat.keyBackup.put(ben, keyProof, [keyOf(index)]);
  expect(await list()).toMatchObject([{ firstIndex: 2, identityId: bens.identityId }]);
  let previous = bens.identityId;
  for (const next of ['-1', '-2', '-3', '-4', '-5', '-6']) {
    await chat.encryptionKeys.put(ben, identityOf(next, previous));
    await chat.keyBackup.put(ben, keyProof, [keyOf(0)]);
    previous = next;
  }
  expect((await list()).map(({ identityId }) => identityId)).toEqual(
    expect.arrayContaining([bens.identityId, '-6']),
  );
});

it('the key backup has a limit for each identity, and deleting a conversation makes room', async () => {
  const { chat, store, ben, id, bens } = await start();
  const other = await createEncrypted(chat, ben, []);
  const put = async (conversationId: string, keyId: string) =>
    reasonOf(
      chat.keyBackup.put(ben, keyProof, [
        { conversationId, keyId, firstIndex: 0, data: '{}', identityId: '' },
      ]),
    );
  const fill = async (conversationId: string, identityId: string) => {
    const usage = encryptionTables.backupUsage.at(ben.accountId, conversationId, identityId);
    await store.commit({ checks: [], writes: [{ type: 'put', ...usage.with({ bytes: 199_999_700 }) }] });
  };
  await fill(id, 'earlier');
  await fill(other, bens.identityId);
  expect([await put(id, 'a'), await put(id, 'a'), await put(id, 'b')]).toEqual([
    'none',
    'none',
    'ENCRYPTION_BACKUP_FULL',
  ]);
  await chat.groups.delete(ben, other);
  await eventually('there is room', async () => (await put(id, 'b')) === 'none');
});

describe('rosters', () => {
  it.each(['added', 'removed'])(
    'refuse a message that was encrypted before a member was %s',
    async (change) => {
      const { chat, ann, id, addition, join } = await start();
      await joinEncrypted({ chat, join }, 'cleo');
      const request = await addition(['cleo']);
      if (change === 'added') await chat.rosters.append(ann, request);
      else await chat.groups.removeMember(ann, { conversationId: id, username: 'ben', ban: false });
      for (const membersVersion of [request.membersVersion, 0]) {
        const encrypted = { ciphertext: fakeCiphertext, mentions: [], membersVersion };
        expect(await reasonOf(sendEncrypted(chat, ann, id, { encrypted }))).toBe('ENCRYPTION_OUTDATED');
      }
      await sendEncrypted(chat, ann, id);
    },
  );

  it('give a position to one entry, also if another one guesses the next version', async () => {
    const { chat, ann, ben, id, addition, atCommit } = await start();
    const request = await addition([], 'first');
    const appends: Promise<string>[] = [];
    // They wait behind a message, and then share a commit.
    const before = async () => {
      for (const [i, ahead] of [0, 0, 1].entries()) {
        const own = { entry: entryOf(`entry ${i}`), membersVersion: request.membersVersion + ahead };
        appends.push(reasonOf(chat.rosters.append(i === 0 ? ann : ben, { ...request, ...own })));
        await setImmediate();
      }
    };
    atCommit({ table: tables.message, before });
    await sendEncrypted(chat, ann, id);
    const outcomes = await Promise.all(appends);
    expect(outcomes.toSorted()).toEqual(['ENCRYPTION_OUTDATED', 'ENCRYPTION_OUTDATED', 'none']);
    expect((await chat.rosters.get(ann, id, 1)).entries).toEqual([
      entryOf(`entry ${outcomes.indexOf('none')}`),
    ]);
  });

  it.each(['applied', 'lost'] as const)(
    'add a member and the entry together, if the commit is %s',
    async (fate) => {
      const { chat, ann, id, addition, atCommit, join } = await start();
      await join('dan');
      expect(await reasonOf(chat.rosters.append(ann, await addition(['dan'])))).toBe(
        'ENCRYPTION_KEYS_MISSING',
      );
      await joinEncrypted({ chat, join }, 'cleo');
      atCommit({ table: rosterEntry, fate });
      await reasonOf(chat.rosters.append(ann, await addition(['cleo'])));
      const { length, members } = await chat.rosters.get(ann, id, 0);
      expect([length, members.length]).toEqual([2, 3]);
    },
  );
});
