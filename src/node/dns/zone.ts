import { createHash } from 'node:crypto';

export type ZoneNode = {
  readonly id: string;
  /** The full host name, in lower case and without a final dot. */
  readonly name: string;
  /** Public IPv4 and IPv6 addresses. */
  readonly addresses: readonly string[];
  /** Whether visitors may be sent to it. */
  readonly ready: boolean;
  /** False for a member that does not answer DNS, and so has no NS record. Default: true. */
  readonly servesDns?: boolean;
};

/** The chat's name and the nodes' own names, as one node sees them. */
export type Zone = {
  /** The host of `url`, in lower case and without a final dot. */
  readonly name: string;
  readonly nodes: readonly ZoneNode[];
  /** Whether this node knows that its view is current. */
  readonly current: boolean;
  /** The domains of the authorities that may issue certificates. Empty: no CAA records. */
  readonly caa: readonly string[];
};

export interface ZoneSource {
  /** From memory. */
  zone(): Zone;
  /** The TXT values of `_acme-challenge`. Throws if they are unknown. */
  challenges(): Promise<readonly string[]>;
}

export const maxLabelLength = 63;
const hashLength = 6;

/**
 * The first label of a node's own name. An ID that is no valid label gets a hash, so that `a.b` and `a_b` differ.
 * Operators copy these names into the parent zone, so the rule must never change.
 */
export function nodeLabel(id: string): string {
  // Browsers and authorities take `xn--` and the like for encoded names.
  if (id.length <= maxLabelLength && /^(?!..--)[a-z0-9]([a-z0-9-]*[a-z0-9])?$/.test(id)) return id;
  const hash = createHash('sha256').update(id).digest('hex').slice(0, hashLength);
  const words = id.toLowerCase().replaceAll(/[^a-z0-9]+/g, '-');
  return `${words.slice(0, maxLabelLength - hashLength - 1)}-${hash}`.replace(/^-+/, '').replace('--', '-');
}

/** A node's own name in the zone. */
export function nodeName(id: string, zone: string): string {
  return `${nodeLabel(id)}.${zone}`;
}
