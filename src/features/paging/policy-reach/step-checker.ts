import type { Core } from '../../../chat/chat-host.js';
import { memberPages } from '../../../chat/membership/member-pages.js';
import { findProfile } from '../../../chat/people/account-lookup.js';
import { teamInGroup, toTeam } from '../../../chat/people/team-lookup.js';
import { foldUsername } from '../../../chat/people/username.js';
import { read, readRow } from '../../../chat/store-access/read-rows.js';
import { hasNames, type PolicyStep } from '../../../chat/tables/policy-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { activePeople, membersNamed } from '../../../chat/urgent/recipients.js';
import { findStandIns } from '../../../chat/urgent/stand-ins.js';
import {
  readWholeStepTeams,
  teamNamesIn,
  type StepNames,
  type StepTeam,
} from '../../../chat/urgent/step-teams.js';
import type { EscalationStep } from '../../../model/content/urgent.js';
import { maxPreviewed, type HookState, type StepReach } from '../../../model/policy-reach.js';
import type { HookClient } from '../../integrations/bots/outgoing-hooks/hook-client.js';
import { botTables } from '../../integrations/bots/tables.js';
import type { ContactMethods } from '../contact-methods/contact-methods.js';
import type { Mailer } from '../../messaging/notifications/email/mailer.js';
import { mailTables } from '../../messaging/notifications/email/mail-tables.js';
import type { DevicePush } from '../../messaging/notifications/push/device-push.js';
import { hasOptedOut, isQuiet } from '../../messaging/notifications/quiet-hours/is-quiet.js';

export type StepCheckerDependencies = Pick<Core, 'context'> & {
  readonly devicePush: DevicePush;
  readonly contactMethods: ContactMethods;
  readonly mailer: Mailer;
  readonly hookClient: HookClient;
};

/** `hasNames`: it names a person or a team, if only a deleted one. A step without names emails the earlier recipients. */
export type NamedStep = Pick<EscalationStep, 'people' | 'email' | 'hookId'> &
  StepNames & {
    readonly hasNames: boolean;
  };

type Person = { readonly accountId: string; readonly username: string };

/** Finds out whom the steps of one channel would notify now. Checks no permission. */
export class StepChecker {
  /** Ids of the accounts on which the results so far depend, and `@` with the name of each team in a schedule. */
  readonly accountIds = new Set<string>();

  /** `devices`: whether an account has one. Checkers that run together can share it. */
  constructor(
    private readonly dependencies: StepCheckerDependencies,
    private readonly groupId: string,
    private readonly devices = new Map<string, Promise<boolean>>(),
  ) {}

  async named(step: PolicyStep): Promise<NamedStep> {
    const rows = await read(
      this.dependencies.context.store,
      step.people.map((number) => tables.person.at(this.groupId, number)),
    );
    const named = rows.flatMap((row) => row?.record ?? []);
    for (const { accountId } of named) this.accountIds.add(accountId);
    for (const accountId of step.shared?.accountIds ?? []) this.accountIds.add(accountId);
    const usernames = named.flatMap(({ username }) => username || []);
    return { ...step, people: usernames, hasNames: hasNames(step) };
  }

  /**
   * Stops at the first way to reach somebody. The hook of a step with names counts only if one of them is a member.
   * `known`: the step's teams, if they have been read.
   */
  async reachesNobody(step: NamedStep, known?: readonly StepTeam[]): Promise<boolean> {
    const { store } = this.dependencies.context;
    const hasHook = ((await this.hookOf(step)) ?? 'gone') !== 'gone';
    if (!step.hasNames) return !(hasHook || (step.email && (await this.hasAnyAddress())));
    const teams = known ?? (await readWholeStepTeams(store, [step], this.dependencies.context.now()));
    for (const { members } of teams) for (const [accountId] of members) this.accountIds.add(accountId);
    for (const name of teams.flatMap((one) => one.teams ?? [])) this.accountIds.add(`@${name}`);
    for (const { accountId } of await this.readers(step.people, teams))
      if (hasHook || (await this.canNotify(accountId, step))) return false;
    return true;
  }

