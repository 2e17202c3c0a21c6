import type { GroupSettings, GroupEvent, MemberRole } from '../../../src/chat/context/types.js';
import { ChatError } from '../../../src/chat/errors/chat-error.js';
import { adminReasons } from '../../../src/features/workspace/admin/reasons.js';

export type Person = { readonly name: string; alive: boolean };

type Line = {
  readonly sender: Person;
  readonly id: string;
  readonly sent: string;
  text: string | null;
  readonly event: GroupEvent['kind'] | '';
  readonly subjects: readonly Person[];
  /** Null: everybody. */
  readonly mentions: readonly (Person | null)[];
  /** Every newcomer may read it. */
  readonly open: boolean;
};

type Membership = {
  readonly person: Person;
  state: 'in' | 'left' | 'removed' | 'banned';
  role: MemberRole;
  since: number;
  readSeq: number;
  readonly may: Set<number>;
  readonly hidden: Set<number>;
};

type Invitation = {
  readonly name: number;
  readonly by: Membership;
  readonly most: number;
  uses: number;
  /** What the creator could read of what was there then; undefined: nothing is granted. */
  readonly grants: ReadonlySet<number> | undefined;
  readonly head: number;
};

export type Group = {
  settings: GroupSettings;
  readonly log: Line[];
  /** In the order of their first joining. */
  readonly members: Membership[];
  /** In the order of their appointment. */
  owners: Membership[];
  moderators: Membership[];
  invitations: Invitation[];
  deleted: boolean;
};

/** What is undefined stays. */
type Changes = { readonly [K in keyof GroupSettings]?: GroupSettings[K] | undefined };

export type Shown = Readonly<Record<'seq' | 'sender' | 'text', unknown>>;

const gone = 'CONVERSATION_NOT_FOUND';

/** What groups promise, in memory and without a store: tests compare the two. */
export class GroupModel {
  readonly groups: Group[] = [];
  private readonly people: Person[] = [];
  private invited = 0;

  person(name: string): Person | undefined {
    return this.people.find((person) => person.alive && person.name === name);
  }

  createPerson(name: string): Person {
    if (this.person(name)) throw new ChatError(adminReasons.USERNAME_TAKEN);
    const person = { name, alive: true };
    this.people.push(person);
    return person;
  }

  removePerson(person: Person): void {
    for (const group of this.groups) {
      const member = group.members.find((one) => one.person === person);
      if (!member || group.deleted) continue;
      if (member.state === 'in' && inside(group).length === 1) group.deleted = true;
      else if (member.state === 'in') this.goAway(group, member);
      group.members.splice(group.members.indexOf(member), 1);
    }
    person.alive = false;
  }

  create(creator: Person, settings: GroupSettings, names: readonly string[]): Group {
    if (settings.join === 'open' && settings.handle === '') throw new ChatError('HANDLE_MISSING');
    const others = this.find(names).filter((one) => one !== creator);
    this.requireFree(settings.handle, undefined);
    const group: Group = {
      settings,
      log: [],
      members: [],
      owners: [],
      moderators: [],
      invitations: [],
      deleted: false,
    };
    this.groups.push(group);
    const [first] = [creator, ...others].map((person) => this.letIn(group, person, new Set()));
    if (first) appoint(group, first, 'owner');
    this.say(group, creator, { event: 'created', subjects: others });
    return group;
  }

  join(person: Person, group: Group): void {
    const member = group.members.find((one) => one.person === person);
    if (!group.deleted && member?.state === 'in') return;
    if (group.deleted || group.settings.join !== 'open') throw new ChatError('GROUP_NOT_FOUND');
    if (member?.state === 'banned') throw new ChatError('BANNED');
    this.letIn(group, person, new Set());
    this.say(group, person, { event: 'joined' });
  }

