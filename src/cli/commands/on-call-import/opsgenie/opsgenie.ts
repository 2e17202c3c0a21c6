import { z } from 'zod';
import { week } from '../../../../platform/time/durations.js';
import { iso } from '../../../json/iso-time.js';
import { quoted, type Omissions } from '../omissions.js';
import { parsed, type Query, type SourceApi } from '../source-api.js';
import type {
  Named,
  Party,
  Period,
  Source,
  SourceChannel,
  SourcePolicy,
  SourceSchedule,
  SourceSetup,
  SourceStep,
  SourceTeam,
} from '../source-setup.js';
import * as responses from './responses.js';
import { convertRouting } from './routing.js';

type Team = SourceTeam & { readonly admins: readonly Party[] };

const turnSeconds = { hourly: 3_600, daily: 86_400, weekly: 604_800 };
/** Types of integrations whose tools can send to Holdfast without a change of format. */
const compatible = /^(api|prometheus|grafana(v2)?|cloudwatch|netdata)$/i;
/** Types that take email, or that only pass alerts on. */
const notSenders = /email|slack|teams|webhook|heartbeat|incomingcall|^oec$/i;

export const opsgenie: Source = {
  title: 'Opsgenie',
  url: 'https://api.opsgenie.com',
  euUrl: 'https://api.eu.opsgenie.com',
  keyVariable: 'OPSGENIE_API_KEY',
  headers: (key) => ({ authorization: `GenieKey ${key}`, accept: 'application/json' }),
  read: async (api, period, omissions) => new OpsgenieReader(api, period, omissions).read(),
};

class OpsgenieReader {
  constructor(
    private readonly api: SourceApi,
    private readonly period: Period,
    private readonly omissions: Omissions,
  ) {}

  async read(): Promise<SourceSetup> {
    const { api, omissions } = this;
    const userItems = await api.list(responses.page, ['v2', 'users'], { limit: '100' });
    const people = omissions
      .wellFormed('People', responses.user, userItems)
      .map(({ id, username }) => ({ id, name: username, email: username }));
    const scheduleItems = await api.list(responses.page, ['v2', 'schedules'], { expand: 'rotation' });
    const listed = omissions.wellFormed('Schedules', responses.schedule, scheduleItems);
    for (const { name } of listed.filter(({ enabled }) => !enabled))
      omissions.add(`Schedule ${quoted(name)}`, "It's disabled, so it isn't imported.");
    const schedules = await Promise.all(
      listed.filter(({ enabled }) => enabled).map(async (one) => this.schedule(one)),
    );
    const teamList = await this.section('Teams', responses.team, ['v2', 'teams']);
    const teams = await Promise.all(teamList.map(async (one) => this.team(one)));
    const escalations = await this.section('Policies', responses.escalation, ['v2', 'escalations']);
    const policies = escalations.map((one) => this.policy(one, teams));
    const channels = await this.channels(teams);
    await Promise.all([
      this.unsupported('Account', 'alert policies', ['v2', 'policies', 'alert']),
      this.unsupported('Account', 'maintenance windows', ['v1', 'maintenance'], { type: 'non-expired' }),
      this.unsupported('Account', 'forwarding rules', ['v2', 'forwarding-rules']),
    ]);
    omissions.add(
      'Account',
      "Integrations' own filters and actions, heartbeats' priorities and messages, services and incident rules aren't imported.",
    );
    return { people, teams, schedules, unreadSchedules: [], policies, channels };
  }

  private async section<T>(
    subject: string,
    item: z.ZodType<T>,
    path: readonly string[],
    what = 'the list',
  ): Promise<T[]> {
    const items = await this.omissions.unlessUnreadable(subject, what, this.api.list(responses.page, path));
    return this.omissions.wellFormed(subject, item, items);
  }

  private async unsupported(
    subject: string,
    what: string,
    path: readonly string[],
    query?: Query,
  ): Promise<void> {
    const names = this.api
      .list(responses.page, path, query)
      .then((items) => parsed(z.array(responses.label), items));
    await this.omissions.unsupported(subject, what, names);
  }

