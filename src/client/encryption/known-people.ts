// The library learns people's keys only from here. It never sees an identity that differs from the pinned one, so it
// neither shares a key with that identity's devices nor credits messages to it.
import { DeviceLists, OtherUserIdentity, RequestType } from '@matrix-org/matrix-sdk-crypto-wasm';
import type {
  KeysUploadRequest,
  OlmMachine,
  ProcessedToDeviceEvent,
} from '@matrix-org/matrix-sdk-crypto-wasm';
import { EncryptionService } from '../../api/holdfast/v1/encryption_pb.js';
import type * as api from '../../api/holdfast/v1/encryption_pb.js';
import type { Device } from './device.js';
import { encryptionError, identityChanged, outdated } from './errors.js';
import { judged, pinning, shownKeys, withSeen } from './known-person.js';
import type { KnownPeopleRecord, KnownPerson, PublicKeys } from './known-person.js';
import { idIn, parseForeign, userName, userOf } from './matrix-names.js';
import { releaseCiphertext } from './rollback.js';
import { SharedTrust } from './shared-trust.js';
import type { SignedKey } from './signatures.js';
import { accepting, believedKeys, believing, merged } from './trust.js';
import type { Trust } from './trust.js';

const rpc = EncryptionService.method;
/** Only fallback keys are published: a restore would hand out one-time keys twice. This count stops the library making more. */
const keyCounts = { signed_curve25519: 50 };

export class KnownPeople {
  private readonly trust: SharedTrust;

  constructor(private readonly device: Device) {
    this.trust = new SharedTrust(device);
  }

  async all(): Promise<KnownPeopleRecord> {
    return (await this.device.get<KnownPeopleRecord>('people')) ?? {};
  }

  async fetch(accountIds: readonly string[]): Promise<KnownPeopleRecord> {
    const { people } = await this.device.call(rpc.getKeys, { accountIds });
    return this.learn(people.filter(({ accountId }) => accountIds.includes(accountId)));
  }

  /** Returns their account IDs, without the user's own. */
  async fetchNamed(usernames: readonly string[]): Promise<readonly string[]> {
    if (usernames.length === 0) return [];
    const wanted = new Set(usernames.map((name) => name.toLowerCase()));
    const { people } = await this.device.call(rpc.getKeys, { usernames });
    const known = await this.learn(people);
    const names = people.map(({ accountId }) => known[accountId]?.username ?? '');
    if (!names.every((name) => wanted.delete(name))) throw encryptionError('ENCRYPTION_MISMATCH');
    return people.map(({ accountId }) => accountId);
  }

  /** Pins each identity that none of the user's devices has seen before. */
  async learn(shown: readonly api.PersonKeys[]): Promise<KnownPeopleRecord> {
    const people = { ...(await this.all()) };
    for (const one of shown) {
      if (!/^[\w-]{22}$/.test(one.accountId)) throw encryptionError('ENCRYPTION_MISMATCH');
      const known = people[one.accountId] ?? { username: one.username.toLowerCase(), retired: [] };
      if (shownKeys(known)?.version !== one.version)
        people[one.accountId] = { ...known, changed: publicKeysOf(one) };
    }
    const isSettled = shown.every(({ accountId }) => !people[accountId]?.changed);
    return isSettled && !(await this.trust.isDue()) ? people : this.reconcile(undefined, people);
  }

  /** If a roster states a key that the account has never seen, the user has to decide, in all conversations. */
  async noteStated(stated: ReadonlyMap<string, string>): Promise<KnownPeopleRecord> {
    const trust = await this.trust.stored();
    const rivals = [...stated].flatMap<Trust>(([id, key]) => {
      const person = trust[id];
      const isRival = person && believedKeys(person).length > 0 && !(key in person.keys);
      return isRival ? { [id]: believing(person.username, key) } : [];
    });
    return rivals.length > 0 ? this.reconcile(() => merged(...rivals)) : this.all();
  }

  /** Trusts the identity that the user was shown, and retires all others. */
  async accept(accountId: string, key: string, { verified = false } = {}): Promise<void> {
    const { username } = (await this.showing(accountId, key)).person;
    await this.reconcile((trust) => ({
      [accountId]: { ...accepting(trust[accountId] ?? believing(username, key), key), verified },
    }));
  }

