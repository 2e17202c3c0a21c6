import { createSocket } from 'node:dgram';
import { lookup } from 'node:dns/promises';
import { once } from 'node:events';
import { BlockList, isIP } from 'node:net';
import { hostname } from 'node:os';
import { needsDns, type AddressBook } from '../names/address-book.js';
import { EngineError } from './engine-error.js';
import type { PeerTls } from './peer-client.js';
import { formatAddress, parseAddress, type Address, type Peers } from './peers.js';

export type ListenOptions = {
  readonly nodeId: string;
  readonly peers: Peers;
  /** `raft_host` of the configuration. */
  readonly listenHost?: string | undefined;
  readonly peerTls?: Pick<PeerTls, 'fromPlainText'> | undefined;
  /** Without it, only DNS resolves names. */
  readonly names?: AddressBook | undefined;
};

export type ListenAddress = Address & {
  /**
   * What the node's own name resolves to here, if `host` does not cover that. The member listens there too, for its own node:
   * etcd refuses a certificate from an address that none of its names resolves to.
   */
  readonly loopback?: string;
};

export interface Resolver {
  hostname(): string;
  /** Returns an IP address, or throws. */
  resolve(host: string): Promise<string>;
  /** Returns the local address from which this machine reaches an IP address. Throws if there is no route. */
  sourceFor(address: string): Promise<string>;
}

const system: Resolver = {
  hostname,
  resolve: async (host) => (await lookup(host, { order: 'ipv4first' })).address,
  async sourceFor(address) {
    const socket = createSocket(isIP(address) === 6 ? 'udp6' : 'udp4');
    try {
      // Connecting a UDP socket chooses a route, and sends nothing.
      socket.connect(9, address);
      await once(socket, 'connect');
      return socket.address().address;
    } finally {
      socket.close();
    }
  },
};

const thisMachine = new BlockList();
thisMachine.addSubnet('127.0.0.0', 8);
thisMachine.addAddress('::1', 'ipv6');

/** Whether only programs on this machine can connect to the address. False for host names. */
export function isLoopback(address: string): boolean {
  return isIP(address) !== 0 && thisMachine.check(address, address.includes(':') ? 'ipv6' : 'ipv4');
}

/**
 * The IP address and port that the Raft port binds to: `listenHost`, or else the host of the node's own peer address.
 *
 * Many hosts files map the machine's own name to a loopback address (Debian and Ubuntu: 127.0.1.1). The address that other
 * machines know for that name is then unknown here. A port with TLS from the start binds to all addresses. Any other binds
 * only to the address that leads to the peers, because the machine may also have a public one. Throws EngineError.
 */
export async function raftListenAddress(
  { nodeId, peers, listenHost, peerTls, names: book }: ListenOptions,
  resolver: Resolver = system,
): Promise<ListenAddress> {
  const { host: own = 'localhost', port = 0 } = parseAddress(peers[nodeId] ?? '') ?? {};
  const name = listenHost ?? own;
  const host = await (book ? resolveToListen(name, book) : resolver.resolve(name)).catch((cause: unknown) => {
    throw new EngineError('START_FAILED', `host ${name} cannot be resolved`, { cause });
  });
  const isExplicit = listenHost !== undefined || !needsDns(name);
  if (isExplicit || !isLoopback(host)) return { host, port };

  const names = Object.entries(peers).flatMap(([id, peer]) =>
    id === nodeId ? [] : [parseAddress(peer)?.host ?? own],
  );
  const resolve = async (peer: string) =>
    book ? preferred(await book.resolve(peer)) : resolver.resolve(peer);
  const answers = await Promise.all(names.map(async (peer) => resolve(peer).catch(() => undefined)));
  const resolved = answers.filter((address) => address !== undefined);
  const remote = resolved.filter((address) => !isLoopback(address));
  const isOneMachine = remote.length === 0 && (resolved.length > 0 || names.length === 0);

  if (peerTls !== undefined && !peerTls.fromPlainText) {
    // Under the machine's own name, the port is open for nodes that join later.
    if (isOneMachine && firstLabel(name) !== firstLabel(resolver.hostname())) return { host, port };
    return { host: remote.some((address) => isIP(address) === 6) ? '::' : '0.0.0.0', port };
  }
  if (isOneMachine) return { host, port };

  const routes = await Promise.all(
    remote.map(async (peer) => resolver.sourceFor(peer).catch(() => undefined)),
  );
  const [source, ...further] = new Set(routes.filter((address) => address !== undefined));
  if (source !== undefined && further.length === 0) return { host: source, port, loopback: host };
  throw new EngineError(
    'START_FAILED',
    `${name} resolves to ${host} on this machine, and Holdfast cannot tell which local address to use for the other nodes. ` +
      'Check the names in "peers", or set "raft_host" to the address that the other nodes use to reach this one.',
  );
}

/**
 * The IP address for a name of this machine. A last known address counts only if the machine still has it, because DNS
 * that is merely slow may know the new one. Throws the resolver's error.
 */
export async function resolveToListen(name: string, book: AddressBook): Promise<string> {
  const address = preferred(await book.resolve(name));
  if (!book.fallsBack(name) || (await isLocal(address))) return address;
  return preferred(await book.resolveNow(name));
}

/** HOST:PORT at which a node reaches its own member. */
export function ownAddress({ host, port, loopback }: ListenAddress): string {
  return formatAddress({ host: loopback ?? host, port });
}

/** Whether HOST:PORT is another name for the port on which this node listens. */
export async function leadsTo(address: string, listen: ListenAddress, names?: AddressBook): Promise<boolean> {
  const target = parseAddress(address);
  if (target?.port !== listen.port) return false;
  try {
    const host = names ? preferred(await names.resolve(target.host)) : await system.resolve(target.host);
    if (listen.host !== '0.0.0.0' && listen.host !== '::')
      return host === listen.host || host === listen.loopback;
    return await isLocal(host);
  } catch {
    return false;
  }
}

/** Whether no program on this machine can listen on this IP address. Sends nothing. */
export async function isForeign(address: string): Promise<boolean> {
  const socket = createSocket(isIP(address) === 6 ? 'udp6' : 'udp4');
  try {
    await once(socket.bind(0, address), 'listening');
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EADDRNOTAVAIL';
  } finally {
    socket.close();
  }
}

async function isLocal(address: string): Promise<boolean> {
  return isLoopback(address) || (await system.sourceFor(address).catch(() => undefined)) === address;
}

function preferred(addresses: readonly string[]): string {
  return addresses.find((address) => isIP(address) === 4) ?? addresses[0] ?? '';
}

function firstLabel(name: string): string {
  return name.toLowerCase().replace(/\..*/, '');
}