  /** `name`: of the invitation. */
  use(person: Person, group: Group, name: number): void {
    const member = group.members.find((one) => one.person === person);
    if (!group.deleted && member?.state === 'in') return;
    if (group.deleted) throw new ChatError('INVITATION_ENDED');
    if (member?.state === 'banned') throw new ChatError('BANNED');
    const invitation = group.invitations.find((one) => one.name === name);
    if (!invitation) throw new ChatError('INVITATION_ENDED');
    const { by, grants, head } = invitation;
    const valid = works(invitation) && group.members.includes(by) && ['in', 'left'].includes(by.state);
    if (!valid || !mayAdd(group, by)) throw new ChatError('INVITATION_ENDED');
    const granted = [...by.may].filter((seq) => grants && (seq > head || grants.has(seq)));
    this.letIn(group, person, new Set(granted));
    invitation.uses += 1;
    this.say(group, person, { event: 'joined' });
  }

  add(caller: Person, group: Group, names: readonly string[], allHistory: boolean): void {
    const actor = require(group, caller);
    if (!mayAdd(group, actor)) throw new ChatError('MODERATORS_ONLY');
    const people = this.find(names).filter((one) => one !== caller);
    const known = (person: Person) => group.members.find((one) => one.person === person);
    if (actor.role === 'member' && people.some((person) => known(person)?.state === 'banned'))
      throw new ChatError('MEMBER_BANNED');
    const added = people.filter((person) => known(person)?.state !== 'in');
    const granted = allHistory ? new Set(actor.may) : new Set<number>();
    for (const person of added) this.letIn(group, person, granted);
    if (added.length > 0) this.say(group, caller, { event: 'added', subjects: added });
  }

  /** Returns who owns the group by that. */
  leave(caller: Person, group: Group): string | undefined {
    const member = require(group, caller);
    if (inside(group).length === 1) throw new ChatError('LAST_MEMBER');
    return this.goAway(group, member);
  }

  remove(caller: Person, group: Group, name: string, ban: boolean): void {
    const actor = require(group, caller);
    if (actor.role === 'member') throw new ChatError('MODERATORS_ONLY');
    const person = this.person(name);
    if (ban && !person) throw new ChatError('ACCOUNT_NOT_FOUND');
    if (person === caller) throw new ChatError('NOT_YOURSELF');
    let member = group.members.find((one) => one.person === person);
    if (!ban && member?.state !== 'in') throw new ChatError('MEMBER_NOT_FOUND');
    if (!person) return;
    if (!member) {
      member = stranger(person);
      group.members.push(member);
    }
    if (actor.role === 'moderator' && member.role !== 'member') throw new ChatError('OWNERS_ONLY');
    const was = member.state;
    appoint(group, member, 'member');
    member.state = ban ? 'banned' : 'removed';
    if (was === 'in') this.say(group, caller, { event: 'removed', subjects: [person] });
  }

  setRole(caller: Person, group: Group, name: string, role: MemberRole): void {
    if (require(group, caller).role !== 'owner') throw new ChatError('OWNERS_ONLY');
    const member = group.members.find((one) => one.person === this.person(name));
    if (member?.state !== 'in') throw new ChatError('MEMBER_NOT_FOUND');
    if (member.role === role) return;
    if (member.role === 'owner' && group.owners.length === 1) throw new ChatError('LAST_OWNER');
    appoint(group, member, role);
    this.say(group, caller, { event: 'role', subjects: [member.person], text: role });
  }

  update(caller: Person, group: Group, request: Changes): void {
    const actor = require(group, caller);
    const changed = Object.entries(request).filter(
      ([name, value]) => value !== undefined && value !== group.settings[name as keyof GroupSettings],
    );
    const names = changed.map(([name]) => name);
    const others = names.filter((name) => name !== 'title' && name !== 'topic');
    if (actor.role === 'owner' && others.includes('handle')) this.requireFree(request.handle ?? '', group);
    if (others.length > 0 && actor.role !== 'owner') throw new ChatError('OWNERS_ONLY');
    if (actor.role === 'member') throw new ChatError('MODERATORS_ONLY');
    const settings = { ...group.settings, ...Object.fromEntries(changed) } as GroupSettings;
    if (names.length > 0 && settings.join === 'open' && settings.handle === '')
      throw new ChatError('HANDLE_MISSING');
    group.settings = settings;
    if (names.includes('title')) this.say(group, caller, { event: 'title', text: settings.title });
    if (names.includes('topic')) this.say(group, caller, { event: 'topic', text: settings.topic });
    if (others.length > 0) this.say(group, caller, { event: 'settings' });
  }

