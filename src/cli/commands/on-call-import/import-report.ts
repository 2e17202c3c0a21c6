import { printable } from '../../../client/display-text/printable.js';

import { amount } from '../../../platform/text/amount.js';
import { day } from '../../../platform/time/durations.js';
import { iso } from '../../json/iso-time.js';
import { timeText } from '../on-call-file/file-texts.js';
import type { Comparison, Conversion } from './convert-setup.js';
import { quoted, type Omission } from './omissions.js';
import type { Period } from './source-setup.js';

/** `title`: of the source. */
export type ImportResult = Conversion & {
  readonly title: string;
  readonly period: Period;
  readonly omissions: readonly Omission[];
};

/** Whether everything could be read, and all shifts are known to be the same. */
export function isVerified({ comparisons, omissions }: ImportResult): boolean {
  return comparisons.every(({ result }) => result === 'same') && !omissions.some(({ isUnread }) => isUnread);
}

/** For the terminal and for the file's comments. Each is one line of printable text. `most`: differences of one schedule. */
export function reportLines(result: ImportResult, most = Infinity): string[] {
  const { title, period, omissions, comparisons } = result;
  const count = (wanted: Comparison['result']): number =>
    comparisons.filter((one) => one.result === wanted).length;
  const unread = omissions.filter(({ isUnread }) => isUnread).length;
  return [
    'Left out or changed:',
    ...omissions.flatMap(({ subject, text }, i) => [
      ...(subject === omissions[i - 1]?.subject ? [] : [`  ${subject}`]),
      `    ${text}`,
    ]),
    '',
    `Shifts in the next ${(period.end - period.start) / day} days, compared with ${title}'s timeline:`,
    ...comparisons.flatMap((one) => comparisonLines(one, result, most)),
    '',
    `${amount(comparisons.length, 'schedule')}: ${count('same')} the same, ${count('different')} different, ${count('notCompared')} not compared.`,
    ...(unread > 0 ? [`${amount(unread, 'part')} of the configuration couldn't be read.`] : []),
  ].map((line) => printable(line));
}

function comparisonLines(
  { sourceName, name, timeZone, result, compared, differences }: Comparison,
  { title, period }: ImportResult,
  most: number,
): string[] {
  if (name === undefined) return [`  ${quoted(sourceName)}: not compared, because it isn't imported`];
  const head = `  @${name} (${quoted(sourceName)})`;
  if (result === 'same') return [`${head}: the same`];
  if (!compared) return [`${head}: not compared, because ${title} gave no timeline for this period`];
  const span = ({ start, end }: Period): string =>
    [start, end].map((time) => timeText(time, timeZone).replace('T', ' ')).join(' to ');
  const names = (people: readonly string[]): string => people.join(', ') || '(nobody)';
  const isPart = compared.start > period.start || compared.end < period.end;
  return [
    `${head}: ${result === 'different' ? amount(differences.length, 'difference') : 'not compared in full'}, with times in ${timeZone}`,
    ...(isPart ? [`    ${title}'s timeline covers only ${span(compared)}.`] : []),
    ...differences
      .slice(0, most)
      .map((one) => `    ${span(one)}  ${title}: ${names(one.source)}  Holdfast: ${names(one.holdfast)}`),
    ...(differences.length > most ? [`    The command's output has ${differences.length - most} more.`] : []),
  ];
}

export function reportJson(result: ImportResult, path: string): object {
  const times = ({ start, end }: Period) => ({ start_time: iso(start), end_time: iso(end) });
  return {
    file: path,
    verified: isVerified(result),
    ...times(result.period),
    schedules: result.comparisons.map((one) => ({
      source_name: one.sourceName,
      name: one.name ?? null,
      result: one.result === 'notCompared' ? 'not_compared' : one.result,
      compared: one.compared ? times(one.compared) : null,
      differences: one.differences.map(({ source, holdfast, ...period }) => ({
        ...times(period),
        source,
        holdfast,
      })),
    })),
    unmatched: result.unmatched,
    omissions: result.omissions.map(({ subject, text, isUnread }) => ({ subject, text, unread: isUnread })),
  };
}
