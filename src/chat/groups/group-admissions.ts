import { maxSelectedGroups } from '../../model/limits.js';
import { StoreError } from '../../storage/kv/store-error.js';
import { admit } from '../commits/groups/group-roster.js';
import type { ChatContext } from '../context/chat-context.js';
import { isGroupId, requireUnencrypted } from '../context/ids.js';
import type { GroupHandles } from '../conversations/group-handles.js';
import { requireOrdinaryGroup } from '../context/system-ids.js';
import { ChatError } from '../errors/chat-error.js';
import { findMember } from '../membership/find-member.js';
import { authorize, refusal, requireWritable } from '../membership/group-permissions.js';
import { findProfile } from '../people/account-lookup.js';
import { foldUsername } from '../people/username.js';
import type { GroupRecord, MemberRecord } from '../tables/group-tables.js';
import type { Admission } from '../tables/service-tables.js';
import { staffReader } from '../service/staff-reader.js';
import type { Actor } from '../service/staff.js';
import { isSuspended } from '../service/suspension.js';
import { changeGroup } from '../writer/change-group.js';
import type { ConversationWriters } from '../writer/conversation-writers.js';
import type { GroupMembers } from './group-members.js';

/**
 * Puts new accounts into the default groups and those of their invitation. A role in the service gives no right in a
 * group: a private group needs one of its owners as sponsor, both when it is selected and when somebody joins.
 */
export class GroupAdmissions {
  constructor(
    private readonly context: Pick<ChatContext, 'store' | 'logger'>,
    private readonly writers: ConversationWriters,
    private readonly handles: GroupHandles,
    private readonly members: Pick<GroupMembers, 'enter' | 'requireActive'>,
  ) {}

  /**
   * `names`: ids, or handles with '#'. `kept`: admissions that stay as they are if their groups are named. Throws
   * ADMINISTRATORS_ONLY, SELECTED_GROUPS_TOO_MANY, or an error about a group.
   */
  async select(
    actor: Actor,
    names: readonly string[],
    { kept = [], forGuests = false }: { readonly kept?: readonly Admission[]; readonly forGuests?: boolean },
  ): Promise<readonly Admission[]> {
    const { store } = this.context;
    await staffReader(store, actor).read([]);
    if (names.length > maxSelectedGroups) throw new ChatError('SELECTED_GROUPS_TOO_MANY');
    const selected = new Map<string, Admission>();
    for (const name of names) {
      const id = name.startsWith('#') ? await this.handles.require(name.slice(1)) : name;
      selected.set(
        id,
        kept.find(({ groupId }) => groupId === id) ?? (await this.grant(actor, id, forGuests)),
      );
    }
    return [...selected.values()];
  }

  /** Undefined if the group was deleted. */
  async inspect(admission: Admission) {
    const group = await this.handles.summary(admission.groupId);
    if (!group) return undefined;
    const sponsor = await this.sponsor(admission);
    return { group, sponsor, effective: admits(group, sponsor) };
  }

  /** Idempotent. Skips groups that refuse the account, and those that it was ever in or is banned from. */
  async join(accountId: string, admissions: readonly Admission[]): Promise<void> {
    for (const admission of admissions) {
      try {
        await this.joinOne(accountId, admission);
      } catch (error) {
        if (!isPermanent(error)) throw error;
        const details = { err: error, accountId, groupId: admission.groupId };
        this.context.logger.warn(details, 'a new account could not join a channel');
      }
    }
  }

  private async grant(actor: Actor, groupId: string, forGuests: boolean): Promise<Admission> {
    const group = isGroupId(groupId) ? await this.handles.summary(groupId) : undefined;
    if (!group) throw new ChatError('GROUP_NOT_FOUND');
    requireOrdinaryGroup(groupId);
    requireUnencrypted(groupId);
    const isOpen = group.join === 'open';
    const sponsorId = actor.kind === 'account' ? actor.accountId : '';
    // Guests can't join an open group by themselves.
    if (!isOpen || (forGuests && sponsorId !== '')) {
      const sponsor = await this.sponsor({ groupId, sponsorId });
      if (sponsor?.state !== 'in') throw new ChatError(isOpen ? 'GROUP_NOT_JOINED' : 'GROUP_NOT_FOUND');
      authorize(sponsor, isOpen ? 'add' : 'own', group);
    }
    requireWritable(group);
    return { groupId, sponsorId: isOpen ? '' : sponsorId };
  }

  private async joinOne(accountId: string, admission: Admission): Promise<void> {
    const { groupId, sponsorId } = admission;
    const found = await this.inspect(admission);
    if (!found?.effective || (await this.member(accountId, groupId))) return;
    const sponsorNames = found.sponsor ? [foldUsername(found.sponsor.username)] : [];
    const newcomers = await this.members.enter([accountId], groupId);
    await changeGroup(this.writers.group(groupId), {
      names: [...sponsorNames, ...newcomers.map(({ folded }) => folded)],
      prepare: async () => this.members.requireActive(newcomers),
      apply: (draft) => {
        if (newcomers.some(({ folded }) => draft.member(folded)?.accountId === accountId)) return;
        const sponsor = sponsorNames
          .map((name) => draft.member(name))
          .find((one) => one?.accountId === sponsorId);
        if (!admits(draft.group, sponsor)) return;
        const [number] = admit(draft, newcomers, []);
        if (number !== undefined) draft.announce(number, 'joined');
      },
    });
  }

  /** Undefined also while the sponsor is disabled or suspended. */
  private async sponsor({ groupId, sponsorId }: Admission): Promise<MemberRecord | undefined> {
    if (sponsorId === '' || (await isSuspended(this.context.store, sponsorId))) return undefined;
    return this.member(sponsorId, groupId);
  }

  private async member(accountId: string, groupId: string): Promise<MemberRecord | undefined> {
    const { store } = this.context;
    const profile = await findProfile(store, accountId);
    return (
      profile && findMember(store, groupId, { accountId, folded: foldUsername(profile.record.username) })
    );
  }
}

function admits(group: GroupRecord, sponsor: MemberRecord | undefined): boolean {
  if (group.readOnly) return false;
  return group.join === 'open' || (sponsor?.state === 'in' && !refusal(sponsor, 'own', group));
}

/** A full store counts too: an order that waits for space would keep administrators from deleting the account. */
function isPermanent(error: unknown): boolean {
  if (error instanceof StoreError) return error.code === 'OUT_OF_SPACE';
  return error instanceof ChatError && (error.code === 'NOT_FOUND' || error.code === 'FAILED_PRECONDITION');
}
