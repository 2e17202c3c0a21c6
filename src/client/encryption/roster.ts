// Who belongs in an encrypted conversation. The library would share keys with any member that a server lists, so each
// device works the list out for itself, from statements that members have signed with their master keys.
//
// The conversation's ID is the hash of the first statement, so a server can't replace that one. Each later statement
// includes the hash of all entries before it, and counts only if its signer was admitted at that point. A device also
// remembers every membership that it has seen end, so neither a shortened roster nor a restored backup brings one back.
import * as z from 'zod/mini';
import { encryptedIdOf, isEncryptedDirect } from '../../model/content/encryption.js';
import { parseObject } from './matrix-names.js';
import { sha256 } from './secrets.js';
import { isSigned, type Signed } from './signatures.js';

const accountId = z.string().check(z.regex(/^[\w-]{22}$/));

const statementSchema = z.object({
  /** The roster's `head` before this entry. */
  previous: z.string(),
  /** Random, so that adding somebody again after a restore is another statement. */
  nonce: z.string(),
  /** Missing in the first statement. */
  conversationId: z.optional(z.string()),
  /** In the first statement: new members get the keys of earlier messages. */
  sharesHistory: z.optional(z.boolean()),
  signerId: accountId,
  signerKey: z.string(),
  /** Names of memberships that have ended. */
  end: z.optional(z.array(z.string())),
  /** New members, or members with a new master key. */
  admit: z.optional(z.array(z.object({ accountId, key: z.string().check(z.length(43)) }))),
  /** Members who have now got the history. */
  informed: z.optional(z.array(accountId)),
  /** For the signer's other devices: retired keys whose earlier statements the signer has accepted or undone. */
  vouch: z.optional(z.array(z.string())),
});

export type Statement = z.infer<typeof statementSchema>;

export type RosterEntry = Signed;

export type Membership = {
  /** Differs each time that the person is added. */
  readonly name: string;
  readonly key: string;
  /** A statement has ended it. */
  readonly isEnded?: boolean;
  readonly lacksHistory?: boolean;
};

export type Roster = {
  /** Of the workspace, when the entries were read. */
  readonly generation: number;
  /** The number of entries that were read. */
  readonly length: number;
  /** The hash of those entries, valid or not. */
  readonly head: string;
  /** The beginnings of the heads so far, oldest first. Those that version 0.5.0 has read are missing. */
  readonly heads?: readonly string[];
  readonly sharesHistory: boolean;
  /** Each person's latest one, by account ID. */
  readonly memberships: Readonly<Record<string, Membership | undefined>>;
  /** Hashes of the valid statements. Like `ended`, they outlast a restore. */
  readonly accepted: readonly string[];
  /** Names of the memberships that a statement has ended, or whose person was no longer listed. */
  readonly ended: readonly string[];
  /** Listed people whom a member seems to have added, with a key that this device didn't accept at that point. */
  readonly claimed?: readonly string[];
  /** Names of the memberships that a retired key has tried to start, change or end, until the user's account has undone that. */
  readonly rejected?: readonly string[];
  /** The keys that have admitted somebody after the first statement. Unknown if version 0.5.0 has read the entries. */
  readonly admitters?: readonly string[] | undefined;
  /** The keys that the user's account has vouched for. */
  readonly vouched?: readonly string[];
  /** The members' keys that the user had decided on when the entries were read. */
  readonly decisions?: string;
};

export type Reader = {
  readonly accountId: string;
  readonly conversationId: string;
  /** Whether the user has signed with this key. People trust themselves, also before others have accepted a new key. */
  isOwn(accountId: string, key: string): boolean;
  /** Whether the key may be in the wrong hands by now. */
  isRetired(accountId: string, key: string): boolean;
  /** Whether the user has verified or accepted this key. */
  isDecided(accountId: string, key: string): boolean;
};

export const emptyRoster: Roster = {
  generation: 0,
  length: 0,
  head: '',
  sharesHistory: false,
  memberships: {},
  accepted: [],
  ended: [],
  admitters: [],
};

