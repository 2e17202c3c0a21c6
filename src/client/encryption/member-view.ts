// What follows from a roster and the account's trust: who gets keys, and what the roster still lacks.
import { isEncryptedDirect } from '../../model/content/encryption.js';
import {
  shownKeys,
  shownName,
  verdictOn,
  type KnownPeopleRecord,
  type KnownPerson,
  type Verdict,
} from './known-person.js';
import { currentMembership, personIn, type Roster, type Statement } from './roster.js';

export type Standing =
  | Verdict
  /** The server lists this person, but no member has added them. */
  | 'unannounced'
  /** The server lists this person although they left or were removed, as it can after a restore. */
  | 'removed';

/** Somebody whom the server lists as a member. */
export type ListedMember = {
  readonly accountId: string;
  readonly username: string;
  readonly standing: Standing;
  /** The master key that the server shows. Pass it back to confirm exactly this identity. */
  readonly key: string;
  /** The person had replaced this key before, so it may be stolen. */
  readonly isRetired: boolean;
  /** Nothing is sent until the user confirms or excludes this person. */
  readonly needsDecision: boolean;
};

export type MemberView = {
  readonly conversationId: string;
  readonly roster: Roster;
  readonly people: KnownPeopleRecord;
  /** Without the user. */
  readonly members: readonly ListedMember[];
  readonly membersVersion: bigint;
};

/** `admit`: account IDs. */
export type Change = Pick<Statement, 'end' | 'informed' | 'vouch'> & { readonly admit?: readonly string[] };

/** One statement has room to undo this many. */
const maxRejected = 300;

export function listed(
  conversationId: string,
  accountId: string,
  person: KnownPerson | undefined,
  roster: Roster,
  excluded: Readonly<Record<string, string>>,
): ListedMember {
  const { retired = [] } = person ?? {};
  const username = shownName(person);
  const standing = standingOf(conversationId, accountId, verdictOn(person), roster);
  const key = shownKeys(person)?.key ?? '';
  const isDecided =
    standing === 'trusted' ||
    standing === 'removed' ||
    excluded[accountId] === exclusionOf({ standing, key });
  return { accountId, username, standing, key, isRetired: retired.includes(key), needsDecision: !isDecided };
}

export function trustedIds(members: readonly ListedMember[]): string[] {
  return members.flatMap(({ accountId, standing }) => (standing === 'trusted' ? accountId : []));
}

export function exclusionOf({ standing, key }: Pick<ListedMember, 'standing' | 'key'>): string {
  return `${standing} ${key}`;
}

/**
 * The statement about keys that the user has retired, if one is due. It makes other devices accept all that those keys have
 * signed. So it undoes what this device has rejected, and waits until the user has confirmed or removed those people.
 */
export function keyChanges(view: MemberView, ownId: string): Change | undefined {
  const { roster, members } = view;
  const mustWait =
    members.some((one) => isDisputed(roster, one)) || (roster.rejected?.length ?? 0) > maxRejected;
  return mustWait ? undefined : dueChanges(view, ownId);
}

/** Whether a statement about keys waits for this member. Excluding them isn't enough, because other members may have accepted them. */
export function delaysKeyChanges(view: MemberView, ownId: string, member: ListedMember): boolean {
  return isDisputed(view.roster, member) && dueChanges(view, ownId) !== undefined;
}

function isDisputed(roster: Roster, { accountId: id, standing }: ListedMember): boolean {
  const { claimed = [], rejected = [] } = roster;
  return currentMembership(roster, id)
    ? standing !== 'trusted' && rejected.some((name) => personIn(name) === id)
    : claimed.includes(id);
}

function dueChanges({ roster, people, members }: MemberView, ownId: string): Change | undefined {
  const { rejected = [], vouched = [], admitters } = roster;
  const affected = new Set(rejected.map(personIn));
  const keyOf = (id: string): string => currentMembership(roster, id)?.key ?? '';
  const trusted = trustedIds(members);
  const renewed = trusted.filter((id) => people[id]?.retired.includes(keyOf(id)));
  // A key that stays in the roster could still sign afterward.
  const vouch = Object.keys(roster.memberships)
    .flatMap((id) => people[id]?.retired.filter((key) => key !== keyOf(id) || renewed.includes(id)) ?? [])
    .filter((key) => (admitters?.includes(key) ?? true) && !vouched.includes(key));
  if (renewed.length + vouch.length === 0) return undefined;
  const admit = trusted.filter((id) => renewed.includes(id) || affected.has(id));
  return { admit, vouch, end: rejected.filter((name) => ![ownId, ...trusted].includes(personIn(name))) };
}

function standingOf(conversationId: string, accountId: string, verdict: Verdict, roster: Roster): Standing {
  if (currentMembership(roster, accountId)) return verdict;
  // Somebody who may have been added again must not be left out silently.
  const hasLeft = roster.memberships[accountId] !== undefined && !roster.claimed?.includes(accountId);
  if (hasLeft || isEncryptedDirect(conversationId)) return 'removed';
  // Confirming a member also accepts their keys, so a change of those has to be shown.
  return verdict === 'trusted' ? 'unannounced' : verdict;
}
