// A rule as people type it: conditions, then an action, such as `warning,info env=staging off-hours post`.
import { InvalidArgumentError } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import { alertSeverities, type AlertRule, type LabelCondition } from '../../../model/content/integrations.js';
import { seconds } from '../../arguments/duration.js';
import { durationText } from '../on-call/layer-options.js';

const hourWords = { working: 'working-hours', off: 'off-hours' } as const;
const quoted = String.raw`"(?:[^"\\]|\\.)*"`;
const wordForm = new RegExp(String.raw`(?:${quoted}|\S)+`, 'g');
const labelForm = new RegExp(`^(${quoted}|[^!="]+)(!?)=(${quoted}|[^"]*)$`);

export const ruleHelp = `
A rule has any number of conditions, and one action. The first rule that matches an alert decides.

Conditions:
  critical,error      one of these severities: critical, error, warning, info
  env=prod*           a label has this value; * matches any text
  team!="Data Eng"    a label doesn't have this value
  working-hours       during working hours; also: off-hours

Actions:
  page                page right away
  post                post the alert without paging
  wait:working-hours  page when working hours begin, if the alert is still firing
  wait:5m             page after this time, if the alert is still firing

Add resolve:1h to resolve an alert that its tool hasn't reported for this long.`;

/** Throws InvalidArgumentError. */
export function parseRule(text: string): AlertRule {
  const labels: LabelCondition[] = [];
  let given: Partial<AlertRule> = {};
  for (const word of text.match(wordForm) ?? []) {
    const [isLabel, name = '', not, value = ''] = labelForm.exec(word) ?? [];
    if (isLabel) {
      labels.push({ name: unquote(name), value: unquote(value), negated: not === '!' });
      continue;
    }
    const part = parseWord(word);
    if (Object.keys(part).some((key) => key in given))
      throw new InvalidArgumentError(
        `"${printable(word)}" conflicts with an earlier word. Use one action, and separate severities with commas.`,
      );
    given = { ...given, ...part };
  }
  const { action } = given;
  if (!action) throw new InvalidArgumentError('Add an action: page, post, wait:working-hours or wait:5m.');
  return { severities: [], hours: 'any', waitSeconds: 0, resolveAfterSeconds: 0, ...given, action, labels };
}

function parseWord(typed: string): Partial<AlertRule> {
  const word = typed.toLowerCase();
  if (word === 'page' || word === 'post') return { action: word };
  if (word === hourWords.working) return { hours: 'working' };
  if (word === hourWords.off) return { hours: 'off' };
  if (word === 'wait:working-hours') return { action: 'waitForWorkingHours' };
  // As it was typed, because `1M` is not `1m`.
  const time = typed.slice(typed.indexOf(':') + 1);
  if (word.startsWith('wait:')) return { action: 'waitForRecovery', waitSeconds: seconds(time) };
  if (word.startsWith('resolve:')) return { resolveAfterSeconds: seconds(time) };
  const names = new Set(word.split(',').filter(Boolean));
  const severities = alertSeverities.filter((one) => names.has(one));
  if (severities.length > 0 && severities.length === names.size) return { severities };
  throw new InvalidArgumentError(
    `"${printable(word)}" isn't a condition or an action. Enter a rule such as 'warning,info env=staging post'.`,
  );
}

/** The form that `parseRule` reads. */
export function formatRule(rule: AlertRule): string {
  const { severities, labels, hours, action, waitSeconds, resolveAfterSeconds } = rule;
  const actions = {
    page: 'page',
    post: 'post',
    waitForWorkingHours: 'wait:working-hours',
    waitForRecovery: `wait:${timeText(waitSeconds)}`,
  };
  return [
    severities.join(','),
    ...labels.map(({ name, value, negated }) => `${quote(name)}${negated ? '!=' : '='}${quote(value)}`),
    hours !== 'any' && hourWords[hours],
    actions[action],
    resolveAfterSeconds > 0 && `resolve:${timeText(resolveAfterSeconds)}`,
  ]
    .filter(Boolean)
    .join(' ');
}

function timeText(count: number): string {
  return count % 60 === 0 ? durationText(count / 60) : `${count}s`;
}

function quote(text: string): string {
  return /^[^\s"!=]+$/.test(text) ? text : `"${text.replace(/["\\]/g, '\\$&')}"`;
}

function unquote(text: string): string {
  return text.startsWith('"') ? text.slice(1, -1).replace(/\\(.)/g, '$1') : text;
}
