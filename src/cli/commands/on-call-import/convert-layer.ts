import { scheduleLimits, type Layer } from '../../../model/content/on-call.js';
import { hour, minute } from '../../../platform/time/durations.js';
import { timeText } from '../on-call-file/file-texts.js';
import type { Directory } from './directory.js';
import { quoted } from './omissions.js';
import type { SourceRotation } from './source-setup.js';

/** Layers can name only local times in these years. */
const [earliest, latest] = [Date.UTC(2000, 0, 2), Date.UTC(2099, 11, 30)];
const { maxTurns, maxTurnHours, maxWindows } = scheduleLimits;

export type LayerContext = {
  readonly timeZone: string;
  readonly now: number;
  readonly directory: Directory;
  readonly note: (text: string) => void;
};

/** Undefined if the rotation is over or doesn't fit, which is listed. */
export function convertLayer(
  rotation: SourceRotation,
  { timeZone, now, directory, note }: LayerContext,
): Layer | undefined {
  const { turns, from, end = Infinity, windows } = rotation;
  const which = `The rotation ${quoted(rotation.name)}`;
  const leaveOut = (why: string): undefined => {
    note(`${which} isn't imported, because ${why}.`);
    return undefined;
  };
  if (end <= Math.max(now, from + minute)) return leaveOut('it has ended');
  if (turns.length === 0) return leaveOut('it has no people');
  if (from > latest) return leaveOut('it starts after 2099');
  if (windows.length > maxWindows) return leaveOut(`it has more than ${maxWindows} restrictions`);
  const exactHours = rotation.turnSeconds / 3_600;
  const isAlone = turns.every((one) => one?.id === turns[0]?.id);
  // A turn that is too long becomes several turns of the same person.
  const parts = Array.from({ length: Math.floor(maxTurns / turns.length) }, (_, i) => i + 1).find(
    (count) => Number.isInteger(exactHours / count) && exactHours / count <= maxTurnHours,
  );
  if (parts === undefined && !isAlone)
    return leaveOut(
      Number.isInteger(exactHours) ? `it needs more than ${maxTurns} turns` : "its turns aren't whole hours",
    );
  const names = turns.map((party) => {
    const name = party && directory.nameOf(party);
    if (party && party.kind !== 'person' && name === undefined)
      note(
        `${which} has a turn for ${party.kind === 'other' ? party.name : quoted(party.name)}, which stays vacant.`,
      );
    return name ?? '';
  });
  const people =
    parts === undefined ? names.slice(0, 1) : names.flatMap((one) => Array<string>(parts).fill(one));
  const turnHours = parts === undefined ? 168 : exactHours / parts;
  if (rotation.start % minute !== 0 && !isAlone)
    note(`${which} hands off at the start of the minute, without the seconds.`);
  if (Number.isFinite(end) && end > latest)
    note(`${which} has no end in Holdfast, because its end is after 2099.`);

  const local = (time: number): string =>
    timeText(Math.min(Math.max(time, Date.UTC(1900, 0)), Date.UTC(9000, 0)), timeZone).slice(0, 16);
  const reading = (time: number): number => Date.parse(`${local(time)}Z`);
  // Moving the start by whole rounds keeps everyone's turns. A layer never applies before its start, unlike PagerDuty's.
  const round = people.length * turnHours * hour;
  let start = reading(rotation.start);
  const needed = reading(Math.max(from, now));
  if (start > needed) start -= Math.ceil((start - needed) / round) * round;
  if (start < earliest) start += Math.ceil((earliest - start) / round) * round;
  return {
    people,
    start: new Date(start).toISOString().slice(0, 16),
    turnHours,
    restrictions: windows,
    ...(reading(from) > start && { from: local(from) }),
    ...(end <= latest && { end: local(end) }),
  };
}
