/** Times are in milliseconds. */
export const breakGlassLimits = { people: 100, sessionLifetime: 3_600_000 } as const;

/** Somebody whom an owner has named for break-glass access. */
export type BreakGlassPerson = {
  readonly username: string;
  readonly hasPasskey: boolean;
  /** A passkey has shown that it verifies its user and works without a username. */
  readonly passkeyTested: boolean;
  /** The account is active and linked to a provider or directory that has not refused the person. */
  readonly eligible: boolean;
};
