// A channel's sources of alerts: integrations and heartbeat monitors.
import { botMark, maxBotName } from '../../../client/rpc/bot-client.js';
import { isSameName } from '../../../client/rules/conversation-names.js';
import { checkJsonFields, checkedRules } from '../../../features/integrations/webhooks/rules.js';
import { cronPeriodOf } from '../../../features/paging/monitors/cron-schedule.js';
import {
  noRules,
  ruleLimits,
  type AlertRules,
  type JsonFields,
} from '../../../model/content/integrations.js';
import {
  heartbeatLimits,
  heartbeatNamePattern,
  type HeartbeatSettings,
} from '../../../model/content/monitors.js';
import { errorMessage } from '../../../platform/text/error-message.js';
import { parseRule } from '../integrations/rule-text.js';
import { difference } from './difference.js';
import { integrationEntry, monitorEntry } from './entries.js';
import type { IntegrationEntry, MonitorEntry } from './file-schema.js';
import { accountIdOf } from './names.js';
import type { Plan, Progress } from './plan.js';
import type { SavedChannel } from './workspace.js';
import type { Path } from './yaml-text.js';

/** A new channel gets its `id` while the plan runs. */
export type PlannedChannel = {
  id: string;
  readonly name: string;
  readonly at: Path;
  readonly saved: SavedChannel | undefined;
};

export async function planIntegrations(
  plan: Plan,
  channel: PlannedChannel,
  entries: readonly IntegrationEntry[] | undefined,
): Promise<void> {
  if (!entries) return;
  const { workspace, file } = plan;
  const list = [...channel.at, 'integrations'];
  const existing = channel.saved?.integrations ?? [];
  for (const [i, entry] of entries.entries()) {
    const at = [...list, i];
    const saved = existing.find((one) => isSameName(one.name, entry.name));
    const { name } = saved ?? entry;
    const wanted = readIntegration(plan, at, entry);
    const settingsOf = (settings: typeof wanted): object => ({
      ...integrationEntry({ ...settings, name }),
      name: undefined,
    });
    const details = difference(saved && settingsOf(saved), settingsOf(wanted));
    if (saved && details.length === 0) continue;
    if (name.length > maxBotName)
      file.report(at, `An integration's name can have up to ${maxBotName} characters.`);
    else if (!saved && (await isTaken(plan, channel, name)))
      file.report(at, `A bot or integration named ${name} exists in another channel. Choose another name.`);
    const subject = { kind: 'integration', name: `${name} in ${channel.name}` } as const;
    const create = async (progress: Progress) => {
      const { integration, urls } = await workspace.ask(async () =>
        workspace.integrations.create(channel.id, name),
      );
      await progress.onUrl(subject, urls[0] ?? '');
      return integration;
    };
    const run = async (progress: Progress): Promise<void> => {
      const target = saved ?? (await create(progress));
      if (details.length > 0) await workspace.ask(async () => workspace.integrations.update(target, wanted));
    };
    plan.changes.push({ ...subject, action: saved ? 'update' : 'create', at, details, run });
  }
  for (const one of existing.filter(({ name }) => !entries.some((entry) => isSameName(entry.name, name))))
    plan.prune(
      {
        kind: 'integration',
        name: `${one.name} in ${channel.name}`,
        at: list,
        details: ['Its URL stops working.'],
        run: async () => workspace.ask(async () => workspace.integrations.delete(one)),
      },
      one.paging === 'all' ? undefined : "It is a bot's token, which can have other uses.",
    );
}

/** An interrupted request can leave the channel's own bot without a token, and possibly outside the channel. */
async function isTaken(
  { workspace, setup }: Plan,
  { saved }: PlannedChannel,
  name: string,
): Promise<boolean> {
  if (saved)
    return setup.channels.some(({ integrations }) => integrations.some((one) => isSameName(one.name, name)));
  return (await workspace.ask(async () => accountIdOf(workspace, name + botMark))) !== undefined;
}

