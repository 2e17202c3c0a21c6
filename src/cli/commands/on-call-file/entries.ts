// The API's values as entries of the file. Equal values give equal entries, so apply also compares them in this form.
import type { AlertRules, JsonFields } from '../../../model/content/integrations.js';
import type { HeartbeatSettings } from '../../../model/content/monitors.js';
import type { Layer, NewOverride, PlannedChange } from '../../../model/content/on-call.js';
import { defaultPolicy, type EscalationPolicy, type EscalationRules } from '../../../model/content/urgent.js';
import { formatRule } from '../integrations/rule-text.js';
import {
  vacantTurn,
  type IntegrationEntry,
  type LayerEntry,
  type MonitorEntry,
  type OverrideEntry,
  type PolicyEntry,
  type ScheduleEntry,
} from './file-schema.js';
import { hoursTexts, lengthText, timeText } from './file-texts.js';

/** The same on every machine, unlike `localeCompare`. */
export function byName(one: string, other: string): number {
  const [a, b] = [one.toLowerCase(), other.toLowerCase()];
  return a < b ? -1 : Number(a > b);
}

/** For lists whose order means nothing. */
export function sortedNames(names: readonly string[]): string[] {
  return [...new Set(names)].sort(byName);
}

export function layerEntry(layer: Layer): LayerEntry {
  const { people, turnHours, start, from, end, restrictions, alongside, skipsUncovered } = layer;
  return {
    people: people.map((one) => one || vacantTurn),
    every: lengthText(turnHours * 3_600),
    start,
    ...(from && { from }),
    ...(end && { end }),
    ...(restrictions.length > 0 && { only: hoursTexts(restrictions) }),
    ...(alongside && { alongside }),
    ...(skipsUncovered && { skips_uncovered: true }),
  };
}

/** `timeZone`: the schedule's present one. */
export function plannedEntry(
  { settings, effectiveTime }: PlannedChange,
  timeZone: string,
): NonNullable<ScheduleEntry['planned']> {
  return {
    from: timeText(effectiveTime, timeZone),
    ...(settings.timeZone !== timeZone && { time_zone: settings.timeZone }),
    layers: settings.layers.map(layerEntry),
  };
}

export function overrideEntry(
  { username, start, end, replaces }: NewOverride,
  timeZone: string,
): OverrideEntry {
  return {
    person: username,
    from: timeText(start, timeZone),
    until: timeText(end, timeZone),
    ...(replaces && { replaces }),
  };
}

export function policyEntry(rules: EscalationRules): PolicyEntry {
  const { steps, repeatSeconds, repeats, repeatAfterSeconds, pageAgainSeconds } = rules;
  return {
    steps: steps.map(({ afterSeconds, people, teams, nextIn = [], email, hookId }) => ({
      after: lengthText(afterSeconds),
      ...(people.length + teams.length > 0 && { notify: sortedNames([...people, ...teams]) }),
      ...(nextIn.length > 0 && { next_in: sortedNames(nextIn) }),
      ...(email && { email }),
      ...(hookId && { hook: hookId }),
    })),
    ...(repeatSeconds !== defaultPolicy.repeatSeconds && { notify_every: lengthText(repeatSeconds) }),
    ...(repeats && repeatAfterSeconds ? { repeats, repeat_after: lengthText(repeatAfterSeconds) } : {}),
    ...(pageAgainSeconds ? { page_again: lengthText(pageAgainSeconds) } : {}),
  };
}

export function channelPolicyEntry(policy: EscalationPolicy): {
  senders: EscalationPolicy['senders'];
  policy: string | PolicyEntry;
} {
  const { senders, shared = '' } = policy;
  return { senders, policy: shared === '' ? policyEntry(policy) : shared };
}

export function integrationEntry(integration: {
  readonly name: string;
  readonly rules: AlertRules;
  readonly jsonFields: JsonFields;
}): IntegrationEntry {
  const { rules, workingHours, timeZone } = integration.rules;
  const { title, key, state, resolvedValues, severity } = integration.jsonFields;
  return {
    name: integration.name,
    ...(rules.length > 0 && { rules: rules.map(formatRule) }),
    ...(workingHours.length > 0 && { working_hours: hoursTexts(workingHours) }),
    ...(timeZone && { time_zone: timeZone }),
    ...(title && {
      json_fields: {
        title,
        ...(key && { key }),
        ...(state && { state, resolved: [...resolvedValues] }),
        ...(severity && { severity }),
      },
    }),
  };
}

export function monitorEntry(monitor: HeartbeatSettings, paused: boolean): MonitorEntry {
  const { name, cron, timeZone, periodSeconds, graceSeconds } = monitor;
  return {
    name,
    ...(cron ? { cron, ...(timeZone && { time_zone: timeZone }) } : { every: lengthText(periodSeconds) }),
    grace: lengthText(graceSeconds),
    ...(paused && { paused }),
  };
}
