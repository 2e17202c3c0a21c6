import { day } from '../../platform/time/durations.js';
import { readGroup, readMembers, type GroupState } from '../commits/groups/group-state.js';
import {
  isCreatorActive,
  lets,
  readInvitation,
  works,
  type UsedInvitation,
} from '../commits/groups/invitation-use.js';
import type { ChatContext } from '../context/chat-context.js';
import { confirmedTime } from '../context/confirmed-time.js';
import type { Caller, Invitation, InvitedGroup } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import type { Accesses } from '../membership/access.js';
import type { GroupPeople } from '../membership/group-people.js';
import { shownReceipts } from '../membership/read-receipt-settings.js';
import { foldUsername } from '../people/username.js';
import type { Usernames } from '../people/usernames.js';
import type { InvitationRecord } from '../tables/group-tables.js';
import { tables } from '../tables/tables.js';
import { decodeSettings } from '../service/service-settings.js';
import { read, readRow } from '../store-access/read-rows.js';
import { changeGroup } from '../writer/change-group.js';
import type { ConversationWriters } from '../writer/conversation-writers.js';
import type { CreateInvitationRequest, RevokeInvitationRequest } from './groups.js';

const usualLife = 7 * day;
const longestLife = 30 * day;
/** Clients name the time by their own clocks, which may be ahead by less than this many milliseconds. */
const clockSlack = day;
const maxInvitations = 100;
const maxUses = 1_000_000;

/**
 * Manages the links through which people join a group. The commit that admits a person also counts the use.
 */
export class GroupInvitations {
  constructor(
    private readonly context: ChatContext,
    private readonly writers: ConversationWriters,
    private readonly accesses: Accesses,
    private readonly usernames: Usernames,
    private readonly people: GroupPeople,
  ) {}

  /** Parses an invitation code, or a link that ends with one, also before a full stop or the like. Throws INVITATION_ENDED. */
  parse(text: string): { readonly groupId: string; readonly id: string } {
    const [, groupId, id] =
      /(?:^|[^A-Za-z0-9_-])(g[A-Za-z0-9_-]{22})\.([A-Za-z0-9_-]{22})[.,;:!?)>'"]*$/.exec(text.trim()) ?? [];
    if (groupId === undefined || id === undefined) throw new ChatError('INVITATION_ENDED');
    return { groupId, id };
  }

  async create(caller: Caller, request: CreateInvitationRequest): Promise<Invitation> {
    const { conversationId: groupId, allHistory } = request;
    const { now, random } = this.context;
    const actor = await this.usernames.writer(caller);
    const { expireTime = now() + usualLife } = request;
    if (expireTime <= now() || expireTime >= now() + longestLife + clockSlack)
      throw new ChatError('INVITATION_TIME_INVALID');
    const settings = await readRow(this.context.store, tables.settings.at());
    // The limits that administrators set for invitations apply to groups too.
    const { invitationDays, invitationUses } = decodeSettings(settings);
    const id = Buffer.from(random(16)).toString('base64url');
    let known: readonly UsedInvitation[] = [];
    let active: readonly boolean[] = [];
    const record = await changeGroup(this.writers.group(groupId), {
      names: [actor.folded],
      // The commit also deletes invitations that no longer work.
      weight: 6 + maxInvitations,
      prepare: async (state) => {
        known = state ? await this.all(groupId, state) : [];
        if (state && known.length >= maxInvitations)
          active = await Promise.all(
            known.map(async ({ creator }) => isCreatorActive(this.context.store, state, creator)),
          );
      },
      apply: (draft) => {
        const { number, readable } = draft.actor(actor, 'add');
        const confirmed = confirmedTime(this.context);
        const spent = known.filter(({ record: one }) => !works(one, confirmed));
        // If there is no space, also remove invitations whose creators can't invite people now. No list shows
        // them.
        const ended =
          known.length - spent.length < maxInvitations
            ? spent
            : known.filter(
                (one, i) =>
                  !active[i] || !lets(one.record, draft.member(one.creator), draft.group, confirmed),
              );
        if (known.length - ended.length >= maxInvitations) throw new ChatError('INVITATIONS_TOO_MANY');
        for (const old of ended) draft.deleteRow(tables.invitation.key(groupId, old.id));
        const created: InvitationRecord = {
          creator: number,
          createTime: draft.now,
          expireTime: Math.min(expireTime, draft.now + invitationDays * day),
          maxUses: Math.min(request.maxUses || invitationUses, invitationUses || maxUses),
          uses: 0,
          readable: allHistory ? readable : [],
        };
        draft.putRow(tables.invitation.key(groupId, id), tables.invitation.encode(created));
        draft.changeHead({});
        return created;
      },
    });
    return this.view(groupId, id, record);
  }

