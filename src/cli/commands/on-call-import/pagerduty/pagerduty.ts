import { z } from 'zod';
import { day } from '../../../../platform/time/durations.js';
import { iso } from '../../../json/iso-time.js';
import { quoted, type Omissions } from '../omissions.js';
import { Unreadable, parsed, type Query, type SourceApi } from '../source-api.js';
import type {
  Named,
  Period,
  Source,
  SourceChannel,
  SourcePolicy,
  SourceSchedule,
  SourceSetup,
  SourceStep,
} from '../source-setup.js';
import * as responses from './responses.js';
import { urgencyRules } from './urgency.js';

/** Types of integrations whose tools can send to Holdfast without a change of format. */
const compatible = /^(events_api_v2|generic_events_api|aws_cloudwatch|nagios)_inbound/;

export const pagerDuty: Source = {
  title: 'PagerDuty',
  url: 'https://api.pagerduty.com',
  euUrl: 'https://api.eu.pagerduty.com',
  keyVariable: 'PAGERDUTY_API_KEY',
  headers: (key) => ({
    authorization: `Token token=${key}`,
    accept: 'application/vnd.pagerduty+json;version=2',
  }),
  read: async (api, period, omissions) => new PagerDutyReader(api, period, omissions).read(),
};

class PagerDutyReader {
  constructor(
    private readonly api: SourceApi,
    private readonly period: Period,
    private readonly omissions: Omissions,
  ) {}

  async read(): Promise<SourceSetup> {
    const { omissions } = this;
    const people = omissions.wellFormed('People', responses.user, await this.list(['users']));
    const listed = omissions.wellFormed(
      'Schedules',
      responses.listedSchedule,
      await this.list(['schedules']),
    );
    const read = await Promise.all(
      listed.map(async (one) => this.schedule(parsed(responses.named, one), one.time_zone)),
    );
    const schedules = read.filter((one) => 'rotations' in one);
    const layered = new Set(listed.map(({ id }) => id));
    const shiftBased = (
      await this.section('Schedules', responses.named, this.shiftBased(), 'the shift-based schedules')
    ).filter(({ id }) => !layered.has(id));
    for (const { name } of shiftBased)
      omissions.add(
        `Schedule ${quoted(name)}`,
        "Shift-based schedules aren't imported. Create it in Holdfast yourself.",
      );
    const teams = await Promise.all(
      (await this.section('Teams', responses.named, this.list(['teams']))).map(async (team) => ({
        ...team,
        members: await this.section(
          `Team ${quoted(team.name)}`,
          responses.member,
          this.list(['teams', team.id, 'members']),
          'its members',
        ),
      })),
    );
    const policies = (await this.section('Policies', responses.policy, this.policyItems())).map((one) =>
      this.policy(one),
    );
    const services = await this.section(
      'Services',
      responses.service,
      this.list(['services'], { 'include[]': 'auto_pause_notifications_parameters' }),
    );
    const channels = (await Promise.all(services.map(async (one) => this.channel(one)))).flat();
    await Promise.all([
      this.unsupported(
        'Account',
        'event orchestrations',
        this.list(['event_orchestrations'], {}, 'orchestrations'),
      ),
      this.unsupported('Account', 'rulesets', this.list(['rulesets'])),
      this.unsupported(
        'Account',
        'maintenance windows',
        this.list(['maintenance_windows'], { filter: 'open' }),
      ),
    ]);
    omissions.add(
      'Account',
      "Extensions, webhooks, business services and incident workflows aren't imported.",
    );
    const unreadSchedules = [...read.filter((one) => !('rotations' in one)), ...shiftBased];
    return { people, teams, schedules, unreadSchedules, policies, channels };
  }

  private async list(
    path: readonly string[],
    query: Query = {},
    key = path.at(-1) ?? '',
  ): Promise<unknown[]> {
    return this.api.list(responses.page(key), path, { limit: '100', ...query });
  }

  private async section<T>(
    subject: string,
    item: z.ZodType<T>,
    reading: Promise<unknown[]>,
    what = 'the list',
  ): Promise<T[]> {
    return this.omissions.wellFormed(
      subject,
      item,
      await this.omissions.unlessUnreadable(subject, what, reading),
    );
  }

  private async unsupported(subject: string, what: string, reading: Promise<unknown[]>): Promise<void> {
    const names = reading.then((items) => parsed(z.array(responses.named), items).map(({ name }) => name));
    await this.omissions.unsupported(subject, what, names);
  }

  private async shiftBased(): Promise<unknown[]> {
    return orIfRefused(this.list(['v3', 'schedules']), [402, 404], () => []);
  }

  /** Plans without round robin refuse to include it. */
  private async policyItems(): Promise<unknown[]> {
    const reading = this.list(['escalation_policies'], {
      'include[]': 'escalation_rule_assignment_strategies',
    });
    return orIfRefused(reading, [400, 402, 403], async () => this.list(['escalation_policies']));
  }

