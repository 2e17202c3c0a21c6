import type * as conversation from '../../api/holdfast/v1/conversation_pb.js';
import { EncryptionService } from '../../api/holdfast/v1/encryption_pb.js';
import { encryptedIdOf, isEncryptedDirect } from '../../model/content/encryption.js';
import { encodeSettings } from '../codec/encode.js';
import type { GroupSettings } from '../types.js';
import type { Device } from './device.js';
import { encryptionError, outdated, untilCurrent } from './errors.js';
import { masterKeyOf } from './known-people.js';
import type { KnownPeople, KnownPeopleRecord, KnownPerson } from './known-people.js';
import { userName, userOf } from './matrix-names.js';
import type { OwnIdentity } from './own-identity.js';
import {
  currentMembership,
  emptyRoster,
  signedText,
  unstatedEnds,
  withEntries,
  withMembers,
} from './roster.js';
import type { Roster, RosterEntry, Statement } from './roster.js';
import { sha256 } from './secrets.js';

export type Standing =
  /** A member has added this person, whose keys are the expected ones. Only such people get keys. */
  | 'trusted'
  /** The server lists this person, but no member has added them. */
  | 'unannounced'
  /** Their identity isn't the one that this device or the roster knows. */
  | 'changed'
  /** They have no keys that anything could be encrypted for. */
  | 'withoutKeys'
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

export type NewChannel = Partial<
  Pick<GroupSettings, 'topic' | 'handle' | 'history' | 'posting' | 'adding'>
> & {
  readonly title: string;
  readonly usernames?: readonly string[];
};

type Change = Pick<Statement, 'admit' | 'informed'>;

const rpc = EncryptionService.method;
/** Milliseconds for requests that change many people's data. */
const longDeadline = 15_000;

/** Compares a conversation's members with its roster, and changes both. All methods run inside `Device.run`. */
export class Members {
  constructor(
    private readonly device: Device,
    private readonly people: KnownPeople,
    private readonly identity: OwnIdentity,
  ) {}

  async storedRoster(conversationId: string): Promise<Roster> {
    return (await this.device.get<Roster>(`roster-${conversationId}`)) ?? emptyRoster;
  }

  /** Reads what is new. Changes nothing on the server. */
  async read(conversationId: string): Promise<MemberView> {
    const { device } = this;
    const known = await this.people.all();
    const ownKey = (await device.record())?.secrets?.identityId;
    let roster = await this.storedRoster(conversationId);
    const reader = {
      conversationId,
      isOwn: (id: string, key: string) => id === device.accountId && key === ownKey,
      isRetired: (id: string, key: string) => known[id]?.retired.includes(key) ?? false,
    };
    const knownVersions = Object.keys(roster.memberships).flatMap(
      (id) => (currentMembership(roster, id) && (known[id]?.changed ?? known[id]?.pinned)?.version) ?? [],
    );
    for (let entries: readonly RosterEntry[] = []; ;) {
      const from = roster.length + entries.length;
      const reply = await device.call(rpc.getRoster, { conversationId, from, knownVersions });
      const generation = Number(reply.generation);
      if (from > 0 && (generation !== roster.generation || reply.length < from)) {
        [roster, entries] = [{ ...emptyRoster, accepted: roster.accepted, ended: roster.ended }, []];
        continue;
      }
      [roster, entries] = [{ ...roster, generation }, [...entries, ...reply.entries]];
      if (reply.entries.length > 0 && from + reply.entries.length < reply.length) continue;
      roster = await withEntries(roster, entries, reader);
      const listedIds = [...new Set(reply.members.map(({ accountId }) => accountId))];
      const people = await this.people.learn(reply.members);
      roster = withMembers(roster, listedIds);
      await device.set(`roster-${conversationId}`, roster);
      const excluded = await this.exclusions(conversationId);
      const members = listedIds
        .filter((id) => id !== device.accountId)
        .map((id) => listed(conversationId, id, people[id], roster, excluded));
      return { conversationId, roster, people, members, membersVersion: reply.membersVersion };
    }
  }

