// Where a device finds a message's key. A sender delivers it to every device, and to each member's dehydrated device,
// before the message is stored. The dehydrated device is only replaced once all its keys are in the backup. So at every
// moment one of these two has the key, even if a device's own copy is lost (G18).
import {
  BackupDecryptionKey,
  DecryptionSettings,
  DeviceId,
  TrustRequirement,
  UTDToDeviceEvent,
  type DecryptedRoomEvent,
  type ProcessedToDeviceEvent,
} from '@matrix-org/matrix-sdk-crypto-wasm';
import { base64nopad } from '@scure/base';
import { EncryptionService } from '../../api/holdfast/v1/encryption_pb.js';
import type * as api from '../../api/holdfast/v1/encryption_pb.js';
import { historyInbox, isEncrypted } from '../../model/content/encryption.js';
import { Listeners } from '../async/listeners.js';
import { ClientError, hasReason } from '../client-error.js';
import { newMachine, type Device } from './device.js';
import type { KnownPeople } from './known-people.js';
import { idIn, parseForeign, parseObject, roomName, roomOf, userName } from './matrix-names.js';
import { dehydrationKeyOf, newDehydratedDevice, type OwnIdentity, type OwnState } from './own-identity.js';
import { dehydrationKeysIn, type Secrets } from './secrets.js';

type BackupBody = {
  readonly rooms: Record<
    string,
    { sessions: Record<string, { first_message_index: number; session_data: object }> }
  >;
};

type SharedKey = {
  readonly room_id?: unknown;
  readonly session_id?: unknown;
  readonly session_key?: unknown;
};

export type InboxEvent = { readonly type: string; readonly content: unknown; readonly sender: string };

/** Returns the IDs of the keys that are still missing. */
export type Missing = () => Promise<readonly string[]>;

const rpc = EncryptionService.method;

/** All methods run inside `Device.run`, on a device that has secrets. */
export class KeySources {
  private readonly listeners = new Listeners<ProcessedToDeviceEvent>();

  constructor(
    private readonly device: Device,
    private readonly people: KnownPeople,
    private readonly identity: OwnIdentity,
  ) {}

  /** Tries one source after the other, until no key is missing. Returns the device's state. */
  async find(conversationId: string, missing: Missing, { withHistory = true } = {}): Promise<OwnState> {
    const own = await this.registered();
    const fromBackup = async (keyIds: readonly string[]): Promise<void> =>
      this.readBackup(conversationId, keyIds);
    const sources = [
      async () => this.readInbox(),
      fromBackup,
      async () => this.readDehydrated(await this.identity.refresh()),
      async () => this.readReplaced(own),
      // Another device may have moved keys from there into the backup in the meantime, and likewise below.
      fromBackup,
      ...(withHistory && own.state === 'ready' ? [async () => this.readHistory(own), fromBackup] : []),
    ];
    for (const source of sources) {
      const keyIds = await missing();
      if (keyIds.length === 0) break;
      await source(keyIds);
    }
    return own;
  }

  /** Gets every key of a conversation that the user has anywhere. */
  async findAll(conversationId: string): Promise<void> {
    await this.readInbox();
    const own = await this.registered();
    await this.readDehydrated(own);
    await this.readReplaced(own);
    await this.readHistory(own);
    await this.readBackup(conversationId, []);
  }

  /** Backs up new keys, and replaces the dehydrated device if it is due. */
  async tidy(own: OwnState): Promise<void> {
    const { device } = this;
    if (own.state !== 'ready') return;
    await this.backUp();
    if (!own.server.dehydratedIsDue) return;
    const lastItemId = await this.emptyDehydrated(own);
    const secrets = await this.secrets();
    const request = {
      keyProof: secrets.keyProof,
      previousDeviceId: own.server.dehydrated?.device?.deviceId,
      dehydrated: await newDehydratedDevice(await device.writer(), secrets),
      lastItemId,
    };
    await device.call(rpc.putDehydratedDevice, request).catch((error: unknown) => {
      if (!hasReason(error, 'ENCRYPTION_OUTDATED')) throw error;
    });
  }

