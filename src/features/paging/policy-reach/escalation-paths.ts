import type { Core } from '../../../chat/chat-host.js';
import { yieldToEventLoop } from '../../../chat/concurrency/yield-to-event-loop.js';
import { isSystemGroup } from '../../../chat/context/system-ids.js';
import type { Caller } from '../../../chat/context/types.js';
import type { GroupAccess } from '../../../chat/membership/access.js';
import { readOwnGroups } from '../../../chat/membership/own-groups.js';
import { resolvePolicy } from '../../../chat/membership/read-policy.js';
import { requireMember } from '../../../chat/people/restrictions.js';
import { readAllSchedules, readRotas } from '../../../chat/people/schedule-lookup.js';
import { read, readRows } from '../../../chat/store-access/read-rows.js';
import type { GroupRecord } from '../../../chat/tables/group-tables.js';
import type { PolicyRecord } from '../../../chat/tables/policy-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { teamNamesIn } from '../../../chat/urgent/step-teams.js';
import { isEncryptedDirect } from '../../../model/content/encryption.js';
import type { EscalationPath, PagingOverview } from '../../../model/content/escalation-paths.js';
import { isLoopbackHost } from '../../../model/content/mail-server.js';
import { alertTables, type WindowRecord } from '../alerts/tables.js';
import type { ProviderHealth } from '../contact-methods/provider-health.js';
import { readMonitors, type StoredMonitor } from '../monitors/heartbeats.js';
import { PathPeople } from './path-people.js';
import { readSources } from './path-sources.js';
import { PathStages } from './path-stages.js';
import type { StepCheckerDependencies } from './step-checker.js';

type Dependencies = StepCheckerDependencies &
  Pick<Core, 'accesses'> & { readonly providerHealth: ProviderHealth };

type Channel = {
  readonly id: string;
  readonly access: GroupAccess;
  readonly group: GroupRecord;
  readonly policy: PolicyRecord;
  readonly monitors: readonly StoredMonitor[];
  readonly windows: readonly WindowRecord[];
};

/** Channels that one request looks at together. */
const together = 16;

/** Shows who an alert would page now. It reads only the caller's own channels, so it can disclose no other (G11). */
export class EscalationPaths {
  constructor(private readonly dependencies: Dependencies) {}

  /** `origins`: where phones call back. Throws MEMBERS_ONLY. */
  async list(caller: Caller, origins: readonly string[]): Promise<PagingOverview> {
    const { mailer, providerHealth } = this.dependencies;
    requireMember(caller);
    const [channels, providers] = await Promise.all([this.channelsOf(caller), providerHealth.states()]);
    const people = new PathPeople(this.dependencies, providers);
    const paths: EscalationPath[] = [];
    for (let at = 0; at < channels.length; at += together) {
      const some = channels
        .slice(at, at + together)
        .map(async (one) => (await this.pathOf(one, people)) ?? []);
      paths.push(...(await Promise.all(some)).flat());
      await yieldToEventLoop();
    }
    const configured = [...providers].filter(([, state]) => state !== 'notConfigured');
    return {
      paths: paths.sort((one, other) => one.channelTitle.localeCompare(other.channelTitle, 'en')),
      unusedSchedules: await this.unusedSchedules(caller, channels),
      hasProvider: configured.length > 0,
      failingProviders: configured.flatMap(([kind, state]) => (state === 'ready' ? [] : kind)),
      unusableAddress: [mailer.pages()[0] ?? '', origins[0] ?? ''].find(isUnusable),
    };
  }

  /** The caller's channels that may have a path. */
  private async channelsOf({ accountId }: Caller): Promise<readonly Channel[]> {
    const { context, accesses } = this.dependencies;
    const { store } = context;
    const [{ groups }, allMonitors, allWindows] = await Promise.all([
      readOwnGroups(store, accesses, accountId),
      readMonitors(store),
      readRows(store, alertTables.window.range()),
    ]);
    const rows = await read(
      store,
      groups.map(
        ({ id }) =>
          [tables.group.at(id), tables.escalationPolicy.at(id), tables.bot.range(id).first(1)] as const,
      ),
    );
    const policies = await Promise.all(rows.map(async ([, stored]) => resolvePolicy(store, stored?.record)));
    return policies.flatMap((policy, i) => {
      const [group, , bots = []] = rows[i] ?? [];
      const { id = '', access } = groups[i] ?? {};
      // A monitor's bot leaves a row behind even if it is removed.
      if (
        !group ||
        !access ||
        isEncryptedDirect(id) ||
        (bots.length + policy.steps.length === 0 && !isSystemGroup(id))
      )
        return [];
      const monitors = allMonitors.filter(({ groupId }) => groupId === id);
      const windows = allWindows.flatMap(({ parts, record }) => (parts[0] === id ? record : []));
      return { id, access, group: group.record, policy, monitors, windows };
    });
  }

  private async pathOf(channel: Channel, people: PathPeople): Promise<EscalationPath | undefined> {
    const { id, access, group, policy } = channel;
    const sources = await readSources(this.dependencies.context, channel);
    const [owner, archived] = [access.member.role === 'owner', group.readOnly];
    const hasAlerts = sources.some(({ problem }) => problem !== 'postsOnly');
    if (archived ? !hasAlerts : sources.length + policy.steps.length === 0) return undefined;
    // Holdfast's own alerts page whatever the policy allows.
    const urgentOff = policy.senders === 'nobody' && !isSystemGroup(id);
    const pages = !archived && !urgentOff && (hasAlerts || policy.steps.length > 0);
    return {
      conversationId: id,
      channelTitle: group.title,
      owner,
      archived,
      urgentOff,
      repeats: policy.repeats,
      repeatAfterSeconds: policy.repeatAfterSeconds,
      shared: policy.shared,
      sources: owner ? sources : sources.map((one) => ({ ...one, integrationId: '' })),
      stages: pages
        ? await new PathStages(this.dependencies, people, access).list(policy.steps, group.owners)
        : [],
    };
  }

  /** Other people's schedules are left out, because the caller can't see the channels that use them. */
  private async unusedSchedules(
    { accountId }: Caller,
    channels: readonly Channel[],
  ): Promise<readonly string[]> {
    const { store, now } = this.dependencies.context;
    const used = new Set(
      channels.flatMap(({ group, policy }) => (group.readOnly ? [] : teamNamesIn(policy.steps))),
    );
    const unused = (await readAllSchedules(store)).filter(({ name }) => !used.has(name));
    return (await readRotas(store, unused, now()))
      .filter((rota) => [...rota.schedule.ownerIds, ...rota.participants(now())].includes(accountId))
      .map(({ schedule }) => schedule.name);
  }
}

function isUnusable(address: string): boolean {
  if (!URL.canParse(address)) return true;
  const { hostname } = new URL(address);
  return isLoopbackHost(hostname) || /\.localhost$|^(0\.0\.0\.0|\[::\])$/.test(hostname);
}
