import type * as conversation from '../../api/holdfast/v1/conversation_pb.js';
import { EncryptionService } from '../../api/holdfast/v1/encryption_pb.js';
import { encryptedIdOf, isEncryptedDirect } from '../../model/content/encryption.js';
import { encodeSettings } from '../codec/encode.js';
import type { GroupSettings } from '../types.js';
import type { Device } from './device.js';
import { encryptionError, outdated, untilCurrent } from './errors.js';
import { masterKeyOf, type KnownPeople } from './known-people.js';
import { decidedKey, shownKeys, trustedKey, verdictOn, type KnownPeopleRecord } from './known-person.js';
import { userOf } from './matrix-names.js';
import {
  exclusionOf,
  keyChanges,
  listed,
  trustedIds,
  type Change,
  type ListedMember,
  type MemberView,
} from './member-view.js';
import type { OwnIdentity } from './own-identity.js';
import {
  currentMembership,
  emptyRoster,
  unstatedEnds,
  withEntries,
  withMembers,
  type Reader,
  type Roster,
  type RosterEntry,
  type Statement,
} from './roster.js';
import { sha256 } from './secrets.js';
import { sign } from './signatures.js';

export type { ListedMember, MemberView, Standing } from './member-view.js';

export type NewChannel = Partial<
  Pick<GroupSettings, 'topic' | 'handle' | 'history' | 'posting' | 'adding'>
> & {
  readonly title: string;
  readonly usernames?: readonly string[];
  /** Channels with the same ID, members and keys are created once. Default: a new ID. */
  readonly clientGroupId?: string;
};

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
    let roster = await this.storedRoster(conversationId);
    const knownVersions = Object.keys(roster.memberships).flatMap(
      (id) => (currentMembership(roster, id) && shownKeys(known[id])?.version) ?? [],
    );
    for (let entries: readonly RosterEntry[] = []; ;) {
      const from = roster.length + entries.length;
      const reply = await device.call(rpc.getRoster, { conversationId, from, knownVersions });
      const generation = Number(reply.generation);
      const listedIds = [...new Set(reply.members.map(({ accountId }) => accountId))];
      const seen = await this.people.learn(reply.members);
      const decisions = listedIds.flatMap((id) => decidedKey(seen[id]) ?? []).join();
      const isRewound = generation !== roster.generation || reply.length < from;
      const mayRestart = decisions !== roster.decisions && !currentMembership(roster, device.accountId);
      if (from > 0 && (isRewound || mayRestart)) {
        [roster, entries] = [{ ...emptyRoster, accepted: roster.accepted, ended: roster.ended }, []];
        continue;
      }
      [roster, entries] = [{ ...roster, generation, decisions }, [...entries, ...reply.entries]];
      if (reply.entries.length > 0 && from + reply.entries.length < reply.length) continue;
      const reader = await this.readerOf(conversationId, seen);
      roster = withMembers(await withEntries(roster, entries, reader), listedIds);
      const people = await this.people.noteStated(statedKeys(roster));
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
      const { identityId } = await this.identity.requireReady(view.people[this.device.accountId]);
      const change = keyChanges(view, this.device.accountId);
      if (!change && unstatedEnds(view.roster).length === 0) return view;
      await this.append(view, identityId, change ?? {});
      throw outdated();
    });
  }

  async create(request: NewChannel, isDirect: boolean, nonce: string): Promise<conversation.Conversation> {
    const { device } = this;
    const { usernames = [], history = 'sinceJoining' } = request;
    const { identityId } = await this.identity.requireReady();
    const others = await this.people.fetchNamed(usernames);
    const entry = await this.sign(
      identityId,
      {
        previous: emptyRoster.head,
        sharesHistory: !isDirect && history === 'all',
        admit: [device.accountId, ...others],
      },
      nonce,
    );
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
      const [other = ''] = others;
      if (other !== device.accountId && memberships[device.accountId] && memberships[other]) return created;
    }
    throw encryptionError('ENCRYPTION_MISMATCH');
  }

  async add(conversationId: string, usernames: readonly string[]): Promise<void> {
    if (isEncryptedDirect(conversationId)) throw encryptionError('ENCRYPTION_EXCLUDES');
    await untilCurrent(async () => {
      const view = await this.settle(conversationId);
      const { identityId } = await this.identity.requireReady(view.people[this.device.accountId]);
      // Adding somebody whom only the server has listed so far confirms them.
      const trusted = trustedIds(view.members);
      const admit = (await this.people.fetchNamed(usernames)).filter((id) => !trusted.includes(id));
      if (admit.length > 0) await this.append(view, identityId, { admit }, usernames);
    });
  }

  /** Accepts a listed member with this master key. The other members learn of it by the next `settle`. */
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
      const person = view.people[accountId];
      if (verdictOn(person) === 'disabled')
        throw encryptionError('ENCRYPTION_ACCOUNT_DISABLED', person?.username);
      await this.people.accept(accountId, key);
      if (!currentMembership(view.roster, accountId))
        await this.append(view, identityId, { admit: [accountId] });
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
      ...change,
      end: [...unstatedEnds(roster), ...(change.end ?? [])],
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

  private async readerOf(conversationId: string, people: KnownPeopleRecord): Promise<Reader> {
    const { accountId } = this.device;
    const ownKey = (await this.device.record())?.secrets?.identityId;
    return {
      accountId,
      conversationId,
      isOwn: (id, key) => id === accountId && key === ownKey,
      isRetired(id, key) {
        const { retired = [], changed } = people[id] ?? {};
        // A thief's statement can be read before the user has accepted the reset.
        return retired.includes(key) || (changed?.key ?? key) !== key;
      },
      isDecided: (id, key) => decidedKey(people[id]) === key,
    };
  }

  /** Throws unless everyone whom the statement admits is trusted. */
  private async sign(
    signerKey: string,
    { admit, ...content }: Change & Pick<Statement, 'previous' | 'conversationId' | 'sharesHistory'>,
    nonce = this.device.failover.parts.random.id(),
  ): Promise<RosterEntry> {
    const { device } = this;
    const people = await this.people.all();
    const statement: Statement = {
      ...content,
      admit: admit?.map((accountId) => ({
        accountId,
        key: accountId === device.accountId ? signerKey : trustedKey(people[accountId]),
      })),
      nonce,
      signerId: device.accountId,
      signerKey,
    };
    return sign(device, signerKey, 'roster', JSON.stringify(statement));
  }

  private async exclusions(conversationId: string): Promise<Readonly<Record<string, string>>> {
    return (await this.device.get<Record<string, string>>(`excluded-${conversationId}`)) ?? {};
  }
}

/** The current members' keys, by account ID. */
function statedKeys(roster: Roster): Map<string, string> {
  const current = Object.keys(roster.memberships).map(
    (id) => [id, currentMembership(roster, id)?.key ?? ''] as const,
  );
  return new Map(current.filter(([, key]) => key !== ''));
}