  /** After a reset or a restore, this device may have the only copy of some keys. Failures wait for the next call. */
  async completeBackup(): Promise<void> {
    const { device } = this;
    if (!(await device.record())?.owesBackup) return;
    try {
      const server = await device.call(rpc.getEncryption, {});
      await this.readInbox();
      await this.readReplaced({ server });
      if (server.identityId !== (await this.secrets()).identityId) return;
      // Like their dehydrated devices, the history for replaced identities is only kept for a time.
      if (server.replaced.length > 0) await this.readHistory({ server });
      await this.backUp();
      await device.update({ owesBackup: undefined });
    } catch (error) {
      if (!hasReason(error, 'ENCRYPTION_DEVICE_UNAPPROVED')) this.device.report(error);
    }
  }

  /** Moves the dehydrated device's keys into the backup. Returns what `readDehydrated` does. */
  async emptyDehydrated(own: OwnState): Promise<string | undefined> {
    // If this fails, the reset must still save the keys. It makes senders replace them anyway.
    await this.identity.register(own).catch((error: unknown) => this.device.report(error));
    const lastItemId = await this.readDehydrated(own);
    // A retired identity's backup key may be stolen. The keys go into the next identity's backup instead.
    if (own.state === 'ready') await this.backUp();
    return lastItemId;
  }

  /** Calls the listener with each event from this device's inbox. Returns a function that removes it. */
  onEvent(listener: (event: ProcessedToDeviceEvent) => void): () => void {
    return this.listeners.add(listener);
  }

  async readInbox(adjust = (event: InboxEvent): InboxEvent => event): Promise<void> {
    const { device } = this;
    await device.reader();
    const { deviceId: inbox } = await device.existingRecord();
    for await (const items of this.pages(inbox)) {
      await this.meetSenders(items);
      const events = await this.people.exchange.receive(items.flatMap(eventOf).map(adjust));
      for (const event of events) this.listeners.call(event);
      await device.save();
      await device.call(rpc.deleteInboxItems, { inbox, itemIds: items.map(({ id }) => id) });
      if (events.some((event) => event instanceof UTDToDeviceEvent))
        await this.people.exchange.repairSessions(items).catch((error: unknown) => {
          // The next key that this device sends uses the new session too.
          if (!(error instanceof ClientError)) throw error;
        });
    }
  }

  /** Throws MegolmDecryptionError. The caller decides how far to trust the sender. */
  async decrypt(conversationId: string, senderId: string, ciphertext: string): Promise<DecryptedRoomEvent> {
    const event = {
      type: 'm.room.encrypted',
      event_id: '$event',
      origin_server_ts: 0,
      sender: userName(senderId),
      content: parseForeign(ciphertext),
    };
    const settings = new DecryptionSettings(TrustRequirement.Untrusted);
    return (await this.device.reader()).decryptRoomEvent(
      JSON.stringify(event),
      roomOf(conversationId),
      settings,
    );
  }

  /** The device's state, once it may read the backup and the dehydrated device. */
  private async registered(): Promise<OwnState> {
    const own = await this.identity.refresh();
    await this.identity.register(own);
    return own;
  }

  private async backUp(): Promise<void> {
    const { device } = this;
    const { identityId, backupKeys, keyProof } = await this.secrets();
    const olm = await device.writer();
    // The public key comes from the secrets, never from a server.
    const { publicKeyBase64 } = BackupDecryptionKey.fromBase64(
      backupKeys[identityId] ?? '',
    ).megolmV1PublicKey;
    await olm.enableBackupV1(publicKeyBase64, identityId);
    let previous = '';
    for (let request = await olm.backupRoomKeys(); request; request = await olm.backupRoomKeys()) {
      const keys = Object.entries((JSON.parse(request.body) as BackupBody).rooms).flatMap(
        ([room, { sessions }]) =>
          Object.entries(sessions).map(([keyId, one]) => ({
            conversationId: idIn(room),
            keyId,
            firstIndex: one.first_message_index,
            data: JSON.stringify(one.session_data),
          })),
      );
      // A sender can name any room, and the servers would refuse the whole batch.
      const usable = keys.filter(({ conversationId }) => isConversationId(conversationId));
      const batch = keys.map(({ keyId, firstIndex }) => `${keyId} ${firstIndex}`).join();
      if (batch === previous) throw new Error("the library hasn't marked its keys as backed up");
      previous = batch;
      await device.call(rpc.putBackupKeys, { keyProof, keys: usable }).catch(async (error: unknown) => {
        // The library would repeat this request later, and then take better versions of its keys for backed up.
        await device.save();
        device.closeMachine();
        throw error;
      });
      await olm.markRequestAsSent(request.id, request.type, '{"etag":"","count":0}');
    }
  }