const storedHeadLength = 22;

/**
 * The roster after its next entries. A thief can sign with a retired key, so such statements count only if a member has
 * stated their signer's new key after them, or the user has vouched for them. Until then, the user is asked about the people whom they admit.
 */
export async function withEntries(
  before: Roster,
  entries: readonly RosterEntry[],
  reader: Reader,
): Promise<Roster> {
  const fold = async (isRetired: Reader['isRetired']): Promise<Roster> => {
    let roster = before;
    for (const entry of entries) roster = await withEntry(roster, entry, { ...reader, isRetired });
    return roster;
  };
  const doubted = new Map<string, string>();
  const strict = await fold((id, key) => reader.isRetired(id, key) && Boolean(doubted.set(key, id)));
  const isCleared = (id: string, key: string): boolean =>
    !reader.isRetired(id, strict.memberships[id]?.key ?? key) ||
    (strict.vouched?.includes(key) === true && !before.vouched?.includes(key));
  if (![...doubted].some(([key, id]) => isCleared(id, key))) return strict;
  const lenient = await fold((id, key) => reader.isRetired(id, key) && !isCleared(id, key));
  // Otherwise a thief could remove the member who undoes the thief's statements.
  const accepted = new Set(lenient.accepted);
  return strict.accepted.every((hash) => accepted.has(hash)) ? lenient : strict;
}

/** An invalid entry changes no membership. */
async function withEntry(before: Roster, entry: RosterEntry, reader: Reader): Promise<Roster> {
  const position = before.length;
  const head = await sha256(JSON.stringify([before.head, entry.statement, entry.signature]));
  const heads = [...(before.heads ?? []), head.slice(0, storedHeadLength)];
  const skipped = { ...before, length: position + 1, head, heads };
  const statement = statementSchema.safeParse(parseObject(entry.statement)).data;
  if (statement?.previous !== before.head || !isSigned(entry, 'roster', statement.signerKey)) return skipped;
  const hash = await sha256(entry.statement);
  const isKnown = before.accepted.includes(hash);
  const { signerId, signerKey, end = [], admit = [], informed = [], vouch } = statement;
  const restarted = restartedMembership(before, statement, reader);
  if (!isKnown && !restarted && !isValid(before, statement, hash, reader))
    return withRejected(skipped, statement, hash);
  const sharesHistory = position === 0 ? statement.sharesHistory === true : before.sharesHistory;
  const memberships = { ...before.memberships, ...(restarted && { [signerId]: restarted }) };
  for (const [id, one] of Object.entries(memberships)) {
    if (one && end.includes(one.name)) memberships[id] = { ...one, isEnded: true };
    else if (one && informed.includes(id)) memberships[id] = { ...one, lacksHistory: false };
  }
  for (const { accountId: id, key } of admit) {
    const earlier = memberships[id];
    if (position > 0 && !earlier && isEncryptedDirect(reader.conversationId)) continue;
    const name = earlier && !earlier.isEnded ? earlier.name : nameOf(hash, id);
    memberships[id] = { name, key, lacksHistory: sharesHistory && position > 0 };
  }
  // The signer may know an ended membership under another name. Its person must not be left out silently then.
  const lapsed = admit.flatMap(({ accountId: id }) =>
    !isKnown && before.ended.includes(memberships[id]?.name ?? '') ? id : [],
  );
  const accepted = isKnown ? before.accepted : [...before.accepted, hash];
  const admitters =
    before.admitters && union(before.admitters, position > 0 && admit.length > 0 ? [signerKey] : []);
  const vouching = vouch &&
    reader.isOwn(signerId, signerKey) && { vouched: union(before.vouched, vouch), rejected: [] };
  return {
    ...skipped,
    sharesHistory,
    memberships,
    accepted,
    ended: union(before.ended, end),
    claimed: union(before.claimed, lapsed),
    admitters,
    ...vouching,
  };
}

