import {
  alertSeverities,
  type AlertLabel,
  type AlertSeverity,
} from '../../../../model/content/integrations.js';
import type { PayloadPart } from '../../../../model/slack/payload-part.js';

/** What tools call the severities besides their own names. Opsgenie's default, P3, is no reason to stay quiet. */
const otherNames: Readonly<Record<AlertSeverity, readonly string[]>> = {
  critical: ['crit', 'fatal', 'emergency', 'disaster', 'p1'],
  error: ['err', 'failure', 'high', 'major', 'p2', 'p3'],
  warning: ['warn', 'minor', 'p4'],
  info: ['information', 'informational', 'notice', 'low', 'p5'],
};

/** Undefined for an unknown word, which no rule about severities matches. */
export function severityNamed(word: string): AlertSeverity | undefined {
  const name = word.toLowerCase();
  return alertSeverities.find((one) => one === name || otherNames[one].includes(name));
}

/** The object's texts, numbers and flags that aren't empty. `names`: default: all. */
export function labelsIn(part: PayloadPart, names = part.names): readonly AlertLabel[] {
  const lenient = part.lenient();
  return names.map((name) => ({ name, value: lenient.text(name) })).filter(({ value }) => value !== '');
}
