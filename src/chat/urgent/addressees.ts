import { isBot } from '../../model/bots.js';
import { urgentLimits, type UrgentInput } from '../../model/content/urgent.js';
import { maxNameLength, namePattern } from '../../model/limits.js';
import { aliasesOfAll } from '../../model/markup/mentions.js';
import type { Append } from '../commits/messages/message-operations.js';
import type { ChatContext } from '../context/chat-context.js';
import type { Caller } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import type { GroupAccess } from '../membership/access.js';
import { mayMentionAll } from '../membership/group-permissions.js';
import { memberPages } from '../membership/member-pages.js';
import { readTeams, type FoundTeam } from '../people/team-lookup.js';
import { foldUsername } from '../people/username.js';
import type { MemberRecord } from '../tables/group-tables.js';
import { hasNames, type PolicyStep } from '../tables/policy-tables.js';
import { activePeople, membersNamed, membersNumbered } from './recipients.js';
import { findStandIns, type StandIn } from './stand-ins.js';
import { readStepTeams, type StepTeam } from './step-teams.js';

export type Addressed = {
  /** Numbers of members. */
  readonly addressed: readonly number[];
  /** People on call who join the channel before the message is stored. */
  readonly joining?: readonly StandIn[];
  /** The teams and schedules that have supplied the people. */
  readonly teams?: readonly string[];
  /** The text names nobody, and a step of the policy has supplied the people. */
  readonly isFromStep?: true;
  /** Their step pages the people, not the send: after the first step's delay, or when the sender's own step falls through. */
  readonly later?: 'delay' | 'fallThrough';
};

type Implying = Pick<Append, 'mentioned' | 'teams'> & Pick<UrgentInput, 'mode'>;

/** Finds the people whom a member's new urgent message addresses. Changes nothing. */
export class Addressees {
  constructor(
    private readonly context: Pick<ChatContext, 'store' | 'now'>,
    private readonly access: GroupAccess,
  ) {}

  /** Refuses a name that stands for nobody, so that a typing error leaves nobody out. An empty team is no such error. */
  async named({ guest }: Caller, names: readonly string[]): Promise<Addressed> {
    const { store, now } = this.context;
    // A guest could find out who is in any team by addressing it.
    const knowsTeams = !guest || isBot(this.access.member.username);
    const members: MemberRecord[] = [];
    const joining: StandIn[] = [];
    const allTeams: FoundTeam[] = [];
    for (const name of names) {
      if (name.length > maxNameLength || !namePattern.test(name)) throw new ChatError('URGENT_NO_RECIPIENTS');
      const teams = await readTeams(store, knowsTeams ? [foldUsername(name)] : [], now());
      joining.push(...(await this.joiningFrom(teams)));
      const found = await membersNamed(store, this.access.id, [name], teams);
      allTeams.push(...teams);
      if (found.length === 0 && teams.length === 0)
        throw new ChatError('URGENT_NO_RECIPIENTS', { about: name });
      members.push(...found);
    }
    const addressed = this.othersAmong(members);
    if (addressed.length === 0 && allTeams.length === 0) throw new ChatError('URGENT_NO_RECIPIENTS');
    return { addressed, joining, teams: allTeams.map(({ name }) => name) };
  }

  /** The mentioned people, or else the people of the policy, or else all members. */
  async implied(
    { mentioned, teams: mentionedTeams, mode }: Implying,
    steps: readonly PolicyStep[],
  ): Promise<Addressed> {
    const { store, now } = this.context;
    const { id, member, head } = this.access;
    const teams = mentionedTeams?.map(({ name }) => name) ?? [];
    const isPerson = !isBot(member.username);
    const people = mentioned.filter((name) => name !== '');
    const members = await membersNamed(store, id, people);
    const meansAll = (name: string): boolean =>
      name === '' ||
      (aliasesOfAll.includes(name) && !members.some((one) => foldUsername(one.username) === name));
    if (isPerson && mentioned.some(meansAll)) return { addressed: await this.everybody() };
    const named = this.othersAmong(members);
    const schedules = (await readTeams(store, teams, now())).filter(({ isSchedule }) => isSchedule);
    // A word that names no other member is just text. A team without members here must not wake the whole group.
    if (named.length + schedules.length > 0 || (isPerson && mentionedTeams)) {
      const joining = await this.joiningFrom(schedules);
      const onDuty = await membersNamed(store, id, [], schedules);
      return { addressed: this.othersAmong([...members, ...onDuty]), joining, teams };
    }
    const byPolicy = await this.byPolicy(steps, mode);
    if (byPolicy) return { ...byPolicy, teams: [...teams, ...(byPolicy.teams ?? [])] };
    // Where all members would be too many, the owners take their place.
    const mayGoOn = !isPerson || steps.length > 0;
    if (mayGoOn && isPerson && !mayMentionAll(member, head.memberCount)) return { addressed: [], teams };
    const all = await this.everybody();
    return { addressed: mayGoOn && all.length > urgentLimits.maxRecipients ? [] : all, teams };
  }

  /** The people of the first step that has any. Undefined if the policy doesn't say whom to page. */
  private async byPolicy(
    steps: readonly PolicyStep[],
    mode: UrgentInput['mode'],
  ): Promise<Addressed | undefined> {
    const { store, now } = this.context;
    const { id, self } = this.access;
    if (!steps.some(hasNames)) return undefined;
    // A message that everyone must acknowledge counts its recipients when it is sent.
    const mayWait = mode === 'any';
    let later: Addressed['later'] = mayWait && steps[0]?.afterSeconds !== 0 ? 'delay' : undefined;
    // A refusal because of an empty or huge team would prevent the later steps.
    for (const step of steps) {
      const teams = await readStepTeams(store, [step], now());
      const joining = await this.joiningFrom(teams);
      const members = [
        ...(await membersNumbered(store, id, step.people)),
        ...(await membersNamed(store, id, [], teams)),
      ];
      const addressed = this.othersAmong(members).slice(0, urgentLimits.maxRecipients);
      if (addressed.length + joining.length > 0)
        return { addressed, joining, isFromStep: true, ...(later ? { later } : { teams: step.teams }) };
      if (mayWait && members.some(({ number }) => number === self)) later ??= 'fallThrough';
    }
    return { addressed: [], ...(later && { later }) };
  }

  /** Call it before reading the members, so that a person whom another message adds meanwhile is found by one of the two. */
  private async joiningFrom(teams: readonly StepTeam[]): Promise<readonly StandIn[]> {
    return (await findStandIns(this.context.store, this.access.id, teams)).filter(({ mayJoin }) => mayJoin);
  }

  private async everybody(): Promise<readonly number[]> {
    const { store } = this.context;
    const { id, member, head } = this.access;
    if (!isBot(member.username) && !mayMentionAll(member, head.memberCount))
      throw new ChatError('URGENT_RECIPIENTS_TOO_MANY');
    const numbers: number[] = [];
    for await (const members of memberPages(store, id)) {
      numbers.push(...this.othersAmong(await activePeople(store, members)));
      if (numbers.length > urgentLimits.maxRecipients) break;
    }
    return numbers;
  }

  private othersAmong(members: readonly MemberRecord[]): readonly number[] {
    return [...new Set(members.map(({ number }) => number))].filter((number) => number !== this.access.self);
  }
}
