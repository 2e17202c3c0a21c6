import { systemClock } from '../../../client/async/clock.js';
import type { ChatClient } from '../../../client/chat-client.js';
import { ClientError } from '../../../client/client-error.js';
import { IntegrationClient, type Integration } from '../../../client/integrations/integration-client.js';
import { listOwnGroups } from '../../../client/lookup/find-group.js';
import { MonitorClient, type HeartbeatMonitor } from '../../../client/rpc/monitor-client.js';
import { OnCallClient, type Override, type Schedule } from '../../../client/rpc/on-call-client.js';
import { TeamClient, type Team } from '../../../client/rpc/team-client.js';
import { UrgentClient, type EscalationPolicy, type SharedPolicy } from '../../../client/rpc/urgent-client.js';
import type { Group, Time } from '../../../client/types.js';
import { retry } from '../../../platform/retry/retry.js';

/** `overrides`: those that haven't ended, the lowest precedence first. */
export type SavedSchedule = Schedule & { readonly overrides: readonly Override[] };

export type SavedChannel = Group & {
  readonly id: string;
  readonly title: string;
  readonly policy: EscalationPolicy;
  /** The oldest first. Only a channel's owners see them. */
  readonly integrations: readonly Integration[];
  readonly monitors: readonly HeartbeatMonitor[];
};

/** The on-call setup as the caller sees it. `now`: the server's time. */
export type Setup = {
  readonly now: Time;
  readonly teams: readonly Team[];
  readonly schedules: readonly SavedSchedule[];
  readonly policies: readonly SharedPolicy[];
  /** The caller's channels. */
  readonly channels: readonly SavedChannel[];
};

/** Below the number of lists that a server computes for one account at a time. */
const atOnce = 4;
/** Milliseconds that one request waits for rate limits. */
const maxWait = 10 * 60_000;

/** The API that export and apply use. */
export class Workspace {
  readonly teams: TeamClient;
  readonly schedules: OnCallClient;
  readonly policies: UrgentClient;
  readonly integrations: IntegrationClient;
  readonly monitors: MonitorClient;

  constructor(
    readonly client: ChatClient,
    private readonly onWait: (milliseconds: number) => void = () => undefined,
    private readonly clock = systemClock,
  ) {
    this.teams = TeamClient.of(client);
    this.schedules = OnCallClient.of(client);
    this.policies = UrgentClient.of(client);
    this.integrations = IntegrationClient.of(client);
    this.monitors = MonitorClient.of(client);
  }

  /** Makes one request. The client's own timeout is shorter than the delays of some rate limits. */
  async ask<T>(request: () => Promise<T>): Promise<T> {
    let waited = 0;
    return retry(request, async (error) => {
      const delay =
        error instanceof ClientError && error.busy ? Math.max(error.retryDelay ?? 0, 100) : Infinity;
      if ((waited += delay) > maxWait) throw error;
      this.onWait(delay);
      await this.clock.wait(delay);
    });
  }

  /** One request for each item. */
  async askEach<Item, T>(items: readonly Item[], request: (item: Item) => Promise<T>): Promise<T[]> {
    const results: T[] = [];
    for (let at = 0; at < items.length; at += atOnce) {
      const some = items.slice(at, at + atOnce);
      results.push(...(await Promise.all(some.map(async (item) => this.ask(async () => request(item))))));
    }
    return results;
  }

  async read(): Promise<Setup> {
    const listed = await this.ask(async () => this.schedules.list());
    const schedules = await this.askEach(listed.schedules, async ({ name }) => {
      const { schedule, overrides } = await this.schedules.get(name, {
        startTime: listed.now,
        endTime: listed.now + 1_000,
      });
      return {
        ...schedule,
        overrides: overrides.filter(({ end }) => end > listed.now).sort((a, b) => a.id - b.id),
      };
    });
    const summaries = (await this.ask(async () => this.teams.list())).filter(({ isSchedule }) => !isSchedule);
    const teams = await this.askEach(summaries, async ({ name }) => this.teams.get(name));
    const policies = await this.ask(async () => this.policies.listSharedPolicies());
    const integrations = await this.ask(async () => this.integrations.list());
    const monitors = await this.ask(async () => this.monitors.listHeartbeats());
    const groups = (await this.ask(async () => listOwnGroups(this.client))).flatMap(({ id, title, group }) =>
      group ? { ...group, id, title } : [],
    );
    const channels = await this.askEach(groups, async (group) => ({
      ...group,
      policy: await this.policies.getPolicy(group.id),
      integrations: integrations
        .filter((one) => one.conversationId === group.id)
        .sort((a, b) => a.createTime - b.createTime),
      monitors: monitors.filter((one) => one.conversationId === group.id),
    }));
    return { now: listed.now, teams, schedules, policies, channels };
  }
}