  /** Without IDs, it reads all keys of the conversation. */
  private async readBackup(conversationId: string, keyIds: readonly string[]): Promise<void> {
    const { device } = this;
    const { backupKeys, identityId } = await this.secrets();
    let pageToken = '';
    do {
      // One page of messages can need more keys than one request can name.
      const named = keyIds.length > 100 ? [] : keyIds;
      const reply = await device.call(rpc.listBackupKeys, { conversationId, keyIds: named, pageToken });
      // Of several copies of a key, the one that decrypts the most comes last.
      const sessions = reply.keys
        .toSorted((a, b) => b.firstIndex - a.firstIndex)
        .flatMap((key) => openBackupKey(key, backupKeys[key.identityId]));
      if (sessions.length > 0) {
        const keys = new Map([[roomOf(conversationId), new Map(sessions)]]);
        await (await device.writer()).importBackedUpRoomKeys(keys, () => undefined, identityId);
      }
      pageToken = reply.nextPageToken;
    } while (pageToken !== '');
  }

  /** Returns the ID of the last item, or ''. Undefined if this device lacks the identity's secrets. */
  private async readDehydrated({
    server: { identityId, dehydrated },
  }: OwnState): Promise<string | undefined> {
    const { device } = this;
    if ((await device.record())?.secrets?.identityId !== identityId || !dehydrated?.device) return undefined;
    const inbox = dehydrated.device.deviceId;
    const [readInbox, afterItemId = ''] = (await device.existingRecord()).dehydratedItemId?.split(' ') ?? [];
    if (readInbox === inbox && (await device.call(rpc.listInbox, { inbox, afterItemId })).items.length === 0)
      return afterItemId;
    const lastItemId = await this.rehydrate(inbox, dehydrated.data, (await this.secrets()).dehydrationKey);
    await device.update({ dehydratedItemId: `${inbox} ${lastItemId}` });
    return lastItemId;
  }

  /** Reads the dehydrated devices that were kept after a reset without the keys. Their inboxes no longer change. */
  private async readReplaced({ server }: Pick<OwnState, 'server'>): Promise<void> {
    const { device } = this;
    for (const { identityId, deviceId, data } of server.replaced) {
      const key = dehydrationKeysIn(await this.secrets())[identityId];
      const { replacedIds = [] } = await device.existingRecord();
      if (key === undefined || replacedIds.includes(identityId)) continue;
      try {
        await this.rehydrate(deviceId, data, key);
        await device.update({ replacedIds: [...replacedIds, identityId] });
      } catch (error) {
        // A damaged one must not block the other sources.
        if (error instanceof ClientError || device.requestOptions.signal?.aborted) throw error;
        device.host.onError(error);
      }
    }
  }

  /** Imports the keys in a dehydrated device's inbox. Returns the ID of the last item, or ''. */
  private async rehydrate(inbox: string, data: string, dehydrationKey: string): Promise<string> {
    const { device } = this;
    const key = dehydrationKeyOf({ dehydrationKey });
    // On this device's own machine, the library would overwrite better keys. An import keeps the better one.
    const scratch = await newMachine(device.accountId, 'rehydration');
    let lastItemId = '';
    try {
      const rehydrated = await scratch.dehydratedDevices().rehydrate(key, new DeviceId(inbox), data);
      // Its state isn't saved, so it reads all items again.
      for await (const items of this.pages(inbox)) {
        await rehydrated.receiveEvents(JSON.stringify(items.flatMap(eventOf)));
        lastItemId = items.at(-1)?.id ?? '';
      }
      await (
        await device.writer()
      ).importExportedRoomKeys(await scratch.exportRoomKeys(() => true), () => undefined);
    } finally {
      scratch.close();
    }
    await device.save();
    return lastItemId;
  }

