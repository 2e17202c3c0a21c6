import { Rota } from '../../../chat/people/rota.js';
import type { NewOverride, ScheduleSettings, Shift } from '../../../model/content/on-call.js';
import { toStoredLayer } from './stored-layer.js';

export type UnsavedSchedule = {
  readonly settings: Pick<ScheduleSettings, 'timeZone' | 'layers'>;
  /** In the order in which they would be added, so a later one takes precedence. */
  readonly overrides?: readonly NewOverride[];
  /** Usernames by a team's name. Any other name in a layer is a person's. */
  readonly teams?: ReadonlyMap<string, readonly string[]>;
};

/**
 * The shifts that overlap a period, as the server computes them if everyone is active. They are whole, and ordered by their
 * starts. The settings must be valid. It does no I/O.
 */
export function shiftsOf(
  { settings: { timeZone, layers }, overrides = [], teams = new Map() }: UnsavedSchedule,
  from: number,
  until: number,
): readonly Omit<Shift, 'accountId'>[] {
  const stored = layers.map((layer) => toStoredLayer(layer, (name) => (teams.has(name) ? `@${name}` : name)));
  const rota = new Rota(
    { name: '', timeZone, layers: stored, ownerIds: [], version: 0, lastOverride: 0 },
    overrides.map(({ username, ...rest }, i) => ({ ...rest, number: i + 1, accountId: username })),
    [],
    teams,
  );
  return [...rota.spans(from, until, { has: (name) => name !== '' })].flatMap((span) => {
    if (span.gap) return [];
    const { accountId: username, start, end, layer, override, team } = span;
    const source = override === undefined ? { layer } : { overrideId: override };
    return { username, start, end, ...source, ...(team !== undefined && { team }) };
  });
}
