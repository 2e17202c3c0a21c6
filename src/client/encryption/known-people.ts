import { EncryptionService } from '../../api/holdfast/v1/encryption_pb.js';
import type * as api from '../../api/holdfast/v1/encryption_pb.js';
import type { Device } from './device.js';
import { encryptionError, identityChanged, nameChanged } from './errors.js';
import { KeyExchange } from './key-exchange.js';
import {
  judged,
  pinning,
  shownKeys,
  shownName,
  withSeen,
  type KnownPeopleRecord,
  type KnownPerson,
  type PublicKeys,
} from './known-person.js';
import { parseForeign } from './matrix-names.js';
import { SharedTrust } from './shared-trust.js';
import type { SignedKey } from './signatures.js';
import { accepting, believedKeys, believing, displacedIds, merged, named, type Trust } from './trust.js';

const rpc = EncryptionService.method;

/** The keys that servers show for each person, judged by the account's trust. */
export class KnownPeople {
  readonly exchange: KeyExchange;
  private readonly trust: SharedTrust;

  constructor(private readonly device: Device) {
    this.exchange = new KeyExchange(device, this);
    this.trust = new SharedTrust(device);
  }

  async all(): Promise<KnownPeopleRecord> {
    return (await this.device.get<KnownPeopleRecord>('people')) ?? {};
  }

  async fetch(accountIds: readonly string[]): Promise<KnownPeopleRecord> {
    const { people } = await this.device.call(rpc.getKeys, { accountIds });
    return this.learn(people.filter(({ accountId }) => accountIds.includes(accountId)));
  }

  /** Returns their account IDs. Someone whom the account knows by another name isn't trusted. */
  async fetchNamed(usernames: readonly string[]): Promise<readonly string[]> {
    if (usernames.length === 0) return [];
    const wanted = new Set(usernames.map((name) => name.toLowerCase()));
    const { people } = await this.device.call(rpc.getKeys, { usernames });
    const known = await this.learn(people);
    const names = people.map(({ accountId }) => shownName(known[accountId]));
    if (!names.every((name) => wanted.delete(name))) throw encryptionError('ENCRYPTION_MISMATCH');
    return people.map(({ accountId }) => accountId);
  }

  /** Pins each identity that none of the user's devices has seen before. */
  async learn(shown: readonly api.PersonKeys[]): Promise<KnownPeopleRecord> {
    const people = { ...(await this.all()) };
    for (const one of shown) {
      if (!/^[\w-]{22}$/.test(one.accountId)) throw encryptionError('ENCRYPTION_MISMATCH');
      const known = people[one.accountId] ?? { username: one.username.toLowerCase(), retired: [] };
      const before = shownKeys(known);
      const keys = before?.version === one.version ? before : publicKeysOf(one);
      const username = one.accountId === this.device.accountId ? known.username : one.username.toLowerCase();
      if (keys !== before || username !== shownName(known))
        people[one.accountId] = { ...known, changed: { ...keys, username } };
    }
    // Another device may have accepted a change by now.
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

  /**
   * Trusts the identity that the user was shown, and retires all others. Only a verification can change the name. Otherwise
   * a server could have the user accept a key for one person under another's name.
   */
  async accept(accountId: string, key: string, { verified = false, username = '' } = {}): Promise<void> {
    const { person } = await this.showing(accountId, key);
    const name = username.toLowerCase() || person.username;
    if (name !== shownName(person) || (!verified && name !== person.username))
      throw nameChanged(shownName(person));
    await this.reconcile((trust) => ({
      [accountId]: {
        ...accepting(trust[accountId] ?? believing(name, key), key),
        ...named(trust, accountId, name),
        verified,
      },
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
    const displaced = displacedIds(trust);
    for (const [id, person] of Object.entries(others))
      people[id] = person && judged(person, trust[id], displaced.has(id));
    await device.set('people', people);
    return people;
  }

  /** Throws unless the servers still show this master key. */
  private async showing(accountId: string, key: string): Promise<{ person: KnownPerson; shown: PublicKeys }> {
    const person = (await this.all())[accountId];
    const shown = shownKeys(person);
    if (!person || key === '' || shown?.key !== key) throw identityChanged(person);
    return { person, shown };
  }
}

function publicKeysOf(shown: api.PersonKeys): PublicKeys {
  const { version, identity, signature, formerDevices, disabled } = shown;
  const devices = shown.devices.map(({ deviceId, keys, fallbackKey }) => ({ deviceId, keys, fallbackKey }));
  return { version, identity, signature, formerDevices, disabled, devices, key: masterKeyIn(identity) };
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

/** Of an identity that the library has. */
export function masterKeyOf(identity: { readonly masterKey: string } | undefined): string {
  return identity ? masterKeyIn(`{"master_key":${identity.masterKey}}`) : '';
}