  /** Like `read`, but first adds to the roster what this device knows better. Throws unless the device can send. */
  async settle(conversationId: string): Promise<MemberView> {
    return untilCurrent(async () => {
      const view = await this.read(conversationId);
      const { roster, people, members } = view;
      const { identityId } = await this.identity.requireReady(people[this.device.accountId]);
      const admit = members.flatMap(({ accountId }) => {
        const { pinned, retired = [] } = people[accountId] ?? {};
        const stated = currentMembership(roster, accountId)?.key ?? '';
        return pinned && retired.includes(stated) ? { accountId, key: pinned.key } : [];
      });
      if (admit.length === 0 && unstatedEnds(roster).length === 0) return view;
      await this.append(view, identityId, { admit });
      throw outdated();
    });
  }

  async create(request: NewChannel, isDirect: boolean): Promise<conversation.Conversation> {
    const { device } = this;
    const { usernames = [], history = 'sinceJoining' } = request;
    const { identityId } = await this.identity.requireReady();
    const others = await this.newcomers(usernames);
    const entry = await this.sign(identityId, {
      previous: emptyRoster.head,
      sharesHistory: !isDirect && history === 'all',
      admit: [{ accountId: device.accountId, key: identityId }, ...others],
    });
    const { conversation: created } = await device.call(
      rpc.createEncryptedConversation,
      { ...encodeSettings({ ...request, history }), entry, usernames, direct: isDirect },
      { ...device.requestOptions, deadline: longDeadline },
    );
    if (created?.id === encryptedIdOf(isDirect ? 'direct' : 'channel', await sha256(entry.statement)))
      return created;
    // A direct conversation that exists already must be one of exactly these two people.
    if (created && isDirect && isEncryptedDirect(created.id)) {
      const { memberships } = (await this.read(created.id)).roster;
      if ([device.accountId, others[0]?.accountId].every((id) => memberships[id ?? ''])) return created;
    }
    throw encryptionError('ENCRYPTION_MISMATCH');
  }

  async add(conversationId: string, usernames: readonly string[]): Promise<void> {
    if (isEncryptedDirect(conversationId)) throw encryptionError('ENCRYPTION_EXCLUDES');
    await untilCurrent(async () => {
      const view = await this.settle(conversationId);
      const { identityId } = await this.identity.requireReady(view.people[this.device.accountId]);
      // Adding somebody whom only the server has listed so far confirms them.
      const trustedIds = view.members.flatMap(({ accountId, standing }) =>
        standing === 'trusted' ? accountId : [],
      );
      const admit = (await this.newcomers(usernames)).filter(
        ({ accountId }) => !trustedIds.includes(accountId),
      );
      if (admit.length > 0) await this.append(view, identityId, { admit }, usernames);
    });
  }

  /** Accepts a listed member with this master key, and says so to the other members. */
  async confirm(
    conversationId: string,
    { accountId, key }: Pick<ListedMember, 'accountId' | 'key'>,
  ): Promise<void> {
    await untilCurrent(async () => {
      const view = await this.settle(conversationId);
      const { identityId } = await this.identity.requireReady(view.people[this.device.accountId]);
      if (!view.members.some((one) => one.accountId === accountId)) return;
      if (isEncryptedDirect(conversationId) && !view.roster.memberships[accountId])
        throw encryptionError('ENCRYPTION_EXCLUDES');
      await this.people.accept(accountId, key);
      if (currentMembership(view.roster, accountId)?.key !== key)
        await this.append(view, identityId, { admit: [{ accountId, key }] });
    });
  }

  /** Lets the user send without this person, until their standing or their key changes. */
  async exclude(
    conversationId: string,
    member: Pick<ListedMember, 'accountId' | 'standing' | 'key'>,
  ): Promise<void> {
    const excluded = await this.exclusions(conversationId);
    await this.device.set(`excluded-${conversationId}`, {
      ...excluded,
      [member.accountId]: exclusionOf(member),
    });
  }

