/** The number of names that are tracked. Some come from users, such as the hosts of push services. */
const maxNames = 1_000;

/** Times are in milliseconds. */
export type StreakRule = {
  /** From the first to the last of the failures in a row. */
  readonly span: number;
  /** After this long without another attempt, the last failure says nothing about the present. */
  readonly expiry: number;
};

/** For services that are tried only when somebody needs them. */
export const serviceRule: StreakRule = { span: 30_000, expiry: 6 * 3_600_000 };

/** Tells things that keep failing from those that have failed once. */
export class FailureStreaks {
  private readonly streaks = new Map<string, { readonly first: number; readonly last: number }>();

  constructor(
    private readonly rule: StreakRule,
    private readonly elapsed: () => number = () => performance.now(),
  ) {}

  /** Sorted. */
  get failing(): string[] {
    const now = this.elapsed();
    for (const [name, { last }] of this.streaks)
      if (now - last >= this.rule.expiry) this.streaks.delete(name);
    return [...this.streaks]
      .filter(([, { first, last }]) => last - first >= this.rule.span)
      .map(([name]) => name)
      .sort();
  }

  note(name: string, hasFailed: boolean): void {
    const now = this.elapsed();
    const streak = this.streaks.get(name);
    if (!hasFailed) this.streaks.delete(name);
    else if (streak || this.streaks.size < maxNames)
      this.streaks.set(name, { first: streak?.first ?? now, last: now });
  }

  clear(): void {
    this.streaks.clear();
  }
}
