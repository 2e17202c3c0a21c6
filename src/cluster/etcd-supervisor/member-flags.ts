import { resolve } from 'node:path';
import { memberLimits } from '../etcd-client/member-limits.js';
import type { StartPlan } from './formation.js';
import { ownAddress, type ListenAddress } from './listen-address.js';
import type { PeerTls } from './peer-client.js';
import { formatAddress } from './peers.js';
import { clientUrl } from './socket-address.js';

/** Settings of a member. docs/development/design/cluster.md#the-etcd-process has the measurements behind the defaults. */
export type MemberTuning = {
  /** Milliseconds between the leader's heartbeats. Default: 100. */
  readonly heartbeat?: number;
  /**
   * Milliseconds without a heartbeat after which a follower may stand for election. The actual time is
   * random, up to twice as long. Default: 700.
   */
  readonly election?: number;
  /** Size of the database file, in bytes, at which etcd refuses writes. Default: 8 GiB. */
  readonly quotaBytes?: number;
  /** Number of Raft log entries between snapshots. They are kept in memory. Default: 250. */
  readonly snapshotCount?: number;
};

export const defaultTuning: Required<MemberTuning> = {
  heartbeat: 100,
  election: 700,
  quotaBytes: 8 * 1_024 ** 3,
  snapshotCount: 250,
};

/** Folder of etcd's data, in the node's folder. */
export const etcdFolder = 'etcd';

export type MemberIdentity = {
  readonly nodeId: string;
  /** An IP address or `localhost`, and the Raft port. */
  readonly listen: ListenAddress;
  /** HOST:PORT at which the other members reach this one. */
  readonly address: string;
  readonly peerTls?: PeerTls | undefined;
  /**
   * Whether the member listens without TLS although it has certificates. It still uses TLS to reach members
   * that listen with it. Default: false.
   */
  readonly plainText?: boolean;
};

/**
 * Arguments to start etcd with, in the node's folder.
 *
 * etcd 3.5 serves its whole gRPC API on the Raft port as well, to everybody (server/embed/etcd.go,
 * servePeers). A certificate for peers prevents this: the gRPC server then expects a second TLS handshake
 * inside the connection, which never comes. So without `peerTls`, etcd creates a self-signed certificate,
 * although the port uses plain text. Later versions serve no gRPC there.
 */
export function memberFlags(
  { nodeId, listen, address, peerTls, plainText = false }: MemberIdentity,
  { state, members, token }: StartPlan,
  tuning: MemberTuning = {},
): string[] {
  const scheme = peerTls && !plainText ? 'https' : 'http';
  const { heartbeat, election, quotaBytes, snapshotCount } = { ...defaultTuning, ...tuning };
  const url = (hostAndPort: string) => `${scheme}://${hostAndPort}`;
  const urlsOf = ([, peer, urls = [url(peer)]]: StartPlan['members'][number]) => urls;
  const own = members.find(([id]) => id === nodeId) ?? ([nodeId, address] as const);
  const flags: [string, string][] = [
    ['--name', nodeId],
    ['--data-dir', etcdFolder],
    ['--listen-client-urls', clientUrl],
    ['--advertise-client-urls', clientUrl],
    ['--listen-peer-urls', [...new Set([formatAddress(listen), ownAddress(listen)])].map(url).join()],
    ['--initial-advertise-peer-urls', urlsOf(own).join()],
    [
      '--initial-cluster',
      members.flatMap((member) => urlsOf(member).map((at) => `${member[0]}=${at}`)).join(),
    ],
    ['--initial-cluster-state', state],
    ['--initial-cluster-token', token],
    ['--heartbeat-interval', String(heartbeat)],
    ['--election-timeout', String(election)],
    ['--snapshot-count', String(snapshotCount)],
    // etcd only needs the newest file, and older ones contain deleted texts. The same is true of snapshots
    // (optional-flags.ts).
    ['--max-wals', '2'],
    ['--quota-backend-bytes', String(quotaBytes)],
    ['--max-txn-ops', String(memberLimits.txnOperations)],
    ['--max-request-bytes', String(memberLimits.requestBytes)],
    // src/cluster/etcd-supervisor/maintenance.ts compacts instead, because it can compact sooner when space is short.
    ['--auto-compaction-retention', '0'],
    ['--logger', 'zap'],
    ['--log-outputs', 'stderr'],
    ['--log-level', 'info'],
  ];
  if (peerTls) {
    flags.push(
      ['--peer-cert-file', resolve(peerTls.certFile)],
      ['--peer-key-file', resolve(peerTls.keyFile)],
      ['--peer-trusted-ca-file', resolve(peerTls.caFile)],
    );
  }
  // Without pre-vote, a member that returns can depose a healthy leader.
  return [...flags.flat(), '--pre-vote', peerTls ? '--peer-client-cert-auth' : '--peer-auto-tls'];
}
