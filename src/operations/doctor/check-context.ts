import type { ListCertificatesResponse } from '../../api/holdfast/internal/v1/certificate_pb.js';
import { NodeHealth, type GetStatusResponse, type Node } from '../../api/holdfast/v1/cluster_pb.js';
import { NodeFolder, type FolderRecord } from '../../cluster/etcd-supervisor/node-folder.js';
import { parseAddress } from '../../cluster/etcd-supervisor/peers.js';
import { AddressBook } from '../../cluster/names/address-book.js';
import type { Config } from '../../config/config.js';
import { ownFolder } from '../../config/own-folder.js';
import { Unavailable } from './probes/attempt.js';
import { diskOf, type Disk } from './probes/disk.js';
import { readAcmeStatus, readLocalStatus } from './probes/local-status.js';
import { Network } from './probes/network.js';
import { askRaftPorts, type Member, type RaftResponses } from './probes/raft-ports.js';
import { readStoredFacts, type StoredFacts } from './probes/stored-facts.js';

/** What the checks share. Each waits only for the promises that it needs; none of them rejects. */
export type CheckContext = {
  readonly config: Config;
  /** The data folder of this server alone. */
  readonly folder: string;
  /** Undefined for a single server, and for a node without data. */
  readonly record: FolderRecord | undefined;
  readonly self: Member | undefined;
  readonly others: readonly Member[];
  readonly status: Promise<GetStatusResponse | Unavailable>;
  /** Undefined without ACME. */
  readonly acme?: Promise<ListCertificatesResponse | Unavailable> | undefined;
  readonly stored: Promise<StoredFacts | Unavailable>;
  readonly raft: Promise<RaftResponses | Unavailable>;
  readonly network: Network;
  readonly disk: Disk;
  /** The PATH in which etcd is searched for. */
  readonly path: string | undefined;
  readonly now: number;
};

/** Starts the probes. `timeout`: milliseconds for each. */
export async function openContext(
  config: Config,
  path: string | undefined,
  timeout: number,
): Promise<CheckContext> {
  const { cluster } = config;
  const folder = ownFolder(config);
  const record = cluster && (await NodeFolder.look(folder));
  // `join` records the members before the node has data.
  const enrolled = cluster?.managed ? await NodeFolder.readRecord(folder).catch(() => undefined) : undefined;
  const members = Object.entries((record ?? enrolled)?.peers ?? cluster?.peers ?? {})
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([id, text]) => {
      const address = parseAddress(text);
      return address ? [{ id, ...address }] : [];
    });
  const others = members.filter(({ id }) => id !== cluster?.nodeId);
  const names = await AddressBook.read(folder);
  return {
    config,
    folder,
    record,
    others,
    path,
    self: members.find(({ id }) => id === cluster?.nodeId),
    status: readLocalStatus(folder, timeout),
    acme: config.acme && readAcmeStatus(folder, timeout),
    stored: readStoredFacts(config, timeout),
    raft: askRaftPorts(config, others, timeout, names),
    network: new Network(timeout, names.lookup),
    disk: diskOf(folder),
    now: Date.now(),
  };
}

/** The nodes that have given their status, including this one. */
export function respondingNodes(status: GetStatusResponse | Unavailable): Node[] {
  return status instanceof Unavailable
    ? []
    : status.nodes.filter(({ health }) => health !== NodeHealth.UNREACHABLE);
}