/**
 * Once all members have replaced their keys, no statement leads from the first one to a newcomer. Only that person's own
 * decision about a member's key bridges the gap. Returns the signer's membership with that key.
 */
function restartedMembership(roster: Roster, statement: Statement, reader: Reader): Membership | undefined {
  const { conversationId, signerId, signerKey: key } = statement;
  const membership = currentMembership(roster, signerId);
  if (!membership || conversationId !== reader.conversationId) return undefined;
  const isOutside = roster.memberships[reader.accountId]?.isEnded ?? !roster.memberships[reader.accountId];
  return isOutside && reader.isDecided(signerId, key) ? { ...membership, key } : undefined;
}

function withRejected(roster: Roster, statement: Statement, hash: string): Roster {
  const { signerId, signerKey, admit = [], end = [] } = statement;
  const { claimed = [], rejected = [] } = roster;
  const signer = currentMembership(roster, signerId);
  const admitted = admit.map((one) => one.accountId);
  // A device that doesn't doubt the retired key would accept these.
  const mayCount = signer?.key === signerKey || rejected.some((name) => personIn(name) === signerId);
  const ended = Object.values(roster.memberships).flatMap((one) =>
    one && end.includes(one.name) ? one.name : [],
  );
  return {
    ...roster,
    claimed: union(claimed, signer || claimed.includes(signerId) ? admitted : []),
    rejected: union(rejected, mayCount ? [...admitted.map((id) => nameOf(hash, id)), ...ended] : []),
  };
}

/** Whether the roster had this head at this length, as far as the device knows. */
export function hasHead(
  { length, head, heads = [head] }: Roster,
  other: Pick<Roster, 'length' | 'head'>,
): boolean {
  return other.length <= length && other.head.startsWith(heads.at(other.length - length - 1) ?? '');
}

/** The account ID in the name of a membership. */
export function personIn(name: string): string {
  return name.slice(-22);
}

function nameOf(hash: string, id: string): string {
  return `${hash.slice(0, 16)} ${id}`;
}

function union(some: readonly string[] | undefined, others: readonly string[]): string[] {
  return [...new Set([...(some ?? []), ...others])];
}

/** People are added in the same commit as the statement about it, so whoever isn't listed now has left. */
export function withMembers(roster: Roster, accountIds: readonly string[]): Roster {
  const gone = Object.entries(roster.memberships).flatMap(([id, one]) =>
    one && !accountIds.includes(id) ? one.name : [],
  );
  const claimed = roster.claimed?.filter((id) => accountIds.includes(id)) ?? [];
  return { ...roster, ended: union(roster.ended, gone), claimed };
}

/** The person's membership, unless it has ended. */
export function currentMembership({ memberships, ended }: Roster, id: string): Membership | undefined {
  const membership = memberships[id];
  return membership && !ended.includes(membership.name) ? membership : undefined;
}

/** Memberships whose end this device knows, but the roster doesn't say yet. */
export function unstatedEnds({ memberships, ended }: Roster): string[] {
  return Object.values(memberships).flatMap((one) =>
    one && !one.isEnded && ended.includes(one.name) ? one.name : [],
  );
}

function isValid(roster: Roster, statement: Statement, hash: string, reader: Reader): boolean {
  const { signerId, signerKey, admit = [] } = statement;
  const { conversationId } = reader;
  if (roster.length === 0) {
    const kind = isEncryptedDirect(conversationId) ? 'direct' : 'channel';
    const hasSigner = admit.some((one) => one.accountId === signerId && one.key === signerKey);
    return (
      encryptedIdOf(kind, hash) === conversationId && hasSigner && (kind === 'channel' || admit.length === 2)
    );
  }
  if (statement.conversationId !== conversationId) return false;
  if (reader.isOwn(signerId, signerKey)) return true;
  return currentMembership(roster, signerId)?.key === signerKey && !reader.isRetired(signerId, signerKey);
}