  /** The group as an invited person sees it. Throws INVITATION_ENDED. */
  async get(caller: Caller, text: string): Promise<InvitedGroup> {
    const { store, now } = this.context;
    const { groupId, id } = this.parse(text);
    const state = await readGroup(store, groupId);
    const { record, creator: folded } = await readInvitation(store, this.people, groupId, id, state);
    const creator = state?.members.get(folded);
    if (!state?.group || !lets(record, creator, state.group, now())) throw new ChatError('INVITATION_ENDED');
    const self = await this.usernames.of(caller.accountId);
    await readMembers(store, groupId, state.members, [self]);
    const own = state.members.get(self);
    const joined = own?.accountId === caller.accountId && own.state === 'in';
    const { title, topic, handle } = state.group;
    const { memberCount } = state.head;
    const group = { id: groupId, handle, title, topic, memberCount, joined, ...shownReceipts(state.group) };
    return { group, creator: creator?.username ?? '' };
  }

  /** The invitations that still work. Members see their own ones, moderators all. */
  async list(caller: Caller, groupId: string): Promise<readonly Invitation[]> {
    const { self, member } = await this.accesses.requireGroup(caller, groupId);
    const now = this.context.now();
    const state = await readGroup(this.context.store, groupId);
    const group = state?.group;
    if (!group) return [];
    const all = await this.all(groupId, state);
    const shown = all.filter(
      ({ record, creator }) =>
        lets(record, state.members.get(creator), group, now) &&
        (member.role !== 'member' || record.creator === self),
    );
    const active = await Promise.all(
      shown.map(async ({ creator }) => isCreatorActive(this.context.store, state, creator)),
    );
    const working = shown.filter((_, i) => active[i]);
    const views = await Promise.all(working.map(async ({ id, record }) => this.view(groupId, id, record)));
    return views.sort((a, b) => b.createTime - a.createTime);
  }

  async revoke(caller: Caller, request: RevokeInvitationRequest): Promise<void> {
    const { conversationId: groupId, invitationId: id } = request;
    const actor = await this.usernames.writer(caller);
    if (!/^[A-Za-z0-9_-]{22}$/.test(id)) throw new ChatError('INVITATION_ENDED');
    const place = tables.invitation.at(groupId, id);
    let found: InvitationRecord | undefined;
    await changeGroup(this.writers.group(groupId), {
      names: [actor.folded],
      frees: true,
      prepare: async () => {
        found = (await readRow(this.context.store, place))?.record;
      },
      apply: (draft) => {
        const { number } = draft.actor(actor);
        if (!found) return;
        if (found.creator !== number) draft.actor(actor, 'moderate');
        draft.deleteRow(place.key);
        draft.invitations.set(id, undefined);
        draft.changeHead({});
      },
    });
  }

  /** Also reads the creators into `state`. */
  private async all(groupId: string, { members }: GroupState): Promise<readonly UsedInvitation[]> {
    const { store } = this.context;
    const [rows] = await read(store, [tables.invitation.range(groupId)]);
    const found = rows.map(({ parts: [, id], record }) => ({ id, record }));
    const creators = found.map(({ record }) => record.creator);
    const people = await this.people.of(groupId, [], creators);
    const all = found.map((one) => ({ ...one, creator: foldUsername(people(one.record.creator).username) }));
    await readMembers(
      store,
      groupId,
      members,
      all.map(({ creator }) => creator),
    );
    return all;
  }

  private async view(groupId: string, id: string, record: InvitationRecord): Promise<Invitation> {
    const { creator, createTime, expireTime, maxUses: most, uses } = record;
    const { username } = (await this.people.of(groupId, [], [creator]))(creator);
    return { id, code: `${groupId}.${id}`, createTime, expireTime, maxUses: most, uses, creator: username };
  }
}
