/** Milliseconds after which a rotation goes on without a node that does not respond. */
export const absenceTime = 10_000;
/** The same for one that responds. Its member may be loading a large database. */
const outageTime = 600_000;

/** `down`: the node responds, but its member does not work. */
export type NodeState = 'healthy' | 'down' | 'silent';

/** Remembers since when members have been down. */
export class MemberOutages {
  private since = new Map<string, { readonly down: number; readonly silent: number }>();

  /** `elapsed`: a monotonic clock, in milliseconds. */
  constructor(
    private readonly stateOf: (name: string) => NodeState,
    private readonly elapsed: () => number,
  ) {}

  /** Returns the names of the members that do not work now. */
  check(members: readonly { readonly name: string }[]): string[] {
    const now = this.elapsed();
    const names = members
      .map(({ name }) => name)
      .filter((name) => name !== '' && this.stateOf(name) !== 'healthy');
    this.since = new Map(
      names.map((name) => {
        const { down = now, silent = now } = this.since.get(name) ?? {};
        return [name, { down, silent: this.stateOf(name) === 'silent' ? Math.min(silent, now) : Infinity }];
      }),
    );
    return names;
  }

  /** Whether the checks have shown that waiting for the member is useless. */
  isAbsent(name: string): boolean {
    const { down = Infinity, silent = Infinity } = this.since.get(name) ?? {};
    return this.elapsed() >= Math.min(silent + absenceTime, down + outageTime);
  }
}