  delete(caller: Person, group: Group): void {
    if (require(group, caller).role !== 'owner') throw new ChatError('OWNERS_ONLY');
    group.deleted = true;
  }

  /** Returns the name of the invitation. */
  invite(caller: Person, group: Group, most: number, allHistory: boolean): number {
    const by = require(group, caller);
    if (!mayAdd(group, by)) throw new ChatError('MODERATORS_ONLY');
    this.invited += 1;
    const grants = allHistory ? new Set(by.may) : undefined;
    const invitation = { name: this.invited, by, most, uses: 0, grants, head: group.log.length };
    group.invitations = [...group.invitations.filter(works), invitation];
    return this.invited;
  }

  revoke(caller: Person, group: Group, name: number): void {
    const member = require(group, caller);
    const invitation = group.invitations.find((one) => one.name === name);
    if (!invitation) return;
    if (invitation.by !== member && member.role === 'member') throw new ChatError('MODERATORS_ONLY');
    group.invitations = group.invitations.filter((one) => one !== invitation);
  }

  /** Returns the number of the message. */
  send(caller: Person, group: Group, text: string, id: string): number {
    if (group.deleted) throw new ChatError(gone);
    const before = group.log.findIndex((line) => line.sender === caller && line.id === id);
    const stored = group.log[before];
    if (stored) {
      if (stored.text !== null && stored.sent !== text) throw new ChatError('CLIENT_MESSAGE_ID_REUSED');
      return before + 1;
    }
    const member = require(group, caller);
    if (group.settings.posting === 'moderators' && member.role === 'member')
      throw new ChatError('POSTING_DENIED');
    const named = /@(\w+)/.exec(text)?.[1];
    const mentioned = inside(group).find(({ person }) => person !== caller && person.name === named);
    const mentions = named === 'all' ? [null] : mentioned ? [mentioned.person] : [];
    return this.say(group, caller, { id, text, mentions });
  }

  erase(caller: Person, group: Group, seqs: readonly number[], forEveryone: boolean): void {
    const member = require(group, caller);
    if (seqs.some((seq) => !member.may.has(seq))) throw new ChatError('MESSAGE_NOT_FOUND');
    if (!forEveryone) {
      for (const seq of seqs) member.hidden.add(seq);
      return;
    }
    const lines = seqs.flatMap((seq) => group.log[seq - 1] ?? []);
    if (lines.some(({ event }) => event !== '')) throw new ChatError('EVENT_NOT_DELETABLE');
    if (member.role === 'member' && lines.some(({ sender }) => sender !== caller))
      throw new ChatError('NOT_THE_SENDER');
    for (const line of lines) line.text = null;
  }

  markRead(caller: Person, group: Group, seq: number): number {
    const member = require(group, caller);
    if (seq > group.log.length) throw new ChatError('MESSAGE_NOT_FOUND');
    member.readSeq = Math.max(seq, readIn(member));
    return member.readSeq;
  }

  withHandle(handle: string): Group | undefined {
    if (handle === '') return undefined;
    return this.groups.find((group) => !group.deleted && group.settings.handle === handle);
  }

  /** The caller's part in a group that it is in. */
  member(person: Person, group: Group): Membership | undefined {
    const member = group.members.find((one) => one.person === person);
    return !group.deleted && member?.state === 'in' ? member : undefined;
  }

  read(group: Group, { may, hidden }: Membership): Shown[] {
    return group.log.flatMap((line, i): Shown[] => {
      const { sender, text, event, subjects, mentions } = line;
      if (!may.has(i + 1) || hidden.has(i + 1)) return [];
      const names = (people: readonly (Person | null)[]) => people.map((one) => (one ? nameOf(one) : '@all'));
      const shown = { seq: i + 1, sender: nameOf(sender) };
      if (event !== '') return [{ ...shown, text: [event, ...names(subjects), text] }];
      return [{ ...shown, text: text === null ? null : [text, ...names(mentions)] }];
    });
  }

  unread(group: Group, member: Membership): Shown[] {
    return this.read(group, member).filter(({ seq }) => {
      const line = group.log[(seq as number) - 1];
      const fresh = (seq as number) > Math.max(member.readSeq, member.since);
      return fresh && line?.event === '' && line.text !== null && line.sender !== member.person;
    });
  }

