import { isLoopback } from '../cluster/etcd-supervisor/listen-address.js';

type Settings = {
  readonly port: number;
  readonly web_port: number;
  readonly peers?: Readonly<Record<string, string>> | undefined;
};

/**
 * The web port of a node that sets none. It moves along with CHAT_PORT if another peer has the same host, so that
 * nodes on one machine can share a file. A node with its own machine keeps the default, which proxies rely on.
 */
export function defaultWebPort(
  { port, web_port: standard, peers = {} }: Settings,
  nodeId: string | undefined,
  chatPort: number | undefined,
): number {
  const own = nodeId === undefined ? undefined : peers[nodeId];
  if (own === undefined || chatPort === undefined) return standard;
  if (Object.values(peers).filter((address) => hostOf(address) === hostOf(own)).length < 2) return standard;
  if (chatPort === 0) return 0;
  const moved = standard + chatPort - port;
  return moved >= 1_024 && moved <= 65_535 ? moved : standard;
}

function hostOf(address: string): string {
  const host = address.replaceAll(/^\[|\]?:\d+$/g, '').toLowerCase();
  return isLoopback(host) ? 'localhost' : host;
}
