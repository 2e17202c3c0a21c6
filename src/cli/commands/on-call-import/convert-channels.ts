import { maxTitle } from '../../../client/rules/limits.js';
import { heartbeatLimits, heartbeatNamePattern } from '../../../model/content/monitors.js';
import { urgentLimits } from '../../../model/content/urgent.js';
import { WallClock } from '../../../platform/time/wall-clock.js';
import { formatRule } from '../integrations/rule-text.js';
import type {
  ChannelEntry,
  IntegrationEntry,
  MonitorEntry,
  PolicyEntry,
  SharedPolicyEntry,
} from '../on-call-file/file-schema.js';
import { hoursTexts, lengthText } from '../on-call-file/file-texts.js';
import { convertPolicy, within } from './convert-policy.js';
import { uniqueNames } from './names.js';
import { quoted, type Omissions } from './omissions.js';
import type { Named, Party, SourceChannel, SourceSetup } from './source-setup.js';

/** An integration posts as a bot, whose name is unique in the workspace. A channel's monitors need a bot too. */
const [maxIntegrationName, maxIntegrations] = [27, 99];
const { minPageAgainSeconds, maxPageAgainSeconds, maxSharedPolicies } = urgentLimits;

type Note = (text: string) => void;

/** `nameOf`: undefined for a party that isn't imported. */
export function convertChannels(
  { policies, channels }: SourceSetup,
  nameOf: (party: Party) => string | undefined,
  omissions: Omissions,
): { readonly policies: readonly SharedPolicyEntry[]; readonly channels: readonly ChannelEntry[] } {
  const pageAgain = (seconds: number, note: Note): PolicyEntry =>
    seconds > 0
      ? { page_again: within(seconds, minPageAgainSeconds, maxPageAgainSeconds, 'It pages again', note) }
      : {};
  const policyNames = uniqueNames(policies, { noun: 'policy' });
  const shared: SharedPolicyEntry[] = [];
  const converted = new Map<
    string,
    { readonly entry: PolicyEntry; readonly name: string | undefined; readonly seconds: number }
  >();
  for (const policy of policies) {
    const note: Note = (text) => omissions.add(`Policy ${quoted(policy.name)}`, text);
    const entry = convertPolicy(policy, nameOf, note);
    const name = shared.length < maxSharedPolicies ? policyNames.get(policy.id) : undefined;
    // The source sets this for each service, and Holdfast for each policy.
    const times = channels.filter((one) => one.policy === policy.id).map((one) => one.pageAgainSeconds);
    const seconds = new Set(times).size === 1 ? (times[0] ?? 0) : 0;
    if (!entry) note("It isn't imported, because none of its steps is.");
    else if (name === undefined)
      note(`Its channels get a copy of it, because a workspace can share ${maxSharedPolicies} policies.`);
    else shared.push({ name, ...entry, ...pageAgain(seconds, note) });
    if (entry) converted.set(policy.id, { entry, name, seconds });
  }
  const policyOf = ({ policy, pageAgainSeconds }: SourceChannel, note: Note): ChannelEntry['policy'] => {
    if (typeof policy === 'object')
      return convertPolicy(
        { steps: [{ afterSeconds: 0, party: policy }], repeats: 0, repeatAfterSeconds: 0 },
        nameOf,
        note,
      );
    const found = converted.get(policy ?? '');
    if (!found) return undefined;
    if (found.name !== undefined && found.seconds === pageAgainSeconds) return found.name;
    if (found.name !== undefined)
      note(
        `It has a copy of the policy ${found.name}, because its acknowledgment timeout differs from other services'.`,
      );
    return { ...found.entry, ...pageAgain(pageAgainSeconds, note) };
  };

  const names = uniqueNames(channels, { noun: 'alerts' });
  const integrationNames = uniqueNames(
    channels.flatMap((channel) =>
      integrationsOf(channel).map((one) => ({
        id: `${channel.id} ${one.id}`,
        name: `${names.get(channel.id)?.slice(0, 15)} ${one.name}`,
      })),
    ),
    { noun: 'alerts', maxLength: maxIntegrationName },
  );
  let monitorCount = 0;
  const entries = channels.map((channel): ChannelEntry => {
    const note: Note = (text) => omissions.add(channel.subject, text);
    const name = names.get(channel.id) ?? '';
    const policy = policyOf(channel, note);
    if (policy === undefined) note(`#${name} has no policy, so its pages go to all its members.`);
    const rules = rulesOf(channel, note);
    const integrations = integrationsOf(channel).flatMap((one, i) => {
      if (i < maxIntegrations)
        return { name: integrationNames.get(`${channel.id} ${one.id}`) ?? '', ...rules };
      note(
        `The integration ${quoted(one.name)} isn't imported, because a channel can have ${maxIntegrations}.`,
      );
      return [];
    });
    const monitors = monitorsOf(
      channel,
      Math.min(heartbeatLimits.perChannel, heartbeatLimits.perWorkspace - monitorCount),
      note,
    );
    monitorCount += monitors.length;
    const title = Array.from(channel.name.toWellFormed().replace(/[\p{C}\s]+/gu, ' '))
      .slice(0, maxTitle)
      .join('')
      .trim();
    return {
      name,
      title: /[\p{L}\p{N}]/u.test(title.replace(/\p{Default_Ignorable_Code_Point}/gu, '')) ? title : name,
      ...(policy !== undefined && { policy }),
      integrations,
      ...(monitors.length > 0 && { monitors }),
    };
  });
  return { policies: shared, channels: entries };
}

