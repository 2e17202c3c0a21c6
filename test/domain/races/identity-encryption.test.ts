// Encryption keys. Two devices of one person use two nodes at once.
import { describe, expect, it } from 'vitest';
import { transact } from '../../../src/chat/store-access/transaction.js';
import type { Chat } from '../../../src/features/create-chat.js';
import { encryptionTables } from '../../../src/features/identity/encryption-keys/tables.js';
import { encryptionLimits, maxOpaqueBytes } from '../../../src/model/content/encryption.js';
import { day } from '../../../src/platform/time/durations.js';
import { reasonOf } from '../../testkit/domain/admin.js';
import { createEncrypted, keyProof, setUpEncryption } from '../../testkit/domain/encryption.js';
import { startRaces } from '../../testkit/domain/races.js';
import { startChat } from '../../testkit/domain/test-chat.js';
import { storeOver } from '../../testkit/store/store-over.js';

const { identity, dehydrated, device, deviceInbox, accountInbox, trust, backupKey, backupUsage } =
  encryptionTables;

const deviceOf = (deviceId: string) => ({ deviceId, keys: '{}', fallbackKey: '{}' });

async function start() {
  const world = await startRaces();
  const { chat, store, clock, ann } = world;
  await setUpEncryption(chat, ann);
  const own = async () => chat.encryptionKeys.own(ann);
  const keys = await own();
  return {
    ...world,
    own,
    identityId: keys.identityId,
    deviceId: keys.devices[0]?.device.deviceId ?? '',
    spareId: keys.dehydrated?.deviceId ?? '',
    send: async (node: Chat, inbox: string, ...contents: string[]) =>
      node.inboxes.send(
        ann,
        '',
        contents.map((content) => ({ accountId: ann.accountId, inbox, content })),
      ),
    itemsIn: async (inbox: string, after = '') => (await chat.inboxes.list(ann, inbox, after)).items,
    replaceSpare: async (node: Chat, previousDeviceId: string, next: string) =>
      node.encryptionKeys.putDehydrated(ann, {
        keyProof,
        dehydrated: { device: deviceOf(next), data: '{}' },
        previousDeviceId,
        lastItemId: '',
      }),
    /** A node whose nth read of `table` waits for the nth rival. */
    slowReader: async (table: { has(key: Uint8Array): boolean }, ...rivals: (() => unknown)[]) => {
      const slowStore = storeOver(store, {
        async read(requests, options) {
          if (requests.some((one) => 'key' in one && table.has(one.key))) await rivals.shift()?.();
          return store.read(requests, options);
        },
      });
      return (await startChat({ store: slowStore, clock, isMyTurn: () => false })).chat;
    },
  };
}

it("a list of trusted keys doesn't replace one that its device hasn't seen", async () => {
  const { chat, slow, ann, identityId, race } = await start();
  const put = async (node: Chat, signature: string) =>
    node.deviceMemory.putTrust(ann, {
      keyProof,
      parts: [{ index: 0, statement: '{}', signature }],
      previousSignatures: [],
    });
  await race(
    trust,
    async () => put(slow, 'late'),
    async () => put(chat, 'first'),
  );
  expect((await chat.deviceMemory.trust(ann, identityId)).parts).toMatchObject([{ signature: 'first' }]);
});