function readIntegration(
  plan: Plan,
  at: Path,
  entry: IntegrationEntry,
): { readonly rules: AlertRules; readonly jsonFields: JsonFields } {
  // The server's own checks, which throw its errors.
  const check = (where: Path, run: () => unknown): void => {
    try {
      run();
    } catch (error) {
      plan.file.report(where, errorMessage(error).replace(/^Rule 1: /, ''));
    }
  };
  const anyHours = { ...noRules, workingHours: [[0, 1]] } as const;
  const problemsBefore = plan.file.problemCount;
  const rules = {
    rules: (entry.rules ?? []).flatMap((text, i) => {
      const rule = plan.read([...at, 'rules', i], text, parseRule, undefined);
      if (rule) check([...at, 'rules', i], () => checkedRules({ ...anyHours, rules: [rule] }));
      return rule ?? [];
    }),
    workingHours: plan.hours([...at, 'working_hours'], entry.working_hours ?? [], ruleLimits.maxWorkingHours),
    timeZone: entry.time_zone === undefined ? '' : plan.zone([...at, 'time_zone'], entry.time_zone),
  };
  if (plan.file.problemCount === problemsBefore) check([...at, 'working_hours'], () => checkedRules(rules));
  const { title = '', key = '', state = '', resolved = [], severity = '' } = entry.json_fields ?? {};
  const jsonFields = { title, key, state, resolvedValues: resolved, severity };
  check([...at, 'json_fields'], () => checkJsonFields(jsonFields));
  return { rules, jsonFields };
}

export function planMonitors(
  plan: Plan,
  channel: PlannedChannel,
  entries: readonly MonitorEntry[] | undefined,
): void {
  if (!entries) return;
  const { workspace } = plan;
  const list = [...channel.at, 'monitors'];
  const existing = channel.saved?.monitors ?? [];
  plan.requireDistinct(entries.map(({ name }, i) => [[...list, i], name]));
  plan.requireRoom(
    list,
    'monitors',
    [...existing, ...entries].map(({ name }) => name),
    heartbeatLimits.perChannel,
  );
  for (const [i, entry] of entries.entries()) {
    const at = [...list, i];
    const saved = existing.find(({ name }) => isSameName(name, entry.name));
    const wanted = readMonitor(plan, at, entry);
    const wasPaused = saved?.state === 'paused';
    const { paused = wasPaused } = entry;
    const after = monitorEntry(wanted, paused);
    const details = saved
      ? difference(monitorEntry(saved, wasPaused), after)
      : difference(undefined, { ...after, name: undefined });
    if (details.length === 0) continue;
    const subject = { kind: 'monitor', name: `${entry.name} in ${channel.name}` } as const;
    const run = async (progress: Progress): Promise<unknown> => {
      if (saved)
        return workspace.ask(async () =>
          workspace.monitors.updateHeartbeat(saved, { ...wanted, paused: entry.paused }),
        );
      const { monitor, urls } = await workspace.ask(async () =>
        workspace.monitors.createHeartbeat(channel.id, wanted),
      );
      await progress.onUrl(subject, urls[0] ?? '');
      return paused && workspace.ask(async () => workspace.monitors.updateHeartbeat(monitor, { paused }));
    };
    if (!saved && !paused) details.push("It pages if its URL isn't called in time.");
    plan.changes.push({ ...subject, action: saved ? 'update' : 'create', at, details, run });
  }
  for (const one of existing.filter(({ name }) => !entries.some((entry) => isSameName(entry.name, name))))
    plan.prune(
      {
        kind: 'monitor',
        name: `${one.name} in ${channel.name}`,
        at: list,
        details: ['Its URL stops working.'],
        run: async () => workspace.ask(async () => workspace.monitors.deleteHeartbeat(one)),
      },
      one.canManage ? undefined : "Only the channel's owners can delete it.",
    );
}

function readMonitor(
  plan: Plan,
  at: Path,
  { name, every, cron: line, time_zone: zone, grace }: MonitorEntry,
): HeartbeatSettings {
  const { file } = plan;
  const { minSeconds, maxPeriodSeconds, maxGraceSeconds, defaultGraceSeconds } = heartbeatLimits;
  const cron = line?.trim().replace(/\s+/g, ' ') ?? '';
  if (!heartbeatNamePattern.test(name))
    file.report(
      [...at, 'name'],
      "A monitor's name has up to 60 letters, numbers, spaces, periods, hyphens and underscores, and starts with a letter or number.",
    );
  if ((every === undefined) === (cron === '')) file.report(at, 'A monitor needs either "every" or "cron".');
  else if (cron && cronPeriodOf(cron, '') === undefined)
    file.report([...at, 'cron'], "Use a cron line that runs at least once a year, such as '30 2 * * *'.");
  if (zone !== undefined) {
    plan.zone([...at, 'time_zone'], zone);
    if (cron === '') file.report([...at, 'time_zone'], '"time_zone" applies only to a cron line.');
  }
  return {
    name,
    cron,
    timeZone: zone ?? '',
    periodSeconds:
      every === undefined ? 0 : plan.seconds([...at, 'every'], every, minSeconds, maxPeriodSeconds),
    graceSeconds:
      grace === undefined
        ? defaultGraceSeconds
        : plan.seconds([...at, 'grace'], grace, minSeconds, maxGraceSeconds),
  };
}