/** Alerts may reach the source through an account-wide sender. Here, they and the heartbeats need a token of their channel. */
function integrationsOf({ id, integrations }: SourceChannel): readonly Named[] {
  return integrations.length > 0 ? integrations : [{ id, name: 'events' }];
}

function rulesOf(
  { rules: { rules, workingHours, timeZone } }: SourceChannel,
  note: Note,
): Omit<IntegrationEntry, 'name'> {
  if (rules.length === 0) return {};
  if (workingHours.length === 0) return { rules: rules.map(formatRule) };
  const zone = WallClock.zoneNamed(timeZone);
  if (zone !== undefined)
    return { rules: rules.map(formatRule), working_hours: hoursTexts(workingHours), time_zone: zone };
  note(
    `Its rules aren't imported, because the time zone ${quoted(timeZone)} is unknown. All its alerts page.`,
  );
  return {};
}

function monitorsOf({ monitors }: SourceChannel, room: number, note: Note): MonitorEntry[] {
  const { minSeconds, maxPeriodSeconds } = heartbeatLimits;
  // Senders name their monitor, so a name is changed only if it must be.
  const substitutes = uniqueNames(monitors, {
    noun: 'heartbeat',
    taken: new Set(monitors.map(({ name }) => name.toLowerCase())),
  });
  const used = new Set<string>();
  return monitors.flatMap(({ id, name: given, seconds, isPaused }, i) => {
    const which = `The heartbeat ${quoted(given)}`;
    if (i >= room) {
      note(
        `${which} isn't imported, because a channel can have ${heartbeatLimits.perChannel} monitors, and a workspace ${heartbeatLimits.perWorkspace}.`,
      );
      return [];
    }
    const name =
      heartbeatNamePattern.test(given) && !used.has(given.toLowerCase())
        ? given
        : (substitutes.get(id) ?? '');
    used.add(name.toLowerCase());
    if (name !== given) note(`${which} is now named ${name}, so change its sender's URL.`);
    const every = within(seconds, minSeconds, maxPeriodSeconds, `${which} expires`, note);
    // Without `paused: false`, applying a later import would leave a monitor paused.
    return { name, every, grace: lengthText(minSeconds), paused: isPaused };
  });
}
