import { join, resolve } from 'node:path';

/** Distances of the other ports from the gRPC ports: 8888 leads to 9888 and 8080. */
const raftOffset = 1_000;
const webOffset = -808;
const maxNodes = 9;

export type NodePlan = {
  readonly id: string;
  readonly port: number;
  readonly webPort: number;
  readonly raftPort: number;
};

/** A cluster whose nodes all run on this machine. */
export type ClusterPlan = {
  /** Absolute path. Each node's data is in a subfolder with the node's name. */
  readonly folder: string;
  readonly configPath: string;
  /** Whether the nodes use TLS for clients, with an authority of their own. */
  readonly tls: boolean;
  /** Whether the nodes serve only once they have data. */
  readonly awaitRestore?: boolean;
  readonly nodes: readonly NodePlan[];
};

/** Why a plan is impossible, in one line. */
export class PlanError extends Error {
  override readonly name = 'PlanError';
}

/** Throws PlanError. */
export function planCluster(request: {
  readonly nodes: number;
  readonly startPort: number;
  readonly data: string;
  readonly tls?: boolean;
  readonly awaitRestore?: boolean;
}): ClusterPlan {
  const { nodes: count, startPort, tls = false, awaitRestore = false } = request;
  if (!Number.isInteger(count) || count < 1 || count > maxNodes) {
    throw new PlanError(`--nodes must be a whole number from 1 to ${maxNodes}`);
  }
  const last = 65_535 - raftOffset - count + 1;
  if (!Number.isInteger(startPort) || startPort <= -webOffset || startPort > last) {
    throw new PlanError(`--start-port must be a whole number from ${1 - webOffset} to ${last}`);
  }
  const folder = resolve(request.data);
  const nodes = Array.from({ length: count }, (_, i) => ({
    id: `node${i + 1}`,
    port: startPort + i,
    webPort: startPort + webOffset + i,
    raftPort: startPort + raftOffset + i,
  }));
  return { folder, configPath: join(folder, 'config.json'), tls, awaitRestore, nodes };
}

/** The configuration for `holdfast serve`. The ports of each node come from its environment. */
export function configOf(plan: ClusterPlan): object {
  const { folder, tls, awaitRestore } = plan;
  return {
    server_data: folder,
    distributed_mode: true,
    peers: peersOf(plan),
    ...(awaitRestore && { await_restore: true }),
    ...(tls && { tls: certificatesOf(plan) }),
    raft_tls: raftCertificatesOf(plan),
  };
}

export function peersOf({ nodes }: ClusterPlan): Record<string, string> {
  return Object.fromEntries(nodes.map(({ id, raftPort }) => [id, `localhost:${raftPort}`]));
}

/** Paths of the certificate for clients. All nodes share it, because they run on the same machine. */
export function certificatesOf({ folder }: ClusterPlan) {
  return certificatesIn(join(folder, 'certs'));
}

/**
 * Paths of the certificate between the nodes. They need one, because every user of the machine can reach the
 * Raft ports.
 */
export function raftCertificatesOf({ folder }: ClusterPlan) {
  return certificatesIn(join(folder, 'raft-certs'));
}

function certificatesIn(folder: string) {
  const at = (name: string) => join(folder, name);
  return { cert: at('localhost.pem'), key: at('localhost.key'), ca: at('ca.pem') };
}

/** URL of a node's page. */
export function webAddressOf({ tls }: Pick<ClusterPlan, 'tls'>, { webPort }: NodePlan): string {
  return `${tls ? 'https' : 'http'}://localhost:${webPort}`;
}