  /** Throws ENCRYPTION_OUTDATED. */
  async append(
    view: MemberView,
    identityId: string,
    change: Change,
    usernames: readonly string[] = [],
  ): Promise<void> {
    const { conversationId, roster, membersVersion } = view;
    const position = roster.length;
    const entry = await this.sign(identityId, {
      conversationId,
      previous: roster.head,
      end: unstatedEnds(roster),
      ...change,
    });
    const rules = { ...this.device.requestOptions, ...(usernames.length > 0 && { deadline: longDeadline }) };
    await this.device.call(
      rpc.appendToRoster,
      { conversationId, entry, position, membersVersion, usernames },
      rules,
    );
  }

  /** Whether the library has the pinned identity, and at least one device that it has signed. */
  async isReachable({ accountId, key }: ListedMember): Promise<boolean> {
    const olm = await this.device.reader();
    if (masterKeyOf(await olm.getIdentity(userOf(accountId))) !== key) return false;
    return (await olm.getUserDevices(userOf(accountId))).devices().some((one) => one.isCrossSignedByOwner());
  }

  private async newcomers(usernames: readonly string[]): Promise<{ accountId: string; key: string }[]> {
    const accountIds = usernames.length > 0 ? await this.people.fetchNamed(usernames) : [];
    const people = await this.people.all();
    return accountIds.map((accountId) => {
      const { username, pinned, changed } = people[accountId] ?? {};
      if (changed?.key) throw encryptionError('ENCRYPTION_IDENTITY_CHANGED', username);
      if (changed || !pinned) throw encryptionError('ENCRYPTION_KEYS_MISSING', username);
      return { accountId, key: pinned.key };
    });
  }

  private async sign(
    signerKey: string,
    content: Omit<Statement, 'nonce' | 'signerId' | 'signerKey'>,
  ): Promise<RosterEntry> {
    const signerId = this.device.accountId;
    const statement = JSON.stringify({
      ...content,
      nonce: this.device.failover.parts.random.id(),
      signerId,
      signerKey,
    });
    const all = (await (await this.device.reader()).sign(signedText(statement))).asJSON();
    const signature = (JSON.parse(all) as Record<string, Record<string, string>>)[userName(signerId)]?.[
      `ed25519:${signerKey}`
    ];
    if (signature === undefined) throw encryptionError('ENCRYPTION_DEVICE_UNAPPROVED');
    return { statement, signature };
  }

  private async exclusions(conversationId: string): Promise<Readonly<Record<string, string>>> {
    return (await this.device.get<Record<string, string>>(`excluded-${conversationId}`)) ?? {};
  }
}

export function standingOf(
  conversationId: string,
  accountId: string,
  { pinned, changed, retired = [] }: Partial<KnownPerson>,
  roster: Roster,
): Standing {
  const membership = currentMembership(roster, accountId);
  // Somebody who may have been added again must not be left out silently.
  const hasLeft = roster.memberships[accountId] !== undefined && !roster.claimed?.includes(accountId);
  if (!membership && (hasLeft || isEncryptedDirect(conversationId))) return 'removed';
  const shown = changed ?? pinned;
  if (!shown?.key || shown.devices.length === 0) return 'withoutKeys';
  if (!membership) return 'unannounced';
  // Any other key in the roster may be newer than the one that this device knows.
  return !changed && [shown.key, ...retired].includes(membership.key) ? 'trusted' : 'changed';
}

function listed(
  conversationId: string,
  accountId: string,
  person: KnownPerson | undefined,
  roster: Roster,
  excluded: Readonly<Record<string, string>>,
): ListedMember {
  const { username = '', retired = [], pinned, changed } = person ?? {};
  const standing = standingOf(conversationId, accountId, person ?? {}, roster);
  const key = (changed ?? pinned)?.key ?? '';
  const isDecided =
    standing === 'trusted' ||
    standing === 'removed' ||
    excluded[accountId] === exclusionOf({ standing, key });
  return { accountId, username, standing, key, isRetired: retired.includes(key), needsDecision: !isDecided };
}

function exclusionOf({ standing, key }: Pick<ListedMember, 'standing' | 'key'>): string {
  return `${standing} ${key}`;
}
