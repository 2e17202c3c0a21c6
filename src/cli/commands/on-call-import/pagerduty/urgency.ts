import {
  noRules,
  ruleLimits,
  type AlertRule,
  type AlertRules,
  type RuleAction,
  type RuleHours,
} from '../../../../model/content/integrations.js';
import { quoted } from '../omissions.js';
import type { Service } from './responses.js';

/** Rules that page for a service's high-urgency incidents, and only post the others. When in doubt, an alert pages. */
export function urgencyRules(service: Service, note: (text: string) => void): AlertRules {
  const { incident_urgency_rule: setting, support_hours: support, scheduled_actions: actions } = service;
  const resolveAfterSeconds = resolveTime(service.auto_resolve_timeout ?? 0, note);
  const base = { severities: [], labels: [], hours: 'any', waitSeconds: 0, resolveAfterSeconds } as const;
  const rulesFor = (
    urgency: string | null | undefined,
    hours: RuleHours,
    action: RuleAction,
  ): AlertRule[] => {
    if (urgency === 'low' || urgency === 'severity_based') {
      if (action === 'post') note('Low-urgency alerts are posted in the channel, and page nobody.');
      return [{ ...base, severities: urgency === 'low' ? [] : ['warning', 'info'], hours, action }];
    }
    if ((urgency ?? 'high') !== 'high')
      note(`The urgency ${quoted(urgency ?? '')} is unknown, so its alerts page.`);
    return [];
  };
  const hasHours = setting?.type === 'use_support_hours' && support && support.workingHours.length > 0;
  const rules: AlertRule[] = [];
  if (hasHours) {
    const isRaised = actions.some(({ type, to_urgency: to }) => type === 'urgency_change' && to === 'high');
    rules.push(
      ...rulesFor(setting.during_support_hours?.urgency, 'working', 'post'),
      ...rulesFor(setting.outside_support_hours?.urgency, 'off', isRaised ? 'waitForWorkingHours' : 'post'),
    );
  } else if (setting?.type === 'constant') rules.push(...rulesFor(setting.urgency, 'any', 'post'));
  else if (setting) note(`Its urgency rule ${quoted(setting.type)} isn't imported, so all its alerts page.`);
  const isDecided = rules.some(({ severities, hours }) => severities.length === 0 && hours === 'any');
  if (resolveAfterSeconds > 0 && !isDecided) rules.push({ ...base, action: 'page' });
  return { ...noRules, ...(hasHours && support), rules };
}

function resolveTime(seconds: number, note: (text: string) => void): number {
  if (seconds === 0) return 0;
  const fits = seconds >= ruleLimits.minResolveSeconds && seconds <= ruleLimits.maxResolveSeconds;
  note(
    fits
      ? 'Holdfast counts the time until an alert resolves itself from its latest event.'
      : `Resolving alerts after ${seconds} seconds isn't imported, because Holdfast allows 1 minute to 30 days.`,
  );
  return fits ? seconds : 0;
}
