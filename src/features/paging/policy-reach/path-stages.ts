// Plays an alert through a channel's policy without sending anything. People are found by the functions that page them.
// The order of the stages repeats chat/commits/messages/fall-through.ts, and test/domain/escalation-paths.test.ts
// compares the two on random policies.
import type { GroupAccess } from '../../../chat/membership/access.js';
import { memberPages } from '../../../chat/membership/member-pages.js';
import { hasNames, type PolicyStep } from '../../../chat/tables/policy-tables.js';
import { Addressees } from '../../../chat/urgent/addressees.js';
import { membersNumbered, membersOfStep } from '../../../chat/urgent/recipients.js';
import { findStandIns } from '../../../chat/urgent/stand-ins.js';
import { readStepTeams } from '../../../chat/urgent/step-teams.js';
import {
  maxListed,
  type PathPerson,
  type PathStage,
  type PathTeam,
} from '../../../model/content/escalation-paths.js';
import type { DeliveryMethod } from '../../../model/content/urgent-timeline.js';
import { emailsAtOnce } from '../escalation/open-escalation.js';
import type { PathPeople, Person, PersonFacts } from './path-people.js';
import { StepChecker, type StepCheckerDependencies } from './step-checker.js';

/** A stage before its people are looked at. */
type Plan = Pick<PathStage, 'stage' | 'step' | 'afterSeconds' | 'teams' | 'hook'> & {
  readonly people: readonly Person[];
  readonly outsiders: readonly Person[];
  readonly email: boolean;
  /** A step without names reaches somebody only by its email or its hook. */
  readonly hasNoNames?: boolean;
};

const unnamed = { step: 0, teams: [], outsiders: [] } as const;

/** The stages of an alert that a bot posts now without mentions, as one member of the channel may see them. */
export class PathStages {
  constructor(
    private readonly dependencies: StepCheckerDependencies,
    private readonly people: PathPeople,
    private readonly access: GroupAccess,
  ) {}

  /** `owners`: the numbers of the channel's owners. */
  async list(steps: readonly PolicyStep[], owners: readonly number[]): Promise<readonly PathStage[]> {
    const { id } = this.access;
    const { first, pagesAll } = await this.addressed(steps);
    const stages: PathStage[] = [];
    if (pagesAll && steps[0]?.afterSeconds !== 0) {
      const email = emailsAtOnce(id, steps);
      stages.push(
        await this.judge({ ...unnamed, stage: 'send', afterSeconds: 0, people: first, email }, false),
      );
    }
    const waiting = [...first];
    let shift = 0;
    for (const [i, step] of steps.entries()) {
      const last = stages.at(-1);
      if (last?.reach === 'nobody') shift = step.afterSeconds - last.afterSeconds;
      const plan = await this.planOf(step, waiting);
      if (!plan.hasNoNames) waiting.push(...plan.people);
      stages.push(
        await this.judge({ ...plan, step: i + 1, afterSeconds: step.afterSeconds - shift }, !pagesAll),
      );
    }
    const last = stages.at(-1);
    if (last?.reach !== 'nobody') return stages;
    const people = await membersNumbered(this.dependencies.context.store, id, owners);
    const { afterSeconds } = last;
    return [
      ...stages,
      await this.judge({ ...unnamed, stage: 'owners', afterSeconds, people, email: true }, true),
    ];
  }

  /** The people whom the alert addresses when it is posted. */
  private async addressed(steps: readonly PolicyStep[]) {
    const { context } = this.dependencies;
    const { access } = this;
    // No member has the number 0.
    const bot = { ...access, self: 0, member: { ...access.member, username: 'alert[bot]' } };
    const found = await new Addressees(context, bot).implied({ mentioned: [], mode: 'any' }, steps);
    const pagesAll = !steps.some(hasNames);
    const { addressed, joining = [], later } = found;
    if (later) return { first: [], pagesAll };
    if (!pagesAll)
      return {
        first: [...joining, ...(await membersNumbered(context.store, access.id, addressed))],
        pagesAll,
      };
    // One range is cheaper than the rows of each number.
    const [numbers, first] = [new Set(addressed), [] as Person[]];
    if (numbers.size > 0)
      for await (const page of memberPages(context.store, access.id))
        first.push(...page.filter(({ number }) => numbers.has(number)));
    return { first, pagesAll };
  }

