// Who belongs in an encrypted conversation. The library would share keys with any member that a server lists, so each
// device works the list out for itself, from statements that members have signed with their master keys.
//
// The conversation's ID is the hash of the first statement, so a server can't replace that one. Each later statement
// includes the hash of all entries before it, and counts only if its signer was admitted at that point. A device also
// remembers every membership that it has seen end, so neither a shortened roster nor a restored backup brings one back.
import { ed25519 } from '@noble/curves/ed25519.js';
import { base64nopad } from '@scure/base';
import * as z from 'zod/mini';
import { encryptedIdOf, isEncryptedDirect } from '../../model/content/encryption.js';
import { parseObject } from './matrix-names.js';
import { sha256 } from './secrets.js';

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
  admit: z.optional(z.array(z.object({ accountId, key: z.string() }))),
  /** Members who have now got the history. */
  informed: z.optional(z.array(accountId)),
});

export type Statement = z.infer<typeof statementSchema>;

export type RosterEntry = { readonly statement: string; readonly signature: string };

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
  readonly sharesHistory: boolean;
  /** Each person's latest one, by account ID. */
  readonly memberships: Readonly<Record<string, Membership | undefined>>;
  /** Hashes of the valid statements. Like `ended`, they outlast a restore. */
  readonly accepted: readonly string[];
  /** Names of the memberships that a statement has ended, or whose person was no longer listed. */
  readonly ended: readonly string[];
  /** Listed people whom a member seems to have added, with a key that this device didn't accept at that point. */
  readonly claimed?: readonly string[];
};

export type Reader = {
  readonly conversationId: string;
  /** Whether the user has signed with this key. People trust themselves, also before others have accepted a new key. */
  isOwn(accountId: string, key: string): boolean;
  /** Whether the key may be in the wrong hands by now. */
  isRetired(accountId: string, key: string): boolean;
};

export const emptyRoster: Roster = {
  generation: 0,
  length: 0,
  head: '',
  sharesHistory: false,
  memberships: {},
  accepted: [],
  ended: [],
};

/** What is signed. The prefix keeps it apart from the JSON that the library signs with the same key. */
export function signedText(statement: string): string {
  return `holdfast roster 1\n${statement}`;
}

/**
 * The roster after its next entries. A thief can sign with a retired key, so such statements count only if a member has
 * stated their signer's new key after them. Until then, the user is asked about the people whom they admit.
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
  const doubted = new Set<string>();
  const strict = await fold((id, key) => reader.isRetired(id, key) && Boolean(doubted.add(id)));
  const hasNewKey = (id: string): boolean => !reader.isRetired(id, strict.memberships[id]?.key ?? '');
  return [...doubted].some(hasNewKey)
    ? fold((id, key) => reader.isRetired(id, key) && !hasNewKey(id))
    : strict;
}

/** An invalid entry changes no membership. */
async function withEntry(before: Roster, entry: RosterEntry, reader: Reader): Promise<Roster> {
  const position = before.length;
  const head = await sha256(JSON.stringify([before.head, entry.statement, entry.signature]));
  const skipped = { ...before, length: position + 1, head };
  const statement = statementSchema.safeParse(parseObject(entry.statement)).data;
  if (statement?.previous !== before.head || !isSigned(entry, statement.signerKey)) return skipped;
  const hash = await sha256(entry.statement);
  const isKnown = before.accepted.includes(hash);
  const { signerId, end = [], admit = [], informed = [] } = statement;
  if (!isKnown && !isValid(before, statement, hash, reader)) {
    const { claimed = [] } = before;
    const mayBeTrue = currentMembership(before, signerId) !== undefined || claimed.includes(signerId);
    const admitted = mayBeTrue ? admit.map((one) => one.accountId) : [];
    return { ...skipped, claimed: [...new Set([...claimed, ...admitted])] };
  }
  const sharesHistory = position === 0 ? statement.sharesHistory === true : before.sharesHistory;
  const memberships = { ...before.memberships };
  for (const [id, one] of Object.entries(memberships)) {
    if (one && end.includes(one.name)) memberships[id] = { ...one, isEnded: true };
    else if (one && informed.includes(id)) memberships[id] = { ...one, lacksHistory: false };
  }
  for (const { accountId: id, key } of admit) {
    const earlier = memberships[id];
    if (position > 0 && !earlier && isEncryptedDirect(reader.conversationId)) continue;
    const name = earlier && !earlier.isEnded ? earlier.name : `${hash.slice(0, 16)} ${id}`;
    memberships[id] = { name, key, lacksHistory: sharesHistory && position > 0 };
  }
  const accepted = isKnown ? before.accepted : [...before.accepted, hash];
  return { ...skipped, sharesHistory, memberships, accepted, ended: [...new Set([...before.ended, ...end])] };
}

/** People are added in the same commit as the statement about it, so whoever isn't listed now has left. */
export function withMembers(roster: Roster, accountIds: readonly string[]): Roster {
  const gone = Object.entries(roster.memberships).flatMap(([id, one]) =>
    one && !accountIds.includes(id) ? one.name : [],
  );
  const claimed = roster.claimed?.filter((id) => accountIds.includes(id)) ?? [];
  return { ...roster, ended: [...new Set([...roster.ended, ...gone])], claimed };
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

function isSigned({ statement, signature }: RosterEntry, key: string): boolean {
  try {
    const message = new TextEncoder().encode(signedText(statement));
    return ed25519.verify(base64nopad.decode(signature), message, base64nopad.decode(key), { zip215: false });
  } catch {
    return false;
  }
}