describe('a dehydrated device', () => {
  it("isn't replaced by a device that hasn't seen it", async () => {
    const { chat, spareId, own, replaceSpare, slowReader } = await start();
    const slow = await slowReader(
      dehydrated,
      () => undefined,
      async () => replaceSpare(chat, spareId, 'first'),
    );
    await reasonOf(replaceSpare(slow, spareId, 'late'));
    expect((await own()).dehydrated).toMatchObject({ deviceId: 'first' });
  });

  it('that is new is kept with its identity after a reset', async () => {
    const { chat, slow, ann, spareId, race, own, replaceSpare } = await start();
    await race(
      identity,
      async () => setUpEncryption(slow, ann),
      async () => replaceSpare(chat, spareId, 'next'),
    );
    expect((await own()).replaced).toMatchObject([{ deviceId: 'next' }]);
  });

  it("keeps its keys when an expired identity's device with the same ID is deleted twice", async () => {
    const { chat, slow, clock, ann, spareId, race, own, send, itemsIn, replaceSpare } = await start();
    await setUpEncryption(chat, ann);
    const current = (await own()).dehydrated?.deviceId ?? '';
    clock.now += encryptionLimits.replacedDays * day;
    const request = { device: deviceOf('phone'), keyProof, requestsApproval: false };
    await race(
      device,
      async () => slow.encryptionKeys.putDevice(ann, request),
      async () => {
        await replaceSpare(chat, current, spareId);
        await send(chat, spareId, 'a key');
      },
    );
    expect(await itemsIn(spareId)).toMatchObject([{ content: 'a key' }]);
  });

  it("takes no more than a sender's share", async () => {
    const { chat, spareId, send, slowReader } = await start();
    const large = 'k'.repeat(maxOpaqueBytes.document);
    // 242 of these fit into a share.
    for (let i = 0; i < 16; i += 1) await send(chat, spareId, ...Array<string>(15).fill(large));
    const slow = await slowReader(accountInbox, async () => send(chat, spareId, large));
    await send(slow, spareId, large);
    expect(await reasonOf(send(chat, spareId, large))).toBe('ENCRYPTION_INBOX_FULL');
  });
});

describe('a device that continues after the last item that it has fetched', () => {
  it('gets a key that was sent at the same time', async () => {
    const { chat, slow, deviceId, race, send, itemsIn } = await start();
    let last: string | undefined;
    await race(
      deviceInbox,
      async () => send(slow, deviceId, 'late'),
      async () => {
        await send(chat, deviceId, 'one', 'two');
        last = (await itemsIn(deviceId)).at(-1)?.id;
      },
    );
    expect(await itemsIn(deviceId, last)).toMatchObject([{ content: 'late' }]);
  });

  it('gets a key that was sent after it has deleted an item', async () => {
    const { chat, slow, ann, deviceId, race, send, itemsIn } = await start();
    await send(chat, deviceId, 'one');
    const itemIds = (await itemsIn(deviceId)).map(({ id }) => id);
    await race(
      deviceInbox,
      async () => slow.inboxes.delete(ann, { inbox: deviceId, itemIds, keyProof }),
      async () => send(chat, deviceId, 'two', 'three'),
    );
    const last = (await itemsIn(deviceId)).at(-1)?.id;
    await send(chat, deviceId, 'four');
    expect(await itemsIn(deviceId, last)).toMatchObject([{ content: 'four' }]);
  });
});

describe('the key backup', () => {
  async function startBackup() {
    const world = await start();
    const { chat, ann, identityId } = world;
    const conversationId = await createEncrypted(chat, ann, []);
    return {
      ...world,
      conversationId,
      put: async (node: Chat, keyId: string, firstIndex = 0) =>
        node.keyBackup.put(ann, keyProof, [{ conversationId, keyId, firstIndex, data: '{}', identityId }]),
      list: async () => (await chat.keyBackup.list(ann, { conversationId, keyIds: [], pageToken: '' })).items,
    };
  }

  it('keeps the copy of a key that opens the most messages', async () => {
    const { chat, slow, race, put, list } = await startBackup();
    await put(chat, 'key', 9);
    await race(
      backupKey,
      async () => put(slow, 'key', 5),
      async () => put(chat, 'key', 0),
    );
    expect(await list()).toMatchObject([{ firstIndex: 0 }]);
  });

  it('gives its last room to one key', async () => {
    const { chat, slow, store, ann, conversationId, identityId, race, put, list } = await startBackup();
    const usage = backupUsage.at(ann.accountId, conversationId, identityId);
    await transact(store, (tx) => tx.put(usage, { bytes: encryptionLimits.backupBytes - 300 }));
    await race(
      backupKey,
      async () => put(slow, 'late'),
      async () => put(chat, 'first'),
    );
    expect(await list()).toMatchObject([{ keyId: 'first' }]);
  });
});