  /**
   * Whether the step would reach nobody during somebody's shifts, names a deleted team or schedule, or is shared and names
   * somebody who can't read the channel. It looks at whole rotations, so a handoff doesn't change the result.
   */
  async missesSomebody(step: NamedStep): Promise<boolean> {
    const { store, now } = this.dependencies.context;
    const teams = await readWholeStepTeams(store, [step], now());
    if (teams.filter(({ kind }) => kind !== 'named').length < step.teams.length + (step.nextIn?.length ?? 0))
      return true;
    const shared = teams.filter(({ kind }) => kind === 'named' || kind === 'shared');
    if ((await findStandIns(store, this.groupId, shared, Infinity)).some(({ mayJoin }) => !mayJoin))
      return true;
    const schedules = teams.filter(({ isSchedule }) => isSchedule);
    if (schedules.length === 0) return false;
    const hasHook = ((await this.hookOf(step)) ?? 'gone') !== 'gone';
    const members = await this.readers([], schedules);
    for (const [accountId] of schedules.flatMap((one) => one.members)) {
      if (!members.some((one) => one.accountId === accountId)) return true;
      if (!hasHook && !(await this.canNotify(accountId, step))) return true;
    }
    return false;
  }

  /** `withTeams`: false leaves the teams and their members out of the lists. */
  async describe(whole: NamedStep, withTeams: boolean): Promise<StepReach> {
    const { context, mailer } = this.dependencies;
    const step = withTeams ? whole : { ...whole, teams: [], nextIn: [] };
    const allTeams = await readWholeStepTeams(context.store, [whole], context.now());
    const teams = withTeams ? allTeams : [];
    const members = await this.readers(step.people, teams);
    // A schedule pages its people only while they are on call, and then quiet hours don't apply.
    const inSchedules = new Set(
      teams.flatMap((one) => (one.isSchedule && one.kind !== 'next' ? one.members.map(([id]) => id) : [])),
    );
    const sendsEmail = step.email && mailer.isAvailable;
    const people = await Promise.all(
      members.slice(0, maxPreviewed).map(async ({ accountId, username }) => ({
        username,
        push: await this.hasDevice(accountId),
        contact: await this.hasMethod(accountId),
        email: sendsEmail && (await this.hasAddress(accountId)),
        isQuiet:
          !inSchedules.has(accountId) &&
          (await isQuiet(context, accountId, {
            isUrgent: true,
            isEscalation: true,
            conversationId: this.groupId,
          })),
        optedOut: !inSchedules.has(accountId) && (await hasOptedOut(context.store, accountId)),
      })),
    );
    const those = (test: (one: (typeof people)[number]) => boolean) =>
      people.filter(test).map(({ username }) => username);
    const { absent, ...missing } = await this.missingIn(step, teams, members);
    const hook = await this.hookOf(step);
    return {
      push: those(({ push }) => push),
      contact: those(({ contact }) => contact),
      email: those(({ email }) => email),
      quiet: those(({ push, contact, email, isQuiet }) => isQuiet && (push || contact || email)),
      optedOut: those(({ optedOut }) => optedOut),
      noDevice: those(({ push }) => !push),
      noAddress: those(({ email }) => sendsEmail && !email),
      absent: absent.slice(0, maxPreviewed),
      ...missing,
      omittedCount: members.length - people.length + Math.max(0, absent.length - maxPreviewed),
      ...(hook && { hook }),
      reachesNobody: await this.reachesNobody(whole, allTeams),
    };
  }

