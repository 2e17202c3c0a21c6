/** A restore or a recovery has replaced the service's history by an earlier state. Times are milliseconds since 1970. */
export type Rewind = {
  /** Writes after this time may be lost. */
  readonly keptUntil: number;
  /** When the data was whole again. */
  readonly reopenedAt: number;
  /** Higher with each rewind of a service. It is 0 for a service without one. */
  readonly generation: number;
};