  private async planOf(
    step: PolicyStep,
    waiting: readonly Person[],
  ): Promise<Omit<Plan, 'step' | 'afterSeconds'>> {
    const { store, now } = this.dependencies.context;
    const { id } = this.access;
    const hook = await new StepChecker(this.dependencies, id).hookOf(step);
    const common = { stage: 'step', email: step.email, hook } as const;
    if (!hasNames(step)) return { ...unnamed, ...common, people: waiting, hasNoNames: true };
    const time = now();
    const found = await readStepTeams(store, [step], time);
    const standIns = await findStandIns(store, id, found, Infinity);
    // Somebody who has joined for the alert can read it, even if the channel hides its history.
    const hasJoined = ({ accountId }: Person) => waiting.some((one) => one.accountId === accountId);
    const outsiders = standIns.filter((one) => !one.mayJoin && !hasJoined(one));
    const people = [
      ...(await membersOfStep(store, id, step, time)),
      ...standIns.filter((one) => !outsiders.includes(one)),
    ];
    const ids = new Set([...people, ...outsiders].map(({ accountId }) => accountId));
    const teamOf = (name: string, next: boolean): PathTeam => {
      const team = found.find(
        (one) => one.name === name && one.kind !== 'named' && (one.kind === 'next') === next,
      );
      const empty = !team?.members.some(([accountId]) => ids.has(accountId));
      return { name, schedule: team?.isSchedule === true, empty, ...(next && { next }) };
    };
    const teams = [
      ...step.teams.map((name) => teamOf(name, false)),
      ...(step.nextIn ?? []).map((name) => teamOf(name, true)),
    ];
    return { ...common, teams, people, outsiders };
  }

  private async judge(
    { people, outsiders, email, hasNoNames, ...stage }: Plan,
    isEscalation: boolean,
  ): Promise<PathStage> {
    const { id, member } = this.access;
    const all = await this.people.describe([...outsiders, ...people], id, isEscalation);
    const isOutside = ({ accountId }: Person) => outsiders.some((one) => one.accountId === accountId);
    const methodsOf = (one: PersonFacts): readonly DeliveryMethod[] => [
      ...one.working,
      ...(one.hasDevice ? (['push'] as const) : []),
      ...(email && one.hasEmail ? (['email'] as const) : []),
      ...(stage.hook === 'working' ? (['hook'] as const) : []),
    ];
    const isOwn = ({ accountId }: Person) => accountId === member.accountId;
    const isShown = (one: Person) => !isOutside(one) && (member.role === 'owner' || isOwn(one));
    // The stage's reach, and with it the later stages, must not depend on what is withheld (G11).
    const awake = all.filter((one) => isShown(one) && !one.isQuiet);
    const counts = (method: DeliveryMethod) => !hasNoNames || method === 'email' || method === 'hook';
    const isReached = awake.some((one) => methodsOf(one).some(counts));
    const reachOf = (): PathStage['reach'] => {
      if (isReached && awake.some(({ working }) => working.length > 0)) return 'phone';
      if (all.some((one) => !isOutside(one) && !isShown(one))) return 'withheld';
      return isReached ? 'notification' : 'nobody';
    };
    const listed = [...all.filter(isOwn), ...all.filter((one) => !isOwn(one))].slice(0, maxListed);
    return {
      ...stage,
      people: listed.map((one): PathPerson => {
        const person = { username: one.username, outside: isOutside(one) };
        return isShown(one)
          ? {
              ...person,
              withheld: false,
              methods: methodsOf(one),
              failingMethods: one.failing,
              quiet: one.isQuiet,
            }
          : { ...person, withheld: true, methods: [], failingMethods: [], quiet: false };
      }),
      omittedCount: all.length - listed.length,
      reach: reachOf(),
    };
  }
}
