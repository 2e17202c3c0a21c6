// The busy hour that docs/admin/sizing.md states.

/** What each connected person does in an hour. */
export const hourly = { send: 60, typing: 120, markRead: 120, page: 60, presence: 30, reconnect: 4 } as const;
export type Action = keyof typeof hourly;

export const teamSize = 10;
export const departmentSize = 100;
/** Shares of a person's activity, in the order of `Member.conversations`: two direct ones, team and department. */
export const shares = [0.275, 0.275, 0.4, 0.05] as const;
export const pageSize = 30;

/** A load is carried if this share of deliveries takes at most these milliseconds, and this share of calls succeeds. */
export const goal = { share: 0.99, milliseconds: 250 } as const;

/** Returns an index, with a probability in proportion to its weight. `random`: from 0 to 1. */
export function weighted(weights: readonly number[], random: number): number {
  let rest = random * weights.reduce((sum, weight) => sum + weight, 0);
  return Math.max(
    0,
    weights.findIndex((weight) => (rest -= weight) < 0),
  );
}
