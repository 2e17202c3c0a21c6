// The library learns people's keys only from here. It never sees an identity that differs from the pinned one, so it
// neither shares a key with that identity's devices nor credits messages to it.
import {
  DeviceLists,
  OtherUserIdentity,
  RequestType,
  type KeysUploadRequest,
  type OlmMachine,
  type ProcessedToDeviceEvent,
} from '@matrix-org/matrix-sdk-crypto-wasm';
import { EncryptionService } from '../../api/holdfast/v1/encryption_pb.js';
import type * as api from '../../api/holdfast/v1/encryption_pb.js';
import type { Device } from './device.js';
import { outdated } from './errors.js';
import type { KnownPeopleRecord } from './known-person.js';
import { idIn, parseForeign, userName, userOf } from './matrix-names.js';
import { releaseCiphertext } from './rollback.js';
import type { SignedKey } from './signatures.js';

const rpc = EncryptionService.method;
/** Only fallback keys are published: a restore would hand out one-time keys twice. This count stops the library making more. */
const keyCounts = { signed_curve25519: 50 };

/** Carries keys and inbox items to and from the library. All methods run inside `Device.run`. */
export class KeyExchange {
  constructor(
    private readonly device: Device,
    private readonly people: { all(): Promise<KnownPeopleRecord> },
  ) {}

  /** Gives the library the pinned keys of these people, if they are new to it. */
  async teach(accountIds: readonly string[]): Promise<void> {
    const { device } = this;
    await device.reader();
    const [people, { versions }] = [await this.people.all(), await device.existingRecord()];
    const fresh = accountIds.filter((id) => people[id]?.pinned && people[id].pinned.version !== versions[id]);
    if (fresh.length === 0) return;
    const olm = await device.writer();
    await olm.updateTrackedUsers(fresh.map(userOf));
    await this.receive([], fresh);
    for (const id of fresh) {
      const identity = await olm.getIdentity(userOf(id));
      if (!(identity instanceof OtherUserIdentity)) continue;
      // Only an identity that the user has accepted gets this far, so the library need not object to it.
      if (identity.hasVerificationViolation()) await identity.withdrawVerification();
      if (identity.identityNeedsUserApproval()) await identity.pinCurrentMasterKey();
    }
    await device.save();
    const learned = Object.fromEntries(fresh.map((id) => [id, people[id]?.pinned?.version ?? '']));
    await device.update({ versions: { ...versions, ...learned } });
  }

  /** Passes events from the inbox to the library, and answers its requests about keys. */
  async receive(
    events: readonly object[],
    changedIds: readonly string[] = [],
  ): Promise<ProcessedToDeviceEvent[]> {
    const olm = await this.device.writer();
    const changed = new DeviceLists(changedIds.map(userOf));
    const counts = new Map(Object.entries(keyCounts));
    const processed = await olm.receiveSyncChanges(JSON.stringify(events), changed, counts, new Set());
    for (const request of await olm.outgoingRequests()) {
      if (request.type === RequestType.KeysUpload) await this.keepOwnKeys(olm, request as KeysUploadRequest);
      else if (request.type === RequestType.KeysQuery && request.id !== undefined)
        await olm.markRequestAsSent(request.id, request.type, await this.answerQuery(request.body));
    }
    return processed;
  }

  /** Starts encrypted sessions with the devices of these people that this device has none with. Returns their IDs. */
  async connect(accountIds: readonly string[]): Promise<readonly string[]> {
    const olm = await this.device.writer();
    const claim = await olm.getMissingSessions(accountIds.map(userOf));
    if (!claim) return [];
    const people = await this.people.all();
    const wanted = (JSON.parse(claim.body) as { one_time_keys: Record<string, object> }).one_time_keys;
    const keys = Object.entries(wanted).map(([user, devices]) => {
      const own = people[idIn(user)]?.pinned?.devices.filter(({ deviceId }) => deviceId in devices) ?? [];
      return [
        user,
        Object.fromEntries(own.map((one) => [one.deviceId, fallbackKeyIn(one.fallbackKey)])),
      ] as const;
    });
    const response = { one_time_keys: Object.fromEntries(keys), failures: {} };
    await olm.markRequestAsSent(claim.id, claim.type, JSON.stringify(response));
    return keys.flatMap(([, devices]) => Object.keys(devices));
  }

