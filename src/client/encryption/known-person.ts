import type * as api from '../../api/holdfast/v1/encryption_pb.js';
import { serverClock } from '../transport/server-clock.js';
import { encryptionError, identityChanged } from './errors.js';
import type { Secrets } from './secrets.js';
import { verifiedKeyIn } from './signatures.js';
import { believedKeys, believing, merged, retiredKeys, type PersonTrust, type Trust } from './trust.js';

/** A person's public keys, as a server has shown them. */
export type PublicKeys = Pick<api.PersonKeys, 'version' | 'identity' | 'signature' | 'formerDevices'> & {
  /** The public master key. '': the person hasn't set up encryption. */
  readonly key: string;
  readonly devices: readonly Pick<api.DeviceKeys, 'deviceId' | 'keys' | 'fallbackKey'>[];
  readonly disabled?: boolean;
  /** In lower case. Missing if version 0.5.0 has stored the keys. */
  readonly username?: string | undefined;
};

export type KnownPerson = {
  /** See `PersonTrust`. */
  readonly username: string;
  /** The last identity that the account trusted when a server showed it. */
  readonly pinned?: PublicKeys | undefined;
  /** What servers show, unless the account trusts it. */
  readonly changed?: PublicKeys | undefined;
  /** When this identity took the place of another one, whose devices the library may still credit. */
  readonly replaceTime?: number | undefined;
  /** Master keys that the person has replaced, perhaps because a device was stolen. */
  readonly retired: readonly string[];
  /** See `PersonTrust`. */
  readonly verified?: boolean;
};

export type KnownPeopleRecord = Readonly<Record<string, KnownPerson | undefined>>;

export type Verdict =
  /** The keys are the expected ones. Only such people get keys. */
  | 'trusted'
  /** The identity or the name isn't the one that the account or a roster knows. */
  | 'changed'
  /** The person has no keys that anything could be encrypted for. */
  | 'withoutKeys'
  /** An admin has disabled the account. */
  | 'disabled';

/** Whether the identity that servers show may get keys. Every admission and every send asks this function (G18). */
export function verdictOn(person: KnownPerson | undefined): Verdict {
  const shown = shownKeys(person);
  if (shown?.disabled) return 'disabled';
  if (!shown?.key || shown.devices.length === 0) return 'withoutKeys';
  return person?.changed ? 'changed' : 'trusted';
}

/** The master key under which a person can be admitted. Throws unless they are trusted. */
export function trustedKey(person: KnownPerson | undefined): string {
  const verdict = verdictOn(person);
  if (verdict === 'trusted' && person?.pinned) return person.pinned.key;
  if (verdict === 'changed') throw identityChanged({ ...person, username: shownName(person) });
  const reason = verdict === 'disabled' ? 'ENCRYPTION_ACCOUNT_DISABLED' : 'ENCRYPTION_KEYS_MISSING';
  throw encryptionError(reason, person?.username);
}

/** The trusted key, if the user has verified it or chosen it over another one. */
export function decidedKey(person: KnownPerson | undefined): string | undefined {
  const { changed, pinned, verified, retired = [] } = person ?? {};
  return !changed && (verified || retired.length > 0) ? pinned?.key : undefined;
}

export function shownKeys(person: KnownPerson | undefined): PublicKeys | undefined {
  return person?.changed ?? person?.pinned;
}

/** Differs from `username` only if the person isn't trusted. */
export function shownName(person: KnownPerson | undefined): string {
  return shownKeys(person)?.username ?? person?.username ?? '';
}

/** Pins the shown identity if it is the only one that the account believes in, and has the expected name. */
export function judged(
  person: KnownPerson,
  trust: PersonTrust | undefined,
  isDisplaced: boolean,
): KnownPerson {
  const shown = shownKeys(person);
  const [key, rival] = believedKeys(trust);
  const { username = person.username, verified = false } = trust ?? {};
  const known = { ...person, username, verified, retired: retiredKeys(trust) };
  const hasName = shownName(known) === username && !isDisplaced;
  return shown && shown.key === key && rival === undefined && hasName
    ? pinning(known, shown)
    : { ...known, changed: shown };
}

export function pinning(person: KnownPerson, pinned: PublicKeys): KnownPerson {
  const isSame = (person.pinned ?? pinned).key === pinned.key;
  return {
    ...person,
    pinned,
    changed: undefined,
    replaceTime: isSame ? person.replaceTime : serverClock.time(),
  };
}

/** Adds what this device knows of other people, and believes the first key of each new one. */
export function withSeen(
  shared: Trust,
  others: KnownPeopleRecord,
  secrets: Secrets | undefined,
  ownName: string | undefined,
): Trust {
  const people = Object.entries(others).flatMap(([id, person]) => (person ? { id, ...person } : []));
  // Version 0.5.0 shared only its verifications, and stored the rest in these records.
  const older = people.flatMap<Trust>((person) => {
    const { id, username, pinned, retired } = person;
    const signature = shared[id]?.verified ? '' : (shownKeys(person)?.signature ?? '');
    const verified = secrets && verifiedKeyIn(signature, id, secrets);
    const keys: Record<string, number> = {};
    for (const key of [pinned?.key, verified]) if (key) keys[key] = 1;
    for (const key of retired) keys[key] = 2;
    return pinned || verified ? { [id]: { username, keys, verified: verified !== undefined } } : [];
  });
  const trust = { ...merged(shared, ...older) };
  const takenNames = new Set([ownName, ...Object.values(trust).map(({ username }) => username)]);
  for (const { id, username, changed } of people) {
    if (trust[id] || !changed?.key || takenNames.has(username)) continue;
    trust[id] = believing(username, changed.key);
    takenNames.add(username);
  }
  return trust;
}
