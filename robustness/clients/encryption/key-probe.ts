// Finds out what a device's keys can decrypt. It uses the cryptographic library directly, so that none of the client's
// own checks can hide a key, and it changes neither the device nor the account.
import {
  BackupDecryptionKey,
  DecryptionSettings,
  DeviceId,
  DeviceLists,
  MegolmDecryptionError,
  TrustRequirement,
  type OlmMachine,
} from '@matrix-org/matrix-sdk-crypto-wasm';
import type { DescMessage, DescMethodUnary, MessageShape } from '@bufbuild/protobuf';
import { EncryptionService, type InboxItem } from '../../../src/api/holdfast/v1/encryption_pb.js';
import { MessageService } from '../../../src/api/holdfast/v1/message_pb.js';
import { KeyFolder } from '../../../src/client-node/key-folder.js';
import { loadDatabases } from '../../../src/client-node/memory-databases.js';
import type { ChatClient } from '../../../src/client/chat-client.js';
import type { PlainFields } from '../../../src/wire/encode-plain.js';
import { newMachine, type DeviceRecord } from '../../../src/client/encryption/device.js';
import { roomOf, userName } from '../../../src/client/encryption/matrix-names.js';
import { dehydrationKeyOf } from '../../../src/client/encryption/own-identity.js';
import type { Secrets } from '../../../src/client/encryption/secrets.js';
import { unary } from '../../../src/client/rpc/service-client.js';
import { historyInbox } from '../../../src/model/content/encryption.js';

export type Ciphertext = Pick<InboxItem, 'conversationId' | 'senderId' | 'content'>;

const rpc = EncryptionService.method;

export async function ciphertextsOf(member: ChatClient, conversationId: string): Promise<Ciphertext[]> {
  const target = { case: 'conversationId', value: conversationId } as const;
  const all: Ciphertext[] = [];
  let pageToken = '';
  do {
    const page = await call(member, MessageService.method.listMessages, { target, pageToken });
    for (const { senderId, ciphertext: content } of page.messages)
      if (content !== '') all.push({ conversationId, senderId, content });
    pageToken = page.nextPageToken;
  } while (pageToken !== '');
  return all;
}

/** Returns the texts that the keys open. With `account`, it first adds every key that the server gives that session. */
export async function probeKeys(
  { folder, accountId }: { readonly folder: string; readonly accountId: string },
  account: ChatClient | undefined,
  ciphertexts: readonly Ciphertext[],
): Promise<string[]> {
  const store = new KeyFolder(folder, accountId);
  const { deviceId, secrets } = JSON.parse((await store.get('device')) ?? '{}') as DeviceRecord;
  if (!secrets) throw new Error(`${folder} has no keys`);
  const database = await store.loadDatabase();
  const olm = await newMachine(accountId, deviceId, database);
  try {
    if (account) {
      await addInboxes(olm, account, deviceId, secrets);
      for (const id of new Set(ciphertexts.map(({ conversationId }) => conversationId)))
        await addBackup(olm, account, id, secrets);
      for (const item of await itemsIn(account, historyInbox)) {
        const keys = (await open(olm, item))?.keys;
        if (keys) await olm.importExportedRoomKeys(JSON.stringify(keys), () => undefined);
      }
    }
    const texts: string[] = [];
    for (const one of ciphertexts) texts.push((await open(olm, one))?.text ?? '');
    return texts.filter((text) => text !== '');
  } finally {
    olm.close();
    await loadDatabases(database, undefined);
  }
}

async function addInboxes(
  olm: OlmMachine,
  account: ChatClient,
  deviceId: string,
  secrets: Secrets,
): Promise<void> {
  const eventsIn = async (inbox: string) =>
    JSON.stringify(
      (await itemsIn(account, inbox)).map(({ senderId, content }) => ({
        ...(JSON.parse(content) as object),
        sender: userName(senderId),
      })),
    );
  await olm.receiveSyncChanges(await eventsIn(deviceId), new DeviceLists(), new Map(), new Set());
  const { device, data = '' } = (await call(account, rpc.getEncryption, {})).dehydrated ?? {};
  if (!device) return;
  // The key of a replaced identity doesn't open it.
  const rehydrated = await olm
    .dehydratedDevices()
    .rehydrate(dehydrationKeyOf(secrets), new DeviceId(device.deviceId), data)
    .catch(() => undefined);
  await rehydrated?.receiveEvents(await eventsIn(device.deviceId));
}

async function addBackup(
  olm: OlmMachine,
  account: ChatClient,
  conversationId: string,
  { backupKeys }: Secrets,
): Promise<void> {
  let pageToken = '';
  do {
    const page = await call(account, rpc.listBackupKeys, { conversationId, pageToken });
    for (const { keyId, data, identityId } of page.keys) {
      const key = backupKeys[identityId];
      if (key === undefined) continue;
      const { ephemeral = '', mac = '', ciphertext = '' } = JSON.parse(data) as Record<string, string>;
      const plain = BackupDecryptionKey.fromBase64(key).decryptV1(ephemeral, mac, ciphertext);
      const keys = new Map([[roomOf(conversationId), new Map([[keyId, JSON.parse(plain) as object]])]]);
      await olm.importBackedUpRoomKeys(keys, () => undefined, identityId);
    }
    pageToken = page.nextPageToken;
  } while (pageToken !== '');
}

async function itemsIn(account: ChatClient, inbox: string): Promise<InboxItem[]> {
  const all: InboxItem[] = [];
  for (;;) {
    const { items, more } = await call(account, rpc.listInbox, { inbox, afterItemId: all.at(-1)?.id ?? '' });
    all.push(...items);
    if (!more) return all;
  }
}

type Content = { readonly text?: string; readonly keys?: readonly object[] };

async function open(
  olm: OlmMachine,
  { conversationId, senderId, content }: Ciphertext,
): Promise<Content | undefined> {
  const event = JSON.stringify({
    type: 'm.room.encrypted',
    event_id: '$event',
    origin_server_ts: 0,
    sender: userName(senderId),
    content: JSON.parse(content) as object,
  });
  try {
    const settings = new DecryptionSettings(TrustRequirement.Untrusted);
    const opened = await olm.decryptRoomEvent(event, roomOf(conversationId), settings);
    return (JSON.parse(opened.event) as { readonly content: Content }).content;
  } catch (error) {
    if (error instanceof MegolmDecryptionError) return undefined;
    throw error;
  }
}

/** Bypasses the decryption of responses. */
async function call<I extends DescMessage, O extends DescMessage>(
  client: ChatClient,
  method: DescMethodUnary<I, O>,
  fields: PlainFields<MessageShape<I>>,
): Promise<MessageShape<O>> {
  return client.extend(async (failover) => failover.repeat(unary(method, fields)));
}