  /** Imports the keys of earlier messages that members have shared, and passes them on to the backup. */
  private async readHistory({ server: { replaced } }: Pick<OwnState, 'server'>): Promise<void> {
    const { device } = this;
    const keys = dehydrationKeysIn(await this.secrets());
    // Servers keep the items for replaced identities, which only their keys can open.
    const skipped = replaced.some(({ identityId }) => identityId in keys) ? undefined : replaced.at(-1);
    for await (const items of this.pages(historyInbox, skipped?.historyItemId)) {
      for (const item of items) if (isConversationId(item.conversationId)) await this.importHistory(item);
      try {
        await this.backUp();
        const { keyProof } = await this.secrets();
        await device.call(rpc.deleteInboxItems, {
          inbox: historyInbox,
          itemIds: items.map(({ id }) => id),
          keyProof,
        });
      } catch (error) {
        // Reading must work in a full store too. The items stay until a later attempt succeeds.
        this.device.report(error);
      }
    }
  }

  private async importHistory({ conversationId, senderId, content }: api.InboxItem): Promise<void> {
    const opened = async (): Promise<DecryptedRoomEvent | undefined> =>
      this.decrypt(conversationId, senderId, content).catch(() => undefined);
    const missing = async (): Promise<readonly string[]> => ((await opened()) ? [] : keyIdsIn([content]));
    if ((await missing()).length > 0) await this.find(conversationId, missing, { withHistory: false });
    const { type, content: shared } = parseObject((await opened())?.event ?? '') ?? {};
    const { keys } = (shared ?? {}) as { readonly keys?: unknown };
    if (type !== historyType || !Array.isArray(keys)) return;
    const own = keys.filter(
      (key: SharedKey | null) => key?.room_id === roomName(conversationId) && hasOwnId(key),
    );
    const olm = await this.device.writer();
    // One member's malformed keys must not block everybody else's.
    try {
      await olm.importExportedRoomKeys(JSON.stringify(own), () => undefined);
    } catch (error) {
      this.device.host.onError(error);
    }
  }

  /** The library can tell who sent a key only if it knows the sender's identity when the key arrives. */
  private async meetSenders(items: readonly api.InboxItem[]): Promise<void> {
    const senderIds = [...new Set(items.map(({ senderId }) => senderId))];
    await this.people.fetch(senderIds);
    await this.people.exchange.teach(senderIds);
  }

  private async *pages(inbox: string, after = ''): AsyncGenerator<readonly api.InboxItem[]> {
    for (let afterItemId = after, more = true; more;) {
      const reply = await this.device.call(rpc.listInbox, { inbox, afterItemId });
      const last = reply.items.at(-1);
      if (!last) return;
      yield reply.items;
      [afterItemId, more] = [last.id, reply.more];
    }
  }

  private async secrets(): Promise<Secrets> {
    const { secrets } = await this.device.existingRecord();
    if (!secrets) throw new Error('this device has no encryption keys');
    return secrets;
  }
}

export const historyType = 'holdfast.history';

/** The IDs of the keys that these ciphertexts need. */
export function keyIdsIn(ciphertexts: readonly string[]): readonly string[] {
  const ids = ciphertexts.map((one) => parseForeign(one)?.session_id);
  return [...new Set(ids.filter((id): id is string => typeof id === 'string' && /^[\w+/]{1,64}$/.test(id)))];
}

/** A key ends with its ID. The library would store it under any ID that is claimed, and then never finish its backup. */
function hasOwnId({ session_id: id, session_key: key }: SharedKey): boolean {
  const isWellFormed = typeof key === 'string' && /^[A-Za-z0-9+/]{220}$/.test(key);
  return isWellFormed && base64nopad.encode(base64nopad.decode(key).slice(-32)) === id;
}

function isConversationId(id: string): boolean {
  return isEncrypted(id) && /^[\w-]{23}$/.test(id);
}

/** The library would also act on other events, such as requests for secrets. */
function eventOf({ senderId, content: json }: api.InboxItem): readonly InboxEvent[] {
  const { type, content } = parseForeign(json) ?? {};
  const isWanted = typeof type === 'string' && /^m\.(room\.encrypted$|key\.verification\.)/.test(type);
  return isWanted ? [{ type, content, sender: userName(senderId) }] : [];
}

/** Nothing if this device lacks the backup key, or the data is damaged. */
function openBackupKey({ keyId, data }: api.BackupKey, backupKey: string | undefined): [string, object][] {
  try {
    const { ephemeral = '', mac = '', ciphertext = '' } = JSON.parse(data) as Record<string, string>;
    const plain = BackupDecryptionKey.fromBase64(backupKey ?? '').decryptV1(ephemeral, mac, ciphertext);
    return [[keyId, JSON.parse(plain) as object]];
  } catch {
    return [];
  }
}