  /** The members among these people, and the people in the schedules who would join for any message. */
  private async readers(people: readonly string[], teams: readonly StepTeam[]): Promise<readonly Person[]> {
    const { store } = this.dependencies.context;
    const members = await membersNamed(store, this.groupId, people, teams);
    const standIns = await findStandIns(store, this.groupId, teams, Infinity);
    return [...members, ...standIns.filter(({ mayJoin }) => mayJoin)];
  }

  /** A name without an account counts as absent, so that a preview does not tell who has one. */
  private async missingIn(step: NamedStep, teams: readonly StepTeam[], members: readonly Person[]) {
    const { store } = this.dependencies.context;
    const [absent, inactive] = [new Map<string, string>(), [] as string[]];
    const active = new Set(members.map(({ username }) => foldUsername(username)));
    for (const name of step.people.filter((one) => !active.has(foldUsername(one)))) {
      const member = await readRow(store, tables.member.at(this.groupId, foldUsername(name)));
      if (member?.record.state === 'in') inactive.push(member.record.username);
      else absent.set(foldUsername(name), name);
    }
    const staffed = new Set<string>();
    for (const record of teams) {
      const team = await teamInGroup(store, await toTeam(store, record), this.groupId);
      const outside = [...team.absent, ...team.banned];
      for (const { username } of outside)
        if (!active.has(foldUsername(username))) absent.set(foldUsername(username), username);
      if (record.kind !== 'named' && team.present.length + outside.length > 0) staffed.add(record.name);
    }
    return {
      absent: [...absent.values()],
      inactive,
      emptyTeams: teamNamesIn([step]).filter((name) => !staffed.has(name)),
    };
  }

  async hookOf({ hookId = '' }: Pick<NamedStep, 'hookId'>): Promise<HookState | undefined> {
    const { context, hookClient } = this.dependencies;
    if (hookId === '') return undefined;
    const hook = (await readRow(context.store, botTables.hook.at(this.groupId, hookId)))?.record;
    if (!hook || !hookClient.accepts(hook.url)) return 'gone';
    this.accountIds.add(hook.accountId);
    const bot = (await findProfile(context.store, hook.accountId))?.record;
    const place = tables.member.at(this.groupId, foldUsername(bot?.username ?? ''));
    const member = (await readRow(context.store, place))?.record;
    if (member?.accountId !== hook.accountId || member.state !== 'in') return 'gone';
    return hook.problem === '' ? 'working' : 'failing';
  }

  private async canNotify(accountId: string, { email }: NamedStep): Promise<boolean> {
    return (
      (await this.hasDevice(accountId)) ||
      (await this.hasMethod(accountId)) ||
      (email && this.hasAddress(accountId))
    );
  }

  private async hasDevice(accountId: string): Promise<boolean> {
    const known =
      this.devices.get(accountId) ??
      this.dependencies.devicePush.devices(accountId).then((all) => all.length > 0);
    this.devices.set(accountId, known);
    return known;
  }

  private async hasMethod(accountId: string): Promise<boolean> {
    return (await this.dependencies.contactMethods.withMethod([accountId])).size > 0;
  }

  private async hasAddress(accountId: string): Promise<boolean> {
    return (await this.withAddress([{ accountId }])).length > 0;
  }

  private async hasAnyAddress(): Promise<boolean> {
    const { context, mailer } = this.dependencies;
    if (!mailer.isAvailable) return false;
    for await (const members of memberPages(context.store, this.groupId)) {
      for (const { accountId } of members) this.accountIds.add(accountId);
      if ((await activePeople(context.store, await this.withAddress(members))).length > 0) return true;
    }
    return false;
  }

  private async withAddress<T extends { readonly accountId: string }>(
    people: readonly T[],
  ): Promise<readonly T[]> {
    const { context, mailer } = this.dependencies;
    if (!mailer.isAvailable) return [];
    const boxes = await read(
      context.store,
      people.map(({ accountId }) => mailTables.box.at(accountId)),
    );
    return people.filter((_, i) => (boxes[i]?.record.address ?? '') !== '');
  }
}
