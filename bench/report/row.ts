// One result of the benchmark: a figure, its floor, and its aims.
import { spread, type Spread } from './statistics.js';

/** A goal for the ratio of figure and floor, or for the figure itself if there is no floor. */
export type Aim = {
  /** Which round must reach the goal: the median one, or all (`worst`). */
  readonly of: 'median' | 'worst';
  readonly atLeast?: number;
  readonly atMost?: number;
};

/** An aim for the median at each of these limits, such as a required and a desired one. */
export function limits(side: 'atLeast' | 'atMost', ...values: readonly number[]): Aim[] {
  return values.map((value) => ({ of: 'median', [side]: value }));
}

export type Round = { readonly value: number; readonly floor?: number; readonly ratio?: number };

/** The results of a row, for the report and the plots. */
export type RowSummary = {
  readonly name: string;
  readonly unit: string;
  readonly floor: string | undefined;
  readonly rounds: readonly Round[];
  readonly value: Spread;
  readonly floorValue?: Spread;
  readonly ratio?: Spread;
  readonly aims: readonly (Aim & { readonly reached: boolean })[];
  readonly notes: Readonly<Record<string, string | number>>;
};

/** Collects the rounds of a figure, each with its floor. */
export class Row {
  private readonly rounds: Round[] = [];
  private readonly notes: Record<string, string | number> = {};

  constructor(
    private readonly about: {
      readonly name: string;
      readonly unit: string;
      /** Description of the floor. Default: none. */
      readonly floor?: string;
      readonly aims: readonly Aim[];
    },
  ) {}

  get name(): string {
    return this.about.name;
  }

  /** `floor`: measured in the same round. */
  add(value: number, floor = NaN): void {
    const { name, floor: against } = this.about;
    if (!Number.isFinite(value) || (against !== undefined && !(floor > 0)))
      throw new Error(`${name}: ${value} beside ${floor} is no measurement`);
    this.rounds.push({ value, ...(against !== undefined && { floor, ratio: value / floor }) });
  }

  /** Adds information that helps to interpret the numbers. */
  note(name: string, value: string | number): void {
    this.notes[name] = value;
  }

  summary(): RowSummary {
    const { rounds, notes } = this;
    const { name, unit, floor, aims } = this.about;
    const judged = rounds.map(({ value, ratio }) => ratio ?? value);
    const of = (part: keyof Round) => spread(rounds.map((round) => round[part] ?? NaN));
    return {
      name,
      unit,
      floor,
      rounds,
      value: of('value'),
      ...(floor !== undefined && { floorValue: of('floor'), ratio: of('ratio') }),
      aims: aims.map((aim) => ({ ...aim, reached: isReached(aim, judged) })),
      notes,
    };
  }
}

/** Whether the ratios reach the aim. */
export function isReached(
  { of, atLeast = -Infinity, atMost = Infinity }: Aim,
  ratios: readonly number[],
): boolean {
  const { min, median, max } = spread(ratios);
  return (of === 'worst' ? min : median) >= atLeast && (of === 'worst' ? max : median) <= atMost;
}
