/** What this feature needs of a condition in src/node/conditions. */
export type Condition = {
  readonly id: string;
  readonly severity: 'warning' | 'critical';
  /** Empty if it is about the whole cluster or workspace. */
  readonly nodeId: string;
  readonly message: string;
  readonly remedy: string;
};

/** The health conditions as one node sees them. See `Conditions` in src/node/conditions. */
export type Health = {
  readonly all: readonly Condition[];
  readonly announced: readonly Condition[];
  readonly isSettled: boolean;
  /** `age`: milliseconds since the condition ended. */
  readonly ended?: readonly (Pick<Condition, 'id' | 'nodeId'> & { readonly age: number })[];
};

/** The ways in which the channel itself can fail. They are never posted, because that would fail in the same way. */
export const channelConditions = {
  notPosted: {
    id: 'ALERTS_NOT_POSTED',
    severity: 'critical',
    nodeId: '',
    message: "Holdfast can't post system alerts, so owners and admins aren't being notified of problems.",
    remedy: 'Search the log for "could not post system alerts" to see why.',
  },
  unheard: {
    id: 'ALERTS_UNHEARD',
    severity: 'warning',
    nodeId: '',
    message:
      'System alerts notify no one, because no owner or admin has push notifications, email or a contact method.',
    remedy:
      'An owner or admin should turn on notifications, or add an email address or a contact method in Settings. Then run "holdfast admin alerts --test".',
  },
} as const satisfies Record<string, Condition>;

export function isAboutChannel({ id }: Pick<Condition, 'id'>): boolean {
  return Object.values(channelConditions).some((one) => one.id === id);
}

/** Whether the condition says that a node can't write to the store. */
export function isOutage({ id }: Condition): boolean {
  return id === 'NO_MAJORITY' || id === 'STORE_UNAVAILABLE';
}
