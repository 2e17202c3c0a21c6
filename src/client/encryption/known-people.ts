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
import { serverClock } from '../transport/server-clock.js';
import type { Device } from './device.js';
import { encryptionError, outdated } from './errors.js';
import { idIn, parseForeign, userName, userOf } from './matrix-names.js';

/** A person's public keys, as a server has shown them. */
export type PublicKeys = Pick<api.PersonKeys, 'version' | 'identity' | 'signature' | 'formerDevices'> & {
  /** The public master key. '': the person hasn't set up encryption. */
  readonly key: string;
  readonly devices: readonly Pick<api.DeviceKeys, 'deviceId' | 'keys' | 'fallbackKey'>[];
};

export type KnownPerson = {
  /** In lower case, as first seen. */
  readonly username: string;
  /** The identity that this device saw first, or that the user has accepted since. */
  readonly pinned?: PublicKeys | undefined;
  /** What servers show instead. */
  readonly changed?: PublicKeys | undefined;
  /** When this identity took the place of another pinned one, whose devices the library may still credit. */
  readonly replaceTime?: number | undefined;
  /** Master keys that the person has replaced, perhaps because a device was stolen. */
  readonly retired: readonly string[];
};

export type KnownPeopleRecord = Readonly<Record<string, KnownPerson | undefined>>;

type SignedKey = { readonly keys?: object; readonly signatures?: Readonly<Record<string, object>> };

const rpc = EncryptionService.method;
/** Only fallback keys are published: a restore would hand out one-time keys twice. This count stops the library making more. */
const keyCounts = { signed_curve25519: 50 };

export class KnownPeople {
  constructor(private readonly device: Device) {}

  async all(): Promise<KnownPeopleRecord> {
    return (await this.device.get<KnownPeopleRecord>('people')) ?? {};
  }

  async fetch(accountIds: readonly string[]): Promise<KnownPeopleRecord> {
    const { people } = await this.device.call(rpc.getKeys, { accountIds });
    return this.learn(people.filter(({ accountId }) => accountIds.includes(accountId)));
  }

  /** Returns their account IDs, without the user's own. */
  async fetchNamed(usernames: readonly string[]): Promise<readonly string[]> {
    const wanted = new Set(usernames.map((name) => name.toLowerCase()));
    const { people } = await this.device.call(rpc.getKeys, { usernames });
    const known = await this.learn(people);
    const names = people.map(({ accountId }) => known[accountId]?.username ?? '');
    if (!names.every((name) => wanted.delete(name))) throw encryptionError('ENCRYPTION_MISMATCH');
    return people.map(({ accountId }) => accountId);
  }

  /** Pins each identity at first sight. */
  async learn(shown: readonly api.PersonKeys[]): Promise<KnownPeopleRecord> {
    const people = { ...(await this.all()) };
    for (const { accountId, username: name, version, identity, signature, devices, formerDevices } of shown) {
      if (!/^[\w-]{22}$/.test(accountId)) throw encryptionError('ENCRYPTION_MISMATCH');
      const known = people[accountId] ?? { username: name.toLowerCase(), retired: [] };
      if ((known.changed ?? known.pinned)?.version === version) continue;
      const own = devices.map(({ deviceId, keys, fallbackKey }) => ({ deviceId, keys, fallbackKey }));
      const keys = { version, identity, signature, formerDevices, devices: own, key: masterKeyIn(identity) };
      const isNameTaken = Object.values(people).some(
        (other) => other?.pinned && other.username === known.username,
      );
      const fits = known.pinned ? known.pinned.key === keys.key : keys.key !== '' && !isNameTaken;
      people[accountId] = fits ? { ...known, pinned: keys, changed: undefined } : { ...known, changed: keys };
    }
    await this.device.set('people', people);
    return people;
  }

  /** Pins the identity that the user was shown. `retiring`: the master key that must not be trusted again. */
  async accept(accountId: string, key: string, retiring?: readonly string[]): Promise<void> {
    const people = await this.all();
    const known = people[accountId];
    const pinned = known?.changed ?? known?.pinned;
    if (!known || key === '' || pinned?.key !== key)
      throw encryptionError('ENCRYPTION_IDENTITY_CHANGED', known?.username);
    const all = new Set([...known.retired, ...(retiring ?? (known.pinned ? [known.pinned.key] : []))]);
    if (!retiring) all.delete(key);
    const isSame = (known.pinned?.key ?? key) === key;
    const replaceTime = isSame ? known.replaceTime : serverClock.time();
    const person = { username: known.username, pinned, replaceTime, retired: [...all] };
    await this.device.set('people', { ...people, [accountId]: person });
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

  /** Starts encrypted sessions with the devices of these people that this device has none with. */
  async connect(accountIds: readonly string[]): Promise<void> {
    const olm = await this.device.writer();
    const claim = await olm.getMissingSessions(accountIds.map(userOf));
    if (!claim) return;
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
  }

  /** Sends what the library has encrypted. Throws ENCRYPTION_OUTDATED if a recipient is gone. */
  async send(conversationId: string, items: readonly Omit<api.OutgoingItem, '$typeName'>[]): Promise<void> {
    if (items.length > 0) await this.device.save();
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
