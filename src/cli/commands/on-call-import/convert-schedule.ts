import { shiftsOf } from '../../../features/paging/on-call/shifts-of.js';
import {
  scheduleLimits,
  type Layer,
  type NewOverride,
  type ScheduleSettings,
} from '../../../model/content/on-call.js';
import { day } from '../../../platform/time/durations.js';
import { WallClock } from '../../../platform/time/wall-clock.js';
import { zonedText } from '../../../platform/time/zoned-text.js';
import { compareShifts, mismatch, type Difference, type Duty } from './compare-shifts.js';
import { convertLayer } from './convert-layer.js';
import type { Directory } from './directory.js';
import { quoted } from './omissions.js';
import type { Period, SourceOverride, SourceSchedule } from './source-setup.js';

const { maxLayers, maxOverrides, maxOverrideDays } = scheduleLimits;

export type ImportedSchedule = {
  readonly settings: ScheduleSettings;
  readonly overrides: readonly NewOverride[];
};

/** Converts one schedule, and compares the result with the source's timeline. */
export class ScheduleConverter {
  /** The part of the period that the timeline covers. */
  readonly compared: Period | undefined;
  private readonly duties: readonly Duty[];

  constructor(
    private readonly source: SourceSchedule,
    private readonly directory: Directory,
    private readonly period: Period,
  ) {
    const { timeline } = source;
    const [start, end] = [
      Math.max(period.start, timeline?.start ?? Infinity),
      Math.min(period.end, timeline?.end ?? 0),
    ];
    this.compared = start < end ? { start, end } : undefined;
    this.duties = (timeline?.shifts ?? [])
      .filter((one) => one.end > start && one.start < end)
      .flatMap(({ party, ...shift }) => directory.whoIs(party).map((who) => ({ ...shift, who })));
  }

  /** Whether the source says that nobody is on call in the whole period. */
  get isEmpty(): boolean {
    return (
      this.compared?.start === this.period.start &&
      this.compared.end === this.period.end &&
      this.duties.length === 0
    );
  }

  /** Undefined if nothing can be imported, which is listed. */
  convert(note: (text: string) => void): ImportedSchedule | undefined {
    const { source, directory, period } = this;
    const timeZone = WallClock.zoneNamed(source.timeZone);
    if (timeZone === undefined) {
      note(`It isn't imported, because its time zone ${quoted(source.timeZone)} is unknown.`);
      return undefined;
    }
    const converted = source.rotations.flatMap((rotation) => {
      const layer = convertLayer(rotation, { timeZone, now: period.start, directory, note });
      return layer ? { rotation, layer } : [];
    });
    for (const { rotation } of converted.splice(maxLayers))
      note(
        `The rotation ${quoted(rotation.name)} isn't imported, because a schedule can have ${maxLayers} layers.`,
      );
    const ids = converted.map(({ rotation }) => rotation.id);
    let layers = converted.map(({ layer }, i): Layer =>
      source.isAdditive && i > 0 ? { ...layer, alongside: true } : layer,
    );
    if (layers.length === 0) {
      if (!source.overrides.some(({ end }) => end > period.start)) {
        note("It isn't imported, because it has no rotation to import.");
        return undefined;
      }
      layers = [{ people: [''], start: '2000-01-03T00:00', turnHours: 168, restrictions: [] }];
    }
    const name = directory.scheduleNames.get(source.id) ?? '';
    const build = (tried: readonly Layer[], onNote: typeof note = () => undefined): ImportedSchedule => {
      const settings = { name, timeZone, layers: tried, owners: [] };
      return { settings, overrides: this.overrides(settings, ids, onNote) };
    };
    // Neither service documents whether a turn outside the restrictions uses up a person, so the timeline decides.
    let least: number | undefined;
    for (const [i, layer] of layers.entries()) {
      if (layer.restrictions.length === 0 || layer.turnHours >= 168 || new Set(layer.people).size === 1)
        continue;
      least ??= mismatch(this.differences(build(layers)));
      if (least === 0) break;
      const skipping = layers.with(i, { ...layer, skipsUncovered: true });
      const left = mismatch(this.differences(build(skipping)));
      if (left < least) [layers, least] = [skipping, left];
    }
    return build(layers, note);
  }

  differences(schedule: ImportedSchedule): readonly Difference[] {
    return this.compared
      ? compareShifts(this.duties, this.dutiesOf(schedule, this.compared), this.compared)
      : [];
  }

  private dutiesOf({ settings, overrides }: ImportedSchedule, period: Period): Duty[] {
    return shiftsOf({ settings, overrides, teams: this.directory.teams }, period.start, period.end).map(
      ({ username, start, end }) => ({
        who: username,
        start: Math.max(start, period.start),
        end: Math.min(end, period.end),
      }),
    );
  }

  /** `ids`: of the rotations that the layers come from. */
  private overrides(
    settings: ScheduleSettings,
    ids: readonly string[],
    note: (text: string) => void,
  ): NewOverride[] {
    const now = this.period.start;
    const text = ({ start, end }: Period): string =>
      `from ${zonedText(start, settings.timeZone)} until ${zonedText(end, settings.timeZone)}`;
    const all = this.source.overrides
      .filter(({ start, end }) => end > Math.max(now, start))
      .flatMap((override) => {
        const { party, start, end, rotationIds } = override;
        const leaveOut = (why: string): [] => {
          note(`The override for ${party ? quoted(party.name) : 'nobody'} ${text(override)} ${why}.`);
          return [];
        };
        if (party?.kind !== 'person') return leaveOut("isn't imported, because an override needs one person");
        const username = this.directory.nameOf(party);
        if (username === undefined) return leaveOut("isn't imported, because the person has no account");
        if (end > now + maxOverrideDays * day)
          return leaveOut(`isn't imported, because it ends in more than ${maxOverrideDays} days`);
        if (rotationIds.length === 0) return [{ username, start, end }];
        return rotationIds.flatMap((id) => {
          const layer = settings.layers[ids.indexOf(id)];
          if (!layer) return leaveOut("applies to a rotation that isn't imported");
          return this.inLayer(settings, layer, override, username, () =>
            leaveOut('is missing where it fills a vacant turn next to other people'),
          );
        });
      });
    const late = new Set(all.toSorted((a, b) => a.start - b.start).slice(maxOverrides));
    for (const one of late)
      note(
        `The override for ${one.username} ${text(one)} isn't imported, because a schedule can have ${maxOverrides} overrides.`,
      );
    return all.filter((one) => !late.has(one));
  }

  /** An override in Holdfast replaces a person, not a layer. So an override of one rotation becomes one for each shift. */
  private inLayer(
    settings: ScheduleSettings,
    layer: Layer,
    { start, end }: SourceOverride,
    username: string,
    onVacancy: () => void,
  ): NewOverride[] {
    const period = { start: Math.max(start, this.period.start), end };
    const dutiesIn = (layers: readonly Layer[], within: Period): Duty[] =>
      this.dutiesOf({ settings: { ...settings, layers }, overrides: [] }, within);
    const others = settings.layers.filter((one) => one !== layer);
    // Brackets are in no username.
    const marked = {
      ...layer,
      people: layer.people.map((one) =>
        one === '' || this.directory.teams.get(one)?.length === 0 ? '()' : one,
      ),
    };
    return dutiesIn([marked], period).flatMap(({ who, ...shift }) => {
      if (who === username) return [];
      if (who !== '()') return [{ username, ...shift, replaces: who }];
      if (others.length === 0 || dutiesIn(others, shift).length === 0) return [{ username, ...shift }];
      onVacancy();
      return [];
    });
  }
}