  /** Pins the user's own identity. `retiring`: master keys that must not be trusted again. */
  async acceptOwn(key: string, retiring: readonly string[]): Promise<void> {
    const { accountId } = this.device;
    const { person, shown } = await this.showing(accountId, key);
    const own = pinning({ ...person, retired: [...new Set([...person.retired, ...retiring])] }, shown);
    await this.device.set('people', { ...(await this.all()), [accountId]: own });
  }

  /** Exchanges trust with the user's other devices, and judges everyone by the result. `change`: returns what to add. */
  async reconcile(change?: (trust: Trust) => Trust, given?: KnownPeopleRecord): Promise<KnownPeopleRecord> {
    const { device } = this;
    const { [device.accountId]: own, ...others } = given ?? (await this.all());
    const { secrets } = (await device.record()) ?? {};
    const trust = await this.trust.update((shared) => {
      const seen = withSeen(shared, others, secrets, own?.username);
      return merged(seen, change?.(seen) ?? {});
    });
    const shown = shownKeys(own);
    const isOwn = own && shown?.key && (own.pinned ?? shown).key === shown.key;
    const people = { [device.accountId]: isOwn ? pinning(own, shown) : own };
    for (const [id, person] of Object.entries(others)) people[id] = person && judged(person, trust[id]);
    await device.set('people', people);
    return people;
  }

  /** Gives the library the pinned keys of these people, if they are new to it. */
  async teach(accountIds: readonly string[]): Promise<void> {
    const { device } = this;
    await device.reader();
    const [people, { versions }] = [await this.all(), await device.existingRecord()];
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
    const people = await this.all();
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
    for (const batch of batchesOf(items)) {
      const reply = await this.device.call(rpc.sendToInboxes, { conversationId, items: batch });
      if (reply.outdated) throw outdated();
    }
  }

  /** Throws unless the servers still show this master key. */
  private async showing(accountId: string, key: string): Promise<{ person: KnownPerson; shown: PublicKeys }> {
    const person = (await this.all())[accountId];
    const shown = shownKeys(person);
    if (!person || key === '' || shown?.key !== key) throw identityChanged(person);
    return { person, shown };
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
    const people = await this.all();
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

function publicKeysOf(shown: api.PersonKeys): PublicKeys {
  const { version, identity, signature, formerDevices, disabled } = shown;
  const devices = shown.devices.map(({ deviceId, keys, fallbackKey }) => ({ deviceId, keys, fallbackKey }));
  return { version, identity, signature, formerDevices, disabled, devices, key: masterKeyIn(identity) };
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

/** '' unless the identity has exactly one well-formed master key. */
export function masterKeyIn(identity: string): string {
  const keys: unknown[] = Object.values(
    (parseForeign(identity)?.master_key as SignedKey | undefined)?.keys ?? {},
  );
  const [key] = keys;
  return keys.length === 1 && typeof key === 'string' && /^[A-Za-z0-9+/]{42}[AEIMQUYcgkosw048]$/.test(key)
    ? key
    : '';
}

/**
 * The devices with a signature in this identity's name. It isn't verified. Among the user's own devices, servers also show
 * those that aren't approved, or only by an earlier identity.
 */
export function signedDevices(shown: PublicKeys | undefined): PublicKeys['devices'] {
  const { identity = '', devices = [] } = shown ?? {};
  const [name] = Object.keys((parseForeign(identity)?.self_signing_key as SignedKey | undefined)?.keys ?? {});
  return devices.filter(({ keys }) => name !== undefined && keys.includes(JSON.stringify(name)));
}

/** A malformed name would make the library refuse everybody's keys. */
function fallbackKeyIn(json: string): object {
  const keys = Object.entries(parseForeign(json) ?? {});
  return Object.fromEntries(keys.filter(([name]) => /^signed_curve25519:[\w+/]+$/.test(name)));
}

/** Of an identity that the library has. */
export function masterKeyOf(identity: { readonly masterKey: string } | undefined): string {
  return identity ? masterKeyIn(`{"master_key":${identity.masterKey}}`) : '';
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
