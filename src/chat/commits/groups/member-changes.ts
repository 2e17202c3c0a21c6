// The changes that people make to the members of a group. Each is one operation of the group's writer.
import type { Store } from '../../../storage/kv/store.js';
import type { MemberRole } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import { GroupEntries, type Newcomer } from '../../membership/group-entries.js';
import type { GroupPeople } from '../../membership/group-people.js';
import { outranks, requireWritable } from '../../membership/group-permissions.js';
import type { Writer } from '../../people/usernames.js';
import type { MemberRecord } from '../../tables/group-tables.js';
import type { Change } from './group-change.js';
import {
  admit,
  dismiss,
  findHeir,
  heirOf,
  introduce,
  isLastPerson,
  promote,
  setRole,
  turnAway,
  type Heir,
} from './group-roster.js';
import { countUse, grantedBy, readInvitation, type UsedInvitation } from './invitation-use.js';

export type GroupSource = { readonly store: Store; readonly people: GroupPeople; readonly groupId: string };

/** `invitation`: id of the invitation to use. `usesReserve`: a page waits for this person, also in a full store. */
export type Join = {
  readonly newcomers: readonly Newcomer[];
  readonly invitation: string | undefined;
  readonly usesReserve?: boolean;
};

export function joining(
  { store, people, groupId }: GroupSource,
  { accountId, folded }: Writer,
  { newcomers, invitation, usesReserve = false }: Join,
): Change<void> {
  let used: UsedInvitation | undefined;
  return {
    names: [folded],
    frees: usesReserve,
    prepare: async (state) => {
      await new GroupEntries(store).requireActive(newcomers);
      if (invitation !== undefined) used = await readInvitation(store, people, groupId, invitation, state);
    },
    apply: (draft) => {
      const before = draft.member(folded);
      if (before?.accountId === accountId && before.state === 'in') return;
      if (before?.accountId === accountId && before.state === 'banned') throw new ChatError('BANNED');
      if (!used && draft.group.join !== 'open') throw new ChatError('GROUP_NOT_FOUND');
      const granted = used ? grantedBy(draft, used) : [];
      const [number] = admit(draft, newcomers, granted);
      if (number === undefined) return;
      if (used) countUse(draft, used);
      draft.announce(number, 'joined');
    },
  };
}

export type Add = { readonly newcomers: readonly Newcomer[]; readonly allHistory: boolean | undefined };

/** The outcome lists those who have left at once, because they block the actor. */
export function adding(
  { store }: Pick<GroupSource, 'store'>,
  actor: Writer,
  { newcomers, allHistory }: Add,
  options?: Parameters<typeof admit>[3],
): Change<readonly MemberRecord[]> {
  const entries = new GroupEntries(store);
  const ids = newcomers.map(({ accountId }) => accountId);
  let unwilling: ReadonlySet<string> = new Set();
  return {
    names: [actor.folded, ...newcomers.map(({ folded }) => folded)],
    weight: 4 + 3 * ids.length,
    prepare: async () => {
      await entries.requireActive(newcomers);
      unwilling = await entries.blocking(ids, actor.accountId);
    },
    apply: (draft) => {
      const { number, role, readable } = draft.actor(actor, 'add');
      for (const { accountId, folded, username } of newcomers) {
        const member = draft.member(folded);
        const banned = member?.accountId === accountId && member.state === 'banned';
        if (banned && role === 'member') throw new ChatError('MEMBER_BANNED', { about: username });
      }
      const willing = newcomers.filter(({ accountId }) => !unwilling.has(accountId));
      const added = admit(draft, willing, allHistory ? readable : [], options);
      const away = turnAway(
        draft,
        newcomers.filter(({ accountId }) => unwilling.has(accountId)),
      );
      const subjects = [...added, ...away.map((member) => member.number)];
      if (subjects.length > 0) draft.announce(number, 'added', { subjects });
      for (const member of away) draft.announce(member.number, 'left');
      return away;
    },
  };
}

/** `owner`: username of the member who has become an owner instead. */
export type Departure = { readonly gone: MemberRecord; readonly owner: string | undefined };

export function leaving({ store, groupId }: GroupSource, actor: Writer): Change<Departure> {
  const { accountId } = actor;
  let heir: Heir | undefined;
  let owner: MemberRecord | undefined;
  return {
    names: [actor.folded],
    frees: true,
    prepare: async (state) => {
      heir = await findHeir(store, groupId, state, actor.folded);
    },
    apply: (draft, unsure) => {
      const known = draft.member(actor.folded);
      if (unsure && known?.accountId === accountId && known.state !== 'in')
        return { gone: known, owner: owner?.username };
      const member = draft.actor(actor);
      if (isLastPerson(draft, heir)) throw new ChatError('LAST_MEMBER');
      owner = heirOf(draft, member, heir);
      promote(draft, member.number, owner);
      const dismissed = dismiss(draft, member, 'left');
      draft.announce(member.number, 'left');
      return { gone: dismissed, owner: owner?.username };
    },
  };
}

/** `stranger`: the person to ban, if it was never in the group. */
export type Remove = {
  readonly folded: string;
  readonly ban: boolean | undefined;
  readonly stranger: Newcomer | undefined;
};

export function removing(
  { store }: GroupSource,
  actor: Writer,
  { folded, ban, stranger }: Remove,
): Change<MemberRecord> {
  return {
    names: [actor.folded, folded],
    frees: true,
    prepare: async () => new GroupEntries(store).requireActive(stranger ? [stranger] : []),
    apply: (draft, unsure): MemberRecord => {
      const { number: own, role } = draft.actor(actor, 'moderate');
      if (folded === actor.folded) throw new ChatError('NOT_YOURSELF');
      const member = draft.member(folded) ?? (stranger && introduce(draft, stranger));
      if (!member || (member.state !== 'in' && !ban)) {
        if (member && unsure) return member;
        throw new ChatError('MEMBER_NOT_FOUND');
      }
      // Also check the role of a former member, who would get it back when joining again.
      if (role !== 'owner' && !outranks(role, member.role)) throw new ChatError('OWNERS_ONLY');
      if (member.state !== 'in') {
        const banned: MemberRecord = { ...member, role: 'member', state: 'banned' };
        draft.setMember(banned);
        return banned;
      }
      const dismissed = dismiss(draft, member, ban ? 'banned' : 'removed');
      draft.announce(own, 'removed', { subjects: [member.number] });
      return dismissed;
    },
  };
}

export type SetRole = { readonly folded: string; readonly role: MemberRole };

export function settingRole(actor: Writer, { folded, role }: SetRole): Change<void> {
  return {
    names: [actor.folded, folded],
    frees: role === 'member',
    apply: (draft) => {
      const { number } = draft.actor(actor, 'own');
      const member = draft.member(folded);
      if (member?.state !== 'in') throw new ChatError('MEMBER_NOT_FOUND');
      if (member.role === role) return;
      requireWritable(draft.group);
      if (member.role === 'owner' && draft.group.owners.length === 1) throw new ChatError('LAST_OWNER');
      setRole(draft, member, role);
      draft.announce(number, 'role', { subjects: [member.number], text: role });
    },
  };
}
