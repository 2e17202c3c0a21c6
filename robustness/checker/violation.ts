/** A broken guarantee. */
export type Violation = {
  /** The guarantee, as docs/development/guarantees.md names it. `run`: the run itself proves nothing. */
  readonly promise:
    | 'G1'
    | 'G2'
    | 'G3'
    | 'G4'
    | 'G5'
    | 'G6'
    | 'G7'
    | 'G8'
    | 'G9'
    | 'G10'
    | 'G11'
    | 'G12'
    | 'G13'
    | 'G14'
    | 'G15'
    | 'G16'
    | 'G18'
    | 'G19'
    | 'run';
  /** A short name for this kind of violation. */
  readonly kind: string;
  /** Description, with the ids of the calls that prove it. */
  readonly what: string;
  /** Time, as of `moment`; undefined if there is no single one. */
  readonly at?: number;
};

/** Maximum number of violations of one kind that are printed. The others are only counted. */
const told = 5;

export class Findings {
  private readonly byKind = new Map<string, Violation[]>();

  add(violation: Violation): void {
    const key = `${violation.promise} ${violation.kind}`;
    const list = this.byKind.get(key);
    if (list) list.push(violation);
    else this.byKind.set(key, [violation]);
  }

  get all(): Violation[] {
    return [...this.byKind.values()].flat();
  }

  /** One line for each violation. Of each kind, only the first ones are included. */
  get lines(): string[] {
    return [...this.byKind.values()].flatMap((list) => [
      ...list.slice(0, told).map(({ promise, kind, what }) => `${promise} ${kind}: ${what}`),
      ...(list.length > told ? [`  … and ${list.length - told} more of this kind`] : []),
    ]);
  }
}
