import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import type { LookupFunction } from 'node:net';
import { connect, type ConnectionOptions, type TLSSocket } from 'node:tls';
import { Code, ConnectError, createClient, type Client } from '@connectrpc/connect';
import { createGrpcTransport } from '@connectrpc/connect-node';
import { JoinService } from '../../api/holdfast/internal/v1/join_pb.js';
import { keyFingerprint } from '../../cluster/certs/node-certificate.js';
import { DeferringSessionManager } from '../../platform/http2/deferring-session-manager.js';
import { JoinError } from './join-error.js';
import { connectTimeout, describeFailure, dial } from './reachability.js';
import { hostOf } from '../../transport/network/bind-address.js';

export type JoinClient = Client<typeof JoinService>;

export type JoinTarget = {
  /** HOST:PORT of peer ports. */
  readonly nodes: readonly string[];
  /** The fingerprint of the key of the cluster's authority. */
  readonly pin: string;
  /** The caller's certificate and key, once it has enrolled. */
  readonly identity?: { readonly cert: string; readonly key: string };
  readonly signal?: AbortSignal | undefined;
};

/** No node has responded. A later attempt may succeed. */
export class UnreachableError extends JoinError {}

class ForeignAuthorityError extends Error {}

/** Milliseconds. A node probes ports, or waits for etcd to accept a change of members. */
const requestTimeout = 45_000;
const maxResponseBytes = 4 * 1_024 ** 2;

const statusReasons: Partial<Record<Code, string>> = {
  [Code.Unavailable]: 'it is starting, stopping, or cannot reach a majority',
  [Code.DeadlineExceeded]: 'no response',
};

/**
 * Runs `request` with one node after the other until one responds, the fastest first. Nothing is sent to a server
 * before its certificate is verified. Throws JoinError, or the reason of the signal.
 */
export async function askCluster<T>(
  target: JoinTarget,
  request: (client: JoinClient) => Promise<T>,
): Promise<T> {
  const failures = new Map<string, unknown>();
  const done = new AbortController();
  const find = async (node: string): Promise<{ node: string; authority?: string }> => {
    try {
      return { node, authority: await fetchAuthority(node, target.pin, done.signal) };
    } catch (error) {
      failures.set(node, error);
      return { node };
    }
  };
  const abort = (): void => done.abort();
  target.signal?.throwIfAborted();
  target.signal?.addEventListener('abort', abort);
  const pending = new Map(target.nodes.map((node) => [node, find(node)]));
  try {
    while (pending.size > 0 && !done.signal.aborted) {
      const { node, authority } = await Promise.race(pending.values());
      pending.delete(node);
      if (authority === undefined) continue;
      try {
        return await askNode(node, { ...target.identity, ca: authority }, done.signal, request);
      } catch (error) {
        if (error instanceof JoinError) throw error;
        failures.set(node, error);
      }
    }
  } finally {
    target.signal?.removeEventListener('abort', abort);
    abort();
  }
  target.signal?.throwIfAborted();
  throw summarise(failures);
}

/** Runs `request` with the node that has the key with this fingerprint, whoever has signed its certificate. */
export async function askByKey<T>(
  { address, key }: { readonly address: string; readonly key: string },
  { lookup, signal }: { readonly lookup: LookupFunction; readonly signal: AbortSignal },
  request: (client: JoinClient) => Promise<T>,
): Promise<T> {
  const socket = await handshake(address, { ca: [], rejectUnauthorized: false, lookup }, signal);
  const certificate = socket.getPeerX509Certificate();
  if (certificate && keyFingerprint(certificate.publicKey) === key) return askOver(socket, address, request);
  socket.destroy();
  throw new Error(`${address} presented a different key`);
}

/** Takes the pinned authority from a server's chain. Anybody can show it, so this connection carries nothing. */
async function fetchAuthority(node: string, pin: string, signal: AbortSignal): Promise<string> {
  const socket = await handshake(node, { ca: [], rejectUnauthorized: false }, signal);
  const { issuerCertificate } = socket.getPeerCertificate(true) as { issuerCertificate?: { raw: Buffer } };
  socket.destroy();
  const issuer = issuerCertificate && new X509Certificate(issuerCertificate.raw);
  if (!issuer || keyFingerprint(issuer.publicKey) !== pin)
    throw new ForeignAuthorityError('it uses a different CA');
  return issuer.toString();
}

async function askNode<T>(
  node: string,
  trust: Pick<ConnectionOptions, 'ca' | 'cert' | 'key'>,
  signal: AbortSignal,
  request: (client: JoinClient) => Promise<T>,
): Promise<T> {
  // `ca` replaces the public authorities, and `rejectUnauthorized` overrides NODE_TLS_REJECT_UNAUTHORIZED.
  return askOver(await handshake(node, { ...trust, rejectUnauthorized: true }, signal), node, request);
}

async function askOver<T>(
  socket: TLSSocket,
  node: string,
  request: (client: JoinClient) => Promise<T>,
): Promise<T> {
  const baseUrl = `https://${node}`;
  const sessionManager = new DeferringSessionManager(baseUrl, {}, { createConnection: () => socket });
  const limits = { defaultTimeoutMs: requestTimeout, readMaxBytes: maxResponseBytes };
  try {
    return await request(
      createClient(JoinService, createGrpcTransport({ baseUrl, sessionManager, ...limits })),
    );
  } finally {
    sessionManager.abort();
    socket.destroy();
  }
}

async function handshake(node: string, options: ConnectionOptions, cancel: AbortSignal): Promise<TLSSocket> {
  const timeout = new AbortController();
  const timer = setTimeout(() => timeout.abort(), connectTimeout);
  const signal = AbortSignal.any([cancel, timeout.signal]);
  let socket: TLSSocket | undefined;
  try {
    socket = connect({
      ...options,
      socket: await dial(node, signal, options.lookup),
      host: hostOf(node),
      ALPNProtocols: ['h2'],
    });
    await once(
      socket.on('error', () => undefined),
      'secureConnect',
      { signal },
    );
    return socket;
  } catch (error) {
    socket?.destroy();
    throw error;
  } finally {
    clearTimeout(timer);
  }
}

function summarise(failures: ReadonlyMap<string, unknown>): JoinError {
  const errors = [...failures.values()];
  if (errors.filter((error) => error instanceof ForeignAuthorityError).length > errors.length / 2) {
    return new JoinError(
      'the token is for another cluster, or the certificate authority (CA) was rotated after it was created. Join with a new token.',
    );
  }
  const list = [...failures]
    .map(([node, error]) => `${node}: ${reasonOf(error)}`)
    .sort()
    .join('; ');
  return new UnreachableError(
    `could not connect to any node in the cluster (${list}). Check that the nodes are running, and that this machine can reach these ports.`,
  );
}

function reasonOf(error: unknown): string {
  return error instanceof ConnectError
    ? (statusReasons[error.code] ?? error.rawMessage)
    : describeFailure(error);
}