  private async overrideItems(id: string, subject: string): Promise<unknown[]> {
    const { start } = this.period;
    const within = async (days: number) =>
      this.api.list(responses.page('overrides'), ['schedules', id, 'overrides'], {
        since: iso(start),
        until: iso(start + days * day),
        overflow: 'true',
      });
    // The API needs an end, and doesn't say how far away it may be.
    return orIfRefused(within(3_650), [400], async () => {
      this.omissions.add(subject, 'PagerDuty returned only the overrides of the next 90 days.');
      return within(90);
    });
  }

  /** Only the name if the schedule can't be read. */
  private async schedule(
    named: Named,
    listedZone: string | null | undefined,
  ): Promise<SourceSchedule | Named> {
    const { api, omissions, period } = this;
    const subject = `Schedule ${quoted(named.name)}`;
    // Restrictions are rendered in the request's time zone.
    const query = {
      since: iso(period.start),
      until: iso(period.end),
      ...(listedZone && { time_zone: listedZone }),
    };
    const reading = api.get(responses.schedule, ['schedules', named.id], query);
    const { schedule } = (await omissions.unlessUnreadable(subject, 'it', reading)) ?? {};
    if (!schedule) return named;
    const overrides = await this.section(
      subject,
      responses.entry,
      this.overrideItems(named.id, subject),
      'its overrides',
    );
    const rendering = Promise.resolve().then(() => parsed(responses.finalSchedule, schedule.final_schedule));
    const final = await omissions.unlessUnreadable(subject, 'its final schedule', rendering);
    return {
      ...named,
      timeZone: schedule.time_zone,
      isAdditive: false,
      // PagerDuty lists the highest layer first.
      rotations: omissions
        .wellFormed(subject, responses.layer, schedule.schedule_layers)
        .reverse()
        .map((one, i) => ({
          id: one.id ?? '',
          name: one.name ?? `Layer ${i + 1}`,
          turns: one.users,
          start: one.rotation_virtual_start,
          from: one.start,
          end: one.end ?? undefined,
          turnSeconds: one.rotation_turn_length_seconds,
          windows: one.restrictions,
        })),
      overrides: overrides.map((one) => ({ ...one, rotationIds: [] })),
      timeline: final && { ...period, shifts: final.rendered_schedule_entries },
    };
  }

  private policy({
    id,
    name,
    num_loops: loops,
    escalation_rules: rules,
  }: z.infer<typeof responses.policy>): SourcePolicy {
    const steps: SourceStep[] = [];
    let afterSeconds = 0;
    for (const [i, rule] of rules.entries()) {
      const strategy = rule.escalation_rule_assignment_strategy ?? 'assign_to_everyone';
      if (strategy !== 'assign_to_everyone')
        this.omissions.add(
          `Policy ${quoted(name)}`,
          `Rule ${i + 1} assigns by ${quoted(strategy)}. In Holdfast, it pages all its targets.`,
        );
      for (const party of rule.targets) steps.push({ afterSeconds, party });
      // The delay is the wait after a rule.
      afterSeconds += rule.escalation_delay_in_minutes * 60;
    }
    return {
      id,
      name,
      steps,
      repeats: loops ?? 0,
      repeatAfterSeconds: (rules.at(-1)?.escalation_delay_in_minutes ?? 0) * 60,
    };
  }

  private async channel(service: responses.Service): Promise<SourceChannel[]> {
    const { id, name } = service;
    const subject = `Service ${quoted(name)}`;
    const note = (text: string): void => this.omissions.add(subject, text);
    if (service.status === 'disabled') {
      note("It's disabled, so it isn't imported.");
      return [];
    }
    const orchestration = this.api.get(responses.orchestration, ['event_orchestrations', 'services', id]);
    await this.omissions.unsupported(subject, 'orchestration rules', orchestration);
    await this.unsupported(subject, 'event rules', this.list(['services', id, 'rules']));
    if (service.alert_grouping_parameters?.type) note("Its alert grouping isn't imported.");
    if (service.auto_pause_notifications_parameters?.enabled)
      note("Pausing for transient alerts isn't imported. A rule such as wait:5m is similar.");
    const integrations = service.integrations.filter((one) => {
      const which = `The integration ${quoted(one.name)}`;
      if (one.type.includes('email'))
        note(`${which} isn't imported, because Holdfast doesn't receive email.`);
      else if (!compatible.test(one.type))
        note(
          `${which} has the type ${quoted(one.type)}. Check that the tool can send a format that Holdfast reads.`,
        );
      return !one.type.includes('email');
    });
    return [
      {
        id,
        name,
        subject,
        policy: service.escalation_policy?.id,
        pageAgainSeconds: service.acknowledgement_timeout ?? 0,
        rules: urgencyRules(service, note),
        integrations,
        monitors: [],
      },
    ];
  }
}

async function orIfRefused<T>(
  reading: Promise<T>,
  statuses: readonly number[],
  otherwise: () => T | Promise<T>,
): Promise<T> {
  return reading.catch(async (error: unknown) => {
    if (error instanceof Unreadable && statuses.includes(error.status)) return otherwise();
    throw error;
  });
}
