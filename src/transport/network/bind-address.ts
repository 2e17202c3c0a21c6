import { lookup } from 'node:dns/promises';
import {
  isLoopback,
  raftListenAddress,
  resolveToListen,
} from '../../cluster/etcd-supervisor/listen-address.js';
import { AddressBook } from '../../cluster/names/address-book.js';
import { programName } from '../../platform/text/program-name.js';
import { ConfigError, type Config } from '../../config/config.js';
import { ownFolder } from '../../config/own-folder.js';

export { isLoopback };

/**
 * The IP address for `host`. It is only one: with several, the port could be taken on some of them, and only some clients
 * could connect. Throws the resolver's error.
 */
export async function resolveHostToListen(config: Config): Promise<string> {
  return resolveToListen(config.host, await readNames(config));
}

/**
 * Refuses plain text on addresses that other machines can reach, unless `insecure` is set. `address`: the resolved
 * `host`. Throws ConfigError.
 */
export async function requireSafeAddresses(config: Config, address: string): Promise<void> {
  const { host, tls, insecure, cluster, files } = config;
  if (insecure) return;
  if (files.s3) await requireSafeEndpoint(files.s3.endpoint);
  if (tls) return;
  if (!config.acme && !isLoopback(address)) throw unsafe('host', host);
  if (!cluster || cluster.managed) return;
  const { nodeId, peers, raftHost } = cluster;
  const names = await readNames(config);
  // If the name cannot be resolved, listening on it reports the error.
  const listen = await raftListenAddress({ nodeId, peers, listenHost: raftHost, names }).catch(
    () => undefined,
  );
  if (listen && !isLoopback(listen.host)) {
    throw unsafe(
      raftHost === undefined ? `peers.${nodeId}` : 'raft_host',
      raftHost ?? hostOf(peers[nodeId] ?? ''),
    );
  }
}

async function readNames(config: Config): Promise<AddressBook> {
  return AddressBook.read(ownFolder(config));
}

async function requireSafeEndpoint(endpoint: string): Promise<void> {
  const { protocol, hostname } = new URL(endpoint);
  if (protocol === 'https:') return;
  // If the name cannot be resolved, nothing is sent.
  const found = await lookup(hostOf(hostname)).catch(() => undefined);
  if (!found || isLoopback(found.address)) return;
  throw new ConfigError(
    `files.s3.endpoint: ${endpoint} is not encrypted, so others on the network could read all files. Use https://, or allow it with "insecure": true.`,
  );
}

function unsafe(key: string, host: string): ConfigError {
  return new ConfigError(
    `${key}: ` +
      `${host} can be reached from other machines, and without "tls", others on the network could read and change the traffic. ` +
      `Set "tls" (create certificates with ${programName()} certs init), or allow it with "insecure": true.`,
  );
}

/** The host of HOST:PORT. */
export function hostOf(address: string): string {
  return address.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1');
}
