import english from '../../../locales/incident-client/en.json' with { type: 'json' };
import type { IncidentChange, IncidentSeverity, IncidentStatus } from '../../model/incidents/incident.js';
import { Translator } from '../../model/i18n/translator.js';

/** Apart from `clientMessages`, to stay out of the web app's first page. English until a program calls `use`. */
export const incidentMessages = new Translator<keyof typeof english>(english);

export const { t } = incidentMessages;

export function severityText(severity: IncidentSeverity): string {
  return t('incidentClient.severity', { severity });
}

export function statusText(status: IncidentStatus): string {
  return t('incidentClient.status', { status });
}

/** Such as `1 hr 5 min`: the largest unit and the next one. */
export function spanText(seconds: number): string {
  const parts = [
    ['day', Math.floor(seconds / 86_400)],
    ['hour', Math.floor(seconds / 3_600) % 24],
    ['minute', Math.floor(seconds / 60) % 60],
    ['second', Math.floor(seconds) % 60],
  ] as const;
  const first = parts.findIndex(([unit, count]) => count > 0 || unit === 'second');
  return parts
    .slice(first, first + 2)
    .filter(([, count], i) => count > 0 || i === 0)
    .map(([unit, count]) => count.toLocaleString(incidentMessages.locale, { style: 'unit', unit }))
    .join(' ');
}

/** One phrase for each field that is set. `lead`: as it is to be shown. */
export function changeTexts({
  status,
  severity,
  lead,
  updateIntervalSeconds: seconds,
}: Pick<IncidentChange, 'status' | 'severity' | 'lead' | 'updateIntervalSeconds'>): string[] {
  return [
    status && t('incidentClient.statusIs', { value: statusText(status) }),
    severity && t('incidentClient.severityIs', { value: severityText(severity) }),
    lead && t('incidentClient.leadIs', { name: lead }),
    seconds && t('incidentClient.intervalIs', { duration: spanText(seconds) }),
    seconds === 0 && t('incidentClient.remindersOff'),
  ].filter((text): text is string => Boolean(text));
}
