// A layer's turns are counted from its start, modulo the number of people. After an edit, the same start would put
// somebody else on call, so the editor moves the start by whole turns. Readings are local times, in milliseconds as if UTC.
import { minutesPerWeek, type Layer } from '../../../../../src/model/content/on-call.js';
import { day, hour, minute } from '../../../../../src/platform/time/durations.js';
import { zonedText } from '../../../../../src/platform/time/zoned-text.js';

/** A layer in its schedule's time zone. */
export type ZonedLayer = { readonly layer: Layer; readonly timeZone: string };

const week = minutesPerWeek * minute;
const firstMonday = 4 * day;
/** After this many turns of whole hours, a turn begins at the same time of the week again. */
const cycle = 168;

const readingOf = (local: string) => Date.parse(`${local}Z`);
const modulo = (value: number, divisor: number) => ((value % divisor) + divisor) % divisor;

/** The clock's reading at `time`. Where the clock jumps, it's the one before the jump. */
function readingAt(time: number, timeZone: string): number {
  const before = time - 1;
  return readingOf(zonedText(before, timeZone).slice(0, 16).replace(' ', 'T')) + (before % minute) + 1;
}

/**
 * The start with which `edited` continues `saved` at `time`: the person whose turn it is keeps it, and the person below
 * them in the new list is next. Of the edited start, only the time of day counts, and only for turns of whole days.
 */
export function continuedStart(saved: ZonedLayer, edited: ZonedLayer, time: number): string {
  const [old, layer] = [saved.layer, edited.layer];
  const [oldLength, length] = [old.turnHours * hour, layer.turnHours * hour];
  const withTime = (reading: number) =>
    length % day === 0 ? reading - (reading % day) + (readingOf(layer.start) % day) : reading;
  const textOf = (reading: number) => new Date(reading).toISOString().slice(0, 16);
  const reading = readingAt(time, saved.timeZone);
  const begun = Math.ceil((reading - readingOf(old.start)) / oldLength);
  const served = countServed(old, begun);
  const unmoved = textOf(withTime(readingOf(old.start)));
  const hasEnded = layer.end !== undefined && readingOf(layer.end) <= reading;
  if (served === 0 || hasEnded || orderOf(old) === orderOf({ ...layer, start: unmoved })) return unmoved;

  let handoff = withTime(readingOf(old.start) + begun * oldLength);
  if (length < oldLength) handoff -= Math.max(0, Math.floor((handoff - reading) / length)) * length;
  const next = nextPosition(old.people, (served - 1) % old.people.length, layer.people);
  // A start after the edit takes effect would leave a gap.
  const latest = Math.min(reading, readingAt(time, edited.timeZone)) - 1;
  let [start, count] = [handoff, 0];
  while (start > latest || count % layer.people.length !== next) {
    start -= length;
    if (isServed(layer, start)) count += 1;
  }
  return textOf(start);
}

/** The fields that decide whose turn it is, given the date of the start. */
function orderOf({ people, turnHours, skipsUncovered, restrictions, start }: Layer): string {
  return JSON.stringify([people, turnHours, skipsUncovered && [start, restrictions.map(String).sort()]]);
}

/** Whether the turn that begins at `start` uses up a person. */
function isServed({ skipsUncovered, restrictions, turnHours }: Layer, start: number): boolean {
  if (!skipsUncovered || restrictions.length === 0) return true;
  const inWeek = modulo(start - firstMonday, week) / minute;
  return restrictions.some(
    ([opens, closes]) =>
      modulo(opens - inWeek, minutesPerWeek) < turnHours * 60 ||
      modulo(inWeek - opens, minutesPerWeek) < modulo(closes - opens, minutesPerWeek),
  );
}

/** How many of a layer's first turns use up a person. */
function countServed(layer: Layer, turns: number): number {
  let count = 0;
  for (let turn = 0; turn < Math.min(turns, cycle); turn += 1)
    if (isServed(layer, readingOf(layer.start) + turn * layer.turnHours * hour))
      count += Math.ceil((turns - turn) / cycle);
  return count;
}

/** The position in `after` that follows `before[current]`. If that person has left, the next one who remains has it. */
function nextPosition(before: readonly string[], current: number, after: readonly string[]): number {
  for (let step = 0; step < before.length; step += 1) {
    const at = (current + step) % before.length;
    const positions = after.flatMap((name, position) => (name === before[at] ? [position] : []));
    // Somebody can be listed twice.
    const earlier = before.slice(0, at).filter((name) => name === before[at]).length;
    const position = positions[earlier] ?? positions.at(-1);
    if (position !== undefined) return step === 0 ? (position + 1) % after.length : position;
  }
  return 0;
}