  /** At most once an hour, the library replaces a session that it can't decrypt. An empty event makes the sender use the new one. */
  async repairSessions(received: readonly api.InboxItem[]): Promise<void> {
    const conversations = new Map(received.map((item) => [item.senderId, item.conversationId]));
    const connected = await this.connect([...conversations.keys()]);
    const olm = await this.device.writer();
    for (const [accountId, conversationId] of conversations) {
      for (const other of (await olm.getUserDevices(userOf(accountId))).devices()) {
        const inbox = other.deviceId.toString();
        if (other.isDehydrated || !connected.includes(inbox)) continue;
        const json = await other.encryptToDeviceEvent('m.dummy', {}).catch(() => undefined);
        if (json !== undefined) await this.send(conversationId, [encryptedItem(accountId, inbox, json)]);
      }
    }
  }

  /** Sends what the library has encrypted. Throws ENCRYPTION_OUTDATED if a recipient is gone. */
  async send(conversationId: string, items: readonly Omit<api.OutgoingItem, '$typeName'>[]): Promise<void> {
    if (items.length > 0) await releaseCiphertext(this.device);
    await this.sendReleased(conversationId, items);
  }

  /** Like `send`, for a caller that has called `releaseCiphertext`. */
  async sendReleased(
    conversationId: string,
    items: readonly Omit<api.OutgoingItem, '$typeName'>[],
  ): Promise<void> {
    for (const batch of batchesOf(items)) {
      const reply = await this.device.call(rpc.sendToInboxes, { conversationId, items: batch });
      if (reply.outdated) throw outdated();
    }
  }

  private async keepOwnKeys(olm: OlmMachine, { id, type, body }: KeysUploadRequest): Promise<void> {
    const { device_keys: keys, fallback_keys: fallback = {} } = JSON.parse(body) as Record<
      string,
      object | undefined
    >;
    await this.device.save();
    await this.device.update({
      ...(keys && { keys: JSON.stringify(keys) }),
      ...(Object.keys(fallback).length > 0 && { fallbackKey: JSON.stringify(fallback) }),
    });
    await olm.markRequestAsSent(id, type, JSON.stringify({ one_time_key_counts: keyCounts }));
  }

  private async answerQuery(body: string): Promise<string> {
    const people = await this.people.all();
    const own = userName(this.device.accountId);
    const reply: Record<string, Record<string, unknown>> = {};
    const add = (part: string, user: string, value: unknown): void => {
      if (value) reply[part] = { ...reply[part], [user]: value };
    };
    for (const user of Object.keys((JSON.parse(body) as { device_keys: object }).device_keys)) {
      const { identity = '', signature = '', devices = [] } = people[idIn(user)]?.pinned ?? {};
      const keys = parseForeign(identity) as Record<string, SignedKey | undefined> | undefined;
      const verification = (parseForeign(signature) as SignedKey | undefined)?.signatures?.[own];
      const master = keys?.master_key;
      add(
        'device_keys',
        user,
        Object.fromEntries(devices.map((one) => [one.deviceId, parseForeign(one.keys) ?? {}])),
      );
      add(
        'master_keys',
        user,
        master && verification
          ? { ...master, signatures: { ...master.signatures, [own]: verification } }
          : master,
      );
      add('self_signing_keys', user, keys?.self_signing_key);
      if (user === own) add('user_signing_keys', user, keys?.user_signing_key);
    }
    return JSON.stringify({ ...reply, failures: {} });
  }
}

/** `json`: an event that the library has encrypted for one device. */
export function encryptedItem(
  accountId: string,
  inbox: string,
  json: string,
): Omit<api.OutgoingItem, '$typeName'> {
  return { accountId, inbox, content: `{"type":"m.room.encrypted","content":${json}}` };
}

/** The items for the inboxes of a request of the library. */
export function itemsOf(request: {
  readonly event_type: string;
  readonly body: string;
}): Omit<api.OutgoingItem, '$typeName'>[] {
  const { messages } = JSON.parse(request.body) as { messages: Record<string, Record<string, object>> };
  return Object.entries(messages).flatMap(([user, devices]) =>
    Object.entries(devices).map(([inbox, content]) => ({
      accountId: idIn(user),
      inbox,
      content: JSON.stringify({ type: request.event_type, content }),
    })),
  );
}

/** A malformed name would make the library refuse everybody's keys. */
function fallbackKeyIn(json: string): object {
  const keys = Object.entries(parseForeign(json) ?? {});
  return Object.fromEntries(keys.filter(([name]) => /^signed_curve25519:[\w+/]+$/.test(name)));
}

/** Each fits into one request. */
function batchesOf<T extends { readonly content: string }>(items: readonly T[]): T[][] {
  const batches: T[][] = [];
  let room = 0;
  for (const item of items) {
    const size = Math.max(item.content.length, 2_500);
    if (size > room) {
      batches.push([]);
      room = 200_000;
    }
    batches.at(-1)?.push(item);
    room -= size;
  }
  return batches;
}
