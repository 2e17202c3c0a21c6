export const unitSeconds = { second: 1, minute: 60, hour: 3_600, day: 86_400 } as const;
export type TimeUnit = keyof typeof unitSeconds;
/** Smallest first. */
export const timeUnits = ['second', 'minute', 'hour', 'day'] as const;

export type UnitCount = { readonly count: number; readonly unit: TimeUnit };

/** A duration in its largest unit, and in the next one unless that count is zero. Rounds down. */
export function inTwoUnits(seconds: number): readonly [UnitCount, ...UnitCount[]] {
  const unit = timeUnits.findLast((one) => seconds >= unitSeconds[one]) ?? 'second';
  const largest = { count: Math.floor(seconds / unitSeconds[unit]), unit };
  const next = timeUnits[timeUnits.indexOf(unit) - 1];
  const count = next ? Math.floor((seconds % unitSeconds[unit]) / unitSeconds[next]) : 0;
  return next && count > 0 ? [largest, { count, unit: next }] : [largest];
}

/** In English, such as "1 hour 5 minutes". */
export function durationInWords(seconds: number): string {
  return inTwoUnits(seconds)
    .map(({ count, unit }) => `${count} ${unit}${count === 1 ? '' : 's'}`)
    .join(' ');
}