  view(group: Group, member: Membership) {
    const { title, handle, join, history, posting } = group.settings;
    const unread = this.unread(group, member);
    const mentions = unread.filter(({ seq }) =>
      group.log[(seq as number) - 1]?.mentions.some((one) => one === null || one === member.person),
    );
    return {
      title,
      handle,
      join,
      history,
      posting,
      headSeq: group.log.length,
      readSeq: readIn(member),
      unread: unread.length,
      mentions: mentions.length,
      last: this.read(group, member).find(({ seq }) => seq === group.log.length),
      role: member.role,
      members: inside(group).length,
      owners: group.owners.slice(0, 3).map(({ person }) => person.name),
    };
  }

  /** Everybody who is in, by name. */
  list(group: Group): string[] {
    return inside(group)
      .map(({ person, role }) => `${person.name} ${role}`)
      .sort();
  }

  private find(names: readonly string[]): Person[] {
    const found = names.map((name) => this.person(name));
    if (found.includes(undefined)) throw new ChatError('ACCOUNT_NOT_FOUND');
    return [...new Set(found.flatMap((one) => one ?? []))];
  }

  private requireFree(handle: string, own: Group | undefined): void {
    const owner = this.withHandle(handle);
    if (owner && owner !== own) throw new ChatError('HANDLE_TAKEN');
  }

  private letIn(group: Group, person: Person, granted: ReadonlySet<number>): Membership {
    let member = group.members.find((one) => one.person === person);
    if (!member) {
      member = stranger(person);
      group.members.push(member);
    }
    const role = member.state === 'left' ? member.role : 'member';
    member.state = 'in';
    member.since = group.log.length + 1;
    group.log.forEach(({ open }, i) => {
      if (open || granted.has(i + 1)) member.may.add(i + 1);
    });
    appoint(group, member, role);
    return member;
  }

  private goAway(group: Group, member: Membership): string | undefined {
    let owner: string | undefined;
    if (group.owners.length === 1 && group.owners[0] === member) {
      const heir = group.moderators[0] ?? inside(group).find((one) => one !== member);
      if (heir) {
        appoint(group, heir, 'owner');
        owner = nameOf(heir.person);
        this.say(group, member.person, { event: 'role', subjects: [heir.person], text: 'owner' });
      }
    }
    const { role } = member;
    appoint(group, member, 'member');
    member.role = role;
    member.state = 'left';
    this.say(group, member.person, { event: 'left' });
    return owner;
  }

  private say(group: Group, sender: Person, line: Partial<Line>): number {
    const { id = '', text = '', event = '', subjects = [], mentions = [] } = line;
    const open = group.settings.history === 'all';
    group.log.push({ sender, id, sent: text ?? '', text, event, subjects, mentions, open });
    const seq = group.log.length;
    for (const { may } of inside(group)) may.add(seq);
    return seq;
  }
}

function stranger(person: Person): Membership {
  const never = { state: 'left', role: 'member', since: 0, readSeq: 0 } as const;
  return { person, ...never, may: new Set(), hidden: new Set() };
}

function inside({ members }: Group): Membership[] {
  return members.filter(({ state }) => state === 'in');
}

function require(group: Group, person: Person): Membership {
  const member = group.members.find((one) => one.person === person);
  if (group.deleted || member?.state !== 'in') throw new ChatError(gone);
  return member;
}

/** The message that tells of the joining is there to be read. */
function readIn({ readSeq, since }: Membership): number {
  return Math.max(readSeq, since - 1);
}

function mayAdd({ settings }: Group, { role }: Membership): boolean {
  return settings.adding === 'all' || role !== 'member';
}

function works({ most, uses }: Invitation): boolean {
  return most === 0 || uses < most;
}

function appoint(group: Group, member: Membership, role: MemberRole): void {
  const without = (list: readonly Membership[]) => list.filter((one) => one !== member);
  group.owners = role === 'owner' ? [...without(group.owners), member] : without(group.owners);
  group.moderators =
    role === 'moderator' ? [...without(group.moderators), member] : without(group.moderators);
  member.role = role;
}

function nameOf({ alive, name }: Person): string {
  return alive ? name : '';
}
