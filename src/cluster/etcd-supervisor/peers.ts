/** A cluster's nodes: node id to Raft address, HOST:PORT. */
export type Peers = Readonly<Record<string, string>>;

/** A problem with the configured peers, and the configuration key that causes it. */
export type PeersProblem = { readonly key: string; readonly problem: string };

export type Address = { readonly host: string; readonly port: number };

/** The node id is also a folder name, and part of a comma-separated list in etcd's flags. */
const nodeIdPattern = /^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$/;

const addressPattern = /^(?:\[([0-9A-Fa-f:.]+)\]|([A-Za-z0-9._-]+)):(\d{1,5})$/;

export const nodeIdProblem =
  'is not a valid node ID. Use 1 to 63 letters, digits, ".", "_" and "-", starting with a letter or digit.';

export function isNodeId(text: string): boolean {
  return nodeIdPattern.test(text);
}

/** Undefined unless the text is HOST:PORT. IPv6 hosts need brackets, and ports go from 1 to 65535. */
export function parseAddress(text: string): Address | undefined {
  const [, v6, name, digits] = addressPattern.exec(text) ?? [];
  const port = Number(digits);
  const host = v6 ?? name;
  return host !== undefined && port >= 1 && port <= 65_535 ? { host, port } : undefined;
}

export function formatAddress({ host, port }: Address): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}

/** Checks the peers before anything starts. Returns undefined if they are usable for this node. */
export function findPeersProblem(peers: Peers, nodeId: string): PeersProblem | undefined {
  const owners = new Map<string, string>();
  for (const [id, text] of Object.entries(peers)) {
    const key = `peers.${id}`;
    if (!isNodeId(id)) {
      return { key, problem: nodeIdProblem };
    }
    const address = parseAddress(text);
    if (!address) return { key, problem: `must be HOST:PORT with a port from 1 to 65535, not "${text}"` };
    const same = formatAddress(address).toLowerCase();
    const owner = owners.get(same);
    if (owner !== undefined) return { key, problem: `has the same Raft address as ${owner}, ${text}` };
    owners.set(same, id);
  }
  if (owners.size === 0) return { key: 'peers', problem: 'must list the Raft address of each node' };
  if (!Object.hasOwn(peers, nodeId)) {
    const problem = `does not include this node, ${nodeId}. It lists ${Object.keys(peers).join(', ')}.`;
    return { key: 'peers', problem };
  }
  return undefined;
}

/** Describes how `actual` differs from `expected`, to be used in a sentence. Undefined if they are equal. */
export function describeDifference(expected: Peers, actual: Peers): string | undefined {
  const parts: string[] = [];
  for (const [id, address] of Object.entries(expected)) {
    if (!Object.hasOwn(actual, id)) parts.push(`${id} (${address}) is missing`);
    else if (actual[id] !== address) parts.push(`${id} is ${actual[id] ?? ''} instead of ${address}`);
  }
  for (const [id, address] of Object.entries(actual)) {
    if (!Object.hasOwn(expected, id)) parts.push(`${id} (${address}) is new`);
  }
  return parts.length > 0 ? parts.join(', ') : undefined;
}