  private async schedule({
    id,
    name,
    timezone,
    rotations: listed,
  }: z.infer<typeof responses.schedule>): Promise<SourceSchedule> {
    const { api, omissions, period } = this;
    const subject = `Schedule ${quoted(name)}`;
    // A list that isn't expanded has empty rotations, just like a schedule that has none.
    const details = async () => api.get(responses.inData(responses.schedule), ['v2', 'schedules', id]);
    const rotations =
      listed.length > 0
        ? listed
        : (await omissions.unlessUnreadable(subject, 'its rotations', details()))?.rotations;
    const overrides = await this.section(
      subject,
      responses.override,
      ['v2', 'schedules', id, 'overrides'],
      'its overrides',
    );
    // The timeline begins on the Monday before `date`, so it needs one more week.
    const interval = String(Math.ceil((period.end - period.start) / week) + 1);
    const query = { date: iso(period.start).replace('.000', ''), interval, intervalUnit: 'weeks' };
    const reading = api.get(responses.inData(responses.timeline), ['v2', 'schedules', id, 'timeline'], query);
    const timeline = await omissions.unlessUnreadable(subject, 'its timeline', reading);
    return {
      id,
      name,
      timeZone: timezone,
      isAdditive: true,
      rotations: omissions.wellFormed(subject, responses.rotation, rotations).map((one) => ({
        id: one.id,
        name: one.name ?? one.id,
        turns: one.participants,
        start: one.startDate,
        from: one.startDate,
        end: one.endDate ?? undefined,
        turnSeconds: turnSeconds[one.type] * (one.length ?? 1),
        windows: one.timeRestriction,
      })),
      overrides: overrides.map((one) => ({
        party: one.user,
        start: one.startDate,
        end: one.endDate,
        rotationIds: one.rotations.map((each) => each.id),
      })),
      timeline: timeline && {
        start: timeline.startDate,
        end: timeline.endDate,
        shifts: timeline.finalTimeline.rotations
          .flatMap(({ periods }) => periods)
          .flatMap(({ startDate: start, endDate: end, recipient: party }) =>
            party ? { start, end, party } : [],
          ),
      },
    };
  }

  private async team({ id, name }: Named): Promise<Team> {
    const subject = `Team ${quoted(name)}`;
    const reading = this.api.get(responses.inData(responses.teamDetails), ['v2', 'teams', id]);
    const { members = [] } = (await this.omissions.unlessUnreadable(subject, 'its members', reading)) ?? {};
    for (const kind of ['alert', 'notification'])
      await this.unsupported(subject, `${kind} policies`, ['v2', 'policies', kind], { teamId: id });
    const partyOf = ({ user }: (typeof members)[number]): Party => ({
      kind: 'person',
      id: user.id,
      name: user.username ?? user.id,
    });
    return {
      id,
      name,
      members: members.map(partyOf),
      admins: members.filter(({ role }) => role === 'admin').map(partyOf),
    };
  }

