import type { UrgentDelivery } from './content/urgent-timeline.js';

export const drillLimits = {
  /** Drills whose reports are kept. */
  kept: 24,
  /** Names of people and teams in one request. */
  names: 100,
  /** Milliseconds for which a drill can be answered. */
  answerPeriod: 24 * 3_600_000,
  /** Milliseconds for which a drill rings. */
  ringPeriod: 10 * 60_000,
  intervalDays: 365,
} as const;

/** What became of a person's push, in the order of the API's enum. */
export const drillReaches = ['pending', 'pushed', 'noDevice', 'refused', 'unreachable', 'quiet'] as const;
export type DrillReach = (typeof drillReaches)[number];

export type Drill = { readonly id: string; readonly createTime: number };

/** The newest drill that waits for a person. `ringSeconds`: how much longer it rings; 0: it is silent. */
export type PendingDrill = { readonly createTime: number; readonly ringSeconds: number };

export type DrillSchedule = {
  /** Names of people and teams. Empty: everybody. */
  readonly to: readonly string[];
  readonly nextTime: number;
  /** 0: once. */
  readonly intervalDays: number;
  /** Also sends an email. */
  readonly email?: boolean | undefined;
};

export type DrillList = { readonly drills: readonly Drill[]; readonly schedule: DrillSchedule | undefined };

export type DrillDelivery = Pick<UrgentDelivery, 'method' | 'result' | 'count'>;

/** Whether a person can read encrypted messages, in the order of the API's enum after its first value. */
export const keyReadinesses = ['ready', 'notSetUp', 'noDevice'] as const;
export type KeyReadiness = (typeof keyReadinesses)[number];

export type DrillResult = {
  readonly username: string;
  readonly reach: DrillReach;
  readonly answerTime: number | null;
  /** Those of one method are in the order of time. */
  readonly deliveries: readonly DrillDelivery[];
  /** Now, not at the time of the drill. Missing if the workspace doesn't use encryption. */
  readonly encryption?: KeyReadiness;
};

/** Null without an answer. */
export function secondsToAnswer({ createTime }: Drill, { answerTime }: DrillResult): number | null {
  return answerTime === null ? null : Math.max(0, Math.round((answerTime - createTime) / 1_000));
}
