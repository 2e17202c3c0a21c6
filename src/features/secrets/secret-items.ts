export type SecretItem = {
  /** As in docs/admin/secrets.md. */
  readonly id: string;
  readonly count?: number;
  /** Usernames, node ids or keys of the configuration. */
  readonly names?: readonly string[];
};

/** Lists only what the installation has. */
export type RotationReport = {
  readonly replaced: readonly SecretItem[];
  readonly remaining: readonly SecretItem[];
};

/** An item for each count that is not 0. */
export function counted(counts: Readonly<Record<string, number>>): SecretItem[] {
  return Object.entries(counts).flatMap(([id, count]) => (count > 0 ? [{ id, count }] : []));
}

/** An item if there are names. */
export function named(id: string, names: readonly string[]): SecretItem[] {
  return names.length > 0 ? [{ id, count: names.length, names }] : [];
}