  private policy(
    { id, name, rules, repeat }: z.infer<typeof responses.escalation>,
    teams: readonly Team[],
  ): SourcePolicy {
    const subject = `Policy ${quoted(name)}`;
    const note = (text: string): void => this.omissions.add(subject, text);
    const steps = this.omissions
      .wellFormed(subject, responses.escalationRule, rules)
      .flatMap((rule): SourceStep[] => {
        const { recipient: party, notifyType, condition, delay } = rule;
        if (!party) return [];
        const afterSeconds = delay.timeAmount * responses.secondsIn[delay.timeUnit];
        const which = `The rule for ${quoted(party.name)}`;
        if (condition !== 'if-not-acked')
          note(`${which} has the condition ${quoted(condition)}. In Holdfast, an acknowledgment stops it.`);
        const team = party.kind === 'team' ? teams.find((one) => one.id === party.id) : undefined;
        if (team && (notifyType === 'admins' || notifyType === 'users')) {
          note(
            `${which} pages the team's ${notifyType}. They are listed by name, so later changes to the team don't apply.`,
          );
          const isAdmin = (member: Party): boolean => team.admins.some((one) => one.id === member.id);
          const wanted = team.members.filter((member) => isAdmin(member) === (notifyType === 'admins'));
          return wanted.map((member) => ({ afterSeconds, party: member }));
        }
        if (party.kind === 'schedule' && notifyType === 'next')
          return [{ afterSeconds, party, isNext: true }];
        if (party.kind === 'team' && notifyType !== 'all')
          note(`${which} has the notify type ${quoted(notifyType)}. In Holdfast, it pages the whole team.`);
        if (party.kind === 'team' || notifyType === 'default') return [{ afterSeconds, party }];
        note(`${which} isn't imported, because Holdfast has no notify type ${quoted(notifyType)}.`);
        return [];
      });
    if (repeat?.resetRecipientStates) note("Repeats don't undo an acknowledgment in Holdfast.");
    if (repeat?.closeAlertAfterAll) note("Holdfast doesn't close the alert after the last repeat.");
    return {
      id,
      name,
      steps,
      repeats: repeat?.count ?? 0,
      repeatAfterSeconds: Math.round((repeat?.waitInterval ?? 0) * 60),
    };
  }

  /** A channel for each team that has an integration, a heartbeat or routing rules, and one for the senders without a team. */
  private async channels(teams: readonly Team[]): Promise<SourceChannel[]> {
    const { api, omissions } = this;
    const integrations = (
      await this.section('Integrations', responses.integration, ['v2', 'integrations'])
    ).filter(({ name, type, enabled }) => {
      const note = (text: string): void => omissions.add(`Integration ${quoted(name)}`, text);
      if (!enabled) note("It's disabled, so it isn't imported.");
      else if (notSenders.test(type))
        note(`It isn't imported, because Holdfast has no type ${quoted(type)}.`);
      else if (!compatible.test(type))
        note(`Its type is ${quoted(type)}. Check that the tool can send a format that Holdfast reads.`);
      return enabled && !notSenders.test(type);
    });
    const heartbeats = await this.section('Heartbeats', responses.heartbeat, ['v2', 'heartbeats']);
    const ids = new Set(teams.map(({ id }) => id));
    const ownerOf = (id: string | null | undefined): string => (id && ids.has(id) ? id : '');
    for (const { name } of integrations.filter(({ teamId }) => !ownerOf(teamId)))
      omissions.add(
        `Integration ${quoted(name)}`,
        "It has no team, and Holdfast ignores an alert's responders. To page a team, send to an integration in the team's channel.",
      );
    const channels = [...teams, { id: '', name: 'Alerts' }].map(
      async ({ id, name }): Promise<SourceChannel> => {
        const subject = id ? `Team ${quoted(name)}` : 'Senders without a team';
        // A rule that is left out would change the meaning of the later ones, so they are read as a whole.
        const reading = async () =>
          parsed(
            z.array(responses.routingRule),
            await api.list(responses.page, ['v2', 'teams', id, 'routing-rules']),
          );
        const rules = id ? await omissions.unlessUnreadable(subject, 'its routing rules', reading()) : [];
        return {
          id,
          name,
          subject,
          pageAgainSeconds: 0,
          ...convertRouting(rules ?? [], (text) => omissions.add(subject, text)),
          integrations: integrations.filter(({ teamId }) => ownerOf(teamId) === id),
          monitors: heartbeats
            .filter(({ ownerTeam }) => ownerOf(ownerTeam?.id) === id)
            .map((one) => ({
              id: one.name,
              name: one.name,
              seconds: one.interval * responses.secondsIn[one.intervalUnit],
              isPaused: !one.enabled,
            })),
        };
      },
    );
    return (await Promise.all(channels)).filter(
      (one) => one.policy !== undefined || one.integrations.length + one.monitors.length > 0,
    );
  }
}
