// Computes the mocks' timelines without any of Holdfast's code: it asks at every half hour who is on call.

const [minute, day] = [60_000, 86_400_000];
const step = 30 * minute;

/** A local time, in milliseconds as if it were UTC. */
export type Local = number;
export type Sampled<Who> = { readonly start: number; end: number; readonly who: Who };

const zones = new Map<string, { readonly format: Intl.DateTimeFormat; readonly known: Map<number, Local> }>();

export function localAt(time: number, timeZone: string): Local {
  const zone = zones.get(timeZone) ?? {
    format: new Intl.DateTimeFormat('sv-SE', { timeZone, dateStyle: 'short', timeStyle: 'medium' }),
    known: new Map<number, Local>(),
  };
  zones.set(timeZone, zone);
  const local = zone.known.get(time) ?? Date.parse(`${zone.format.format(time).replace(' ', 'T')}Z`);
  zone.known.set(time, local);
  return local;
}

/** Minutes since Monday 00:00. */
export function minuteOfWeek(local: Local): number {
  return ((new Date(local).getUTCDay() + 6) % 7) * 1_440 + (local % day) / minute;
}

/** Returns whose turn it is at a local time. With `covers`, a turn that it rejects entirely uses up nobody. */
export function turnTaker<Who>(
  people: readonly Who[],
  first: Local,
  length: number,
  covers?: (local: Local) => boolean,
): (local: Local) => Who | undefined {
  const usedBefore = [0];
  return (local) => {
    const turn = Math.floor((local - first) / length);
    if (!covers) return people.at(turn % people.length);
    for (let next = usedBefore.length - 1; next < turn; next += 1) {
      const samples = Array.from({ length: length / step }, (_, i) => first + next * length + i * step);
      usedBefore.push((usedBefore[next] ?? 0) + (samples.some(covers) ? 1 : 0));
    }
    return people[(usedBefore[turn] ?? 0) % people.length];
  };
}

/** All changes must be on the half hour. */
export function sampledShifts<Who>(
  from: number,
  until: number,
  whoAt: (time: number) => Who | undefined,
): Sampled<Who>[] {
  const shifts: Sampled<Who>[] = [];
  for (let time = from - (from % step); time < until; time += step) {
    const [who, last, end] = [whoAt(time), shifts.at(-1), Math.min(time + step, until)];
    if (who === undefined) continue;
    if (last?.who === who && last.end === time) last.end = end;
    else shifts.push({ start: Math.max(time, from), end, who });
  }
  return shifts;
}

/** Whether `time` is at or after `start`, and before `end` if there is one. */
export function isWithin(time: number, start: string, end?: string | null): boolean {
  return time >= Date.parse(start) && !(end && time >= Date.parse(end));
}

export function isoText(time: number): string {
  return new Date(time).toISOString().replace('.000', '');
}
