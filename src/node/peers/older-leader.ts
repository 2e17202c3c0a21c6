/** The programs that know this schema also post system alerts. */
const firstSchemaWithAlerts = 7;

export type LeaderView = {
  readonly nodeId: string;
  /** Undefined if it is unknown. */
  readonly leaderId: string | undefined;
  /** The other nodes that this one reaches. */
  readonly healthy: readonly string[];
  /** The newest schema that a node's program knows. Undefined if the node has not announced one. */
  readonly schemaOf: (nodeId: string) => number | undefined;
};

/** Whether this node posts system alerts in place of a leader that runs an older version. The newer node with the lowest id does. */
export function standsInForOlder({ nodeId, leaderId, healthy, schemaOf }: LeaderView): boolean {
  if (leaderId === undefined || (schemaOf(leaderId) ?? Infinity) >= firstSchemaWithAlerts) return false;
  return !healthy.some((id) => id < nodeId && (schemaOf(id) ?? 0) >= firstSchemaWithAlerts);
}
