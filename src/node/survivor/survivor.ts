import { access, constants, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { readRow } from '../../chat/store-access/read-rows.js';
import { tables } from '../../chat/tables/tables.js';
import { SchemaError, requireKnownSchema } from '../../chat/store-access/schema.js';
import { pkiFiles } from '../../cluster/certs/pki-files.js';
import { prefixRange } from '../../cluster/etcd-client/prefix-range.js';
import type { ClusterMember } from '../../cluster/etcd-supervisor/membership.js';
import { NodeFolder, type FolderRecord } from '../../cluster/etcd-supervisor/node-folder.js';
import { PeerClient, openTransport } from '../../cluster/etcd-supervisor/peer-client.js';
import { AddressBook } from '../../cluster/names/address-book.js';
import type { Damage } from '../../cluster/repair/repair-record.js';
import { isForeign } from '../../platform/folder/folder-error.js';
import { retry } from '../../platform/retry/retry.js';
import type { BlobStore } from '../../storage/blobs/blob-store.js';
import { DiskBlobs } from '../../storage/blobs/disk-blobs.js';
import type { MemberCopy } from '../../storage/etcd-files/member-copy.js';
import type { Moment } from '../../storage/kv/moment.js';
import { StoreError } from '../../storage/kv/store-error.js';
import { ChunkClient } from '../blobs/chunk-client.js';
import { filesFolder } from '../blobs/files-folder.js';
import { peerTlsOf, type Config } from '../../config/config.js';
import { ownFolder } from '../../config/own-folder.js';
import { NodeClient } from '../peers/node-client.js';
import { StartError } from '../../process/start-error.js';
import type { CopyPosition } from './copy-position.js';
import { readFolderCopy, type FolderCopy, type FolderCopyOptions, type Salvaged } from './folder-copy.js';
import { newestRecordTime } from './newest-record-time.js';
import { readMemberRecord } from './node-folders.js';
import { storedCluster, type StoredCluster } from './stored-cluster.js';
import { Survey, type SurveyedMember } from './survey.js';
import { SurvivorBlobs } from './survivor-blobs.js';

/** etcd writes for a moment when it starts or stops, also without a majority. The pause is in milliseconds. */
const attempts = 3;
const pause = 500;
/** Milliseconds for a damaged node to tell its verdict. */
const verdictTimeout = 3_000;

export type OtherMember = Omit<SurveyedMember, 'state'> & {
  /** `damaged`: it runs without etcd, and waits for its repair. */
  readonly state: SurveyedMember['state'] | 'damaged';
  readonly damage?: Damage;
};

export type SurvivorOptions = FolderCopyOptions & {
  /** The folder of any node of the cluster. Default: that of the configured node. */
  readonly folder?: string | undefined;
};

/** The member goes on writing, so it probably has a majority. */
export class MemberWritesError extends StartError {}

/** The data of one node, running or stopped, without a majority. Neither locks nor changes the node's folder. */
export class Survivor {
  readonly clusterId: string;
  /** Includes this node. */
  readonly members: readonly ClusterMember[];
  /** From this node's disk, the bucket, and the other nodes that respond. */
  readonly blobs: Pick<BlobStore, 'read'>;

  private constructor(
    readonly nodeId: string,
    readonly moment: Moment,
    readonly position: CopyPosition & { readonly lastWriteTime: number },
    /** Undefined for intact data. */
    readonly salvaged: Salvaged | undefined,
    cluster: StoredCluster,
    ownBlobs: Pick<BlobStore, 'read'>,
    private readonly others: Survey,
    private readonly raft: PeerClient,
  ) {
    this.clusterId = cluster.clusterId;
    this.members = cluster.members;
    this.blobs = new SurvivorBlobs(ownBlobs, new ChunkClient(others.client), async () => others.reachable());
  }

  /** Throws StartError. */
  static async open(config: Config, options: SurvivorOptions = {}): Promise<Survivor> {
    const { signal, folder = ownFolder(config) } = options;
    const record = await readFolderRecord(folder);
    let copy: MemberCopy | undefined;
    try {
      const opened = await openCopy(folder, record, options);
      ({ copy } = opened);
      await requireKnownSchema(copy);
      const { table, revision, log } = copy;
      const files = {
        members: copy.members.size > 0 ? copy.members : recordedMembers(record),
        log: { clusterId: log.clusterId || (record.clusterId ?? '') },
      };
      const cluster = storedCluster(files, (prefix) => table.range(prefixRange(prefix)), record.peers);
      const lastWriteTime = log.lastWriteTime ?? (await newestRecordTime(copy, signal)) ?? Date.now();
      const position = { revision, ...(log.end.term > 0 && { log: log.end }), lastWriteTime };
      const blobs = await openBlobs(config, folder, copy);
      const { survey, raft } = await openSurvey(config, cluster);
      return new Survivor(record.nodeId, copy, position, opened.salvaged, cluster, blobs, survey, raft);
    } catch (cause) {
      await copy?.close();
      signal?.throwIfAborted();
      throw toStartError(cause, folder);
    }
  }

  /** Asks the other members. */
  async survey(): Promise<readonly OtherMember[]> {
    return Promise.all(
      (await this.others.members()).map(async (member) => {
        const { name, address, learner, state } = member;
        const verdict =
          state === 'unreachable'
            ? undefined
            : await this.raft.damaged(address, { deadline: verdictTimeout });
        if (!verdict) return member;
        if ((verdict.clusterId ?? this.clusterId) !== this.clusterId)
          return { name, address, learner, state: 'other-cluster' };
        return {
          name,
          address,
          learner,
          state: 'damaged',
          damage: { kind: verdict.kind, detail: verdict.detail },
        };
      }),
    );
  }

  /** Idempotent. */
  async close(): Promise<void> {
    this.others.client.close();
    await this.moment.close();
  }
}

export async function incarnationOf({ moment }: { readonly moment: Moment }): Promise<string | undefined> {
  return (await readRow(moment, tables.incarnation.at()))?.record.id;
}

/** For a lost database, in etcd's form. The record doesn't tell learners from voters. */
function recordedMembers({ peers, tls }: FolderRecord): Map<string, string> {
  const json = (name: string, address: string) =>
    JSON.stringify({ name, peerURLs: [`${tls ? 'https' : 'http'}://${address}`] });
  return new Map(Object.entries(peers).map(([name, address]) => [name, json(name, address)]));
}

async function readFolderRecord(folder: string): Promise<FolderRecord> {
  await access(folder, constants.R_OK).catch((cause: unknown) => {
    if (isForeign(cause)) throw toStartError(cause, folder);
  });
  const record = await readMemberRecord(folder);
  if (!record)
    throw new StartError(
      `${folder} contains no node data. Run this command on the machine that has the data.`,
    );
  return record;
}

async function openCopy(
  folder: string,
  record: FolderRecord,
  { signal, salvage }: FolderCopyOptions,
): Promise<FolderCopy> {
  return retry(
    async () => readFolderCopy(folder, record, { signal, salvage }),
    async (cause, failures) => {
      if (!(cause instanceof StoreError) || cause.code !== 'UNAVAILABLE') throw cause;
      if (failures + 1 === attempts)
        throw new MemberWritesError(
          `the node in ${folder} is still accepting writes, so it appears to have a majority`,
          { cause },
        );
      await sleep(pause, undefined, { signal });
    },
  );
}

async function openBlobs(
  { files: { s3 } }: Config,
  folder: string,
  moment: Moment,
): Promise<Pick<BlobStore, 'read'>> {
  const disk = DiskBlobs.forReading(join(folder, filesFolder));
  const stored = s3 && (await readRow(moment, tables.incarnation.at()));
  if (!stored) return disk;
  const { besideBucket } = await import('../blobs/open-bucket.js');
  return besideBucket(s3, stored.record.id, disk);
}

/**
 * Asks in the name of the configured node, whichever folder is read. A managed node has its certificates in its folder. They
 * may have expired, which must not keep its data locked away.
 */
async function openSurvey(
  config: Config,
  cluster: StoredCluster,
): Promise<{ survey: Survey; raft: PeerClient }> {
  const folder = ownFolder(config);
  const { origin } = (await NodeFolder.readRecord(folder)) ?? {};
  const names = await AddressBook.readAndCheck(folder);
  try {
    const tls = peerTlsOf(origin ? { ...config, raftTls: pkiFiles(folder) } : config);
    const raft = { ...(await openTransport(tls)), lookup: names.lookup };
    const own = origin && (await raft.tls?.());
    const read = async (path: string | undefined) => (path === undefined ? undefined : readFile(path));
    const authorities = own
      ? { own }
      : { grpc: await read(config.tls?.ca), raft: await read(config.raftTls?.ca) };
    const survey = new Survey(
      config.cluster?.nodeId ?? '',
      cluster,
      new NodeClient(authorities, names),
      raft,
    );
    return { survey, raft: new PeerClient(raft) };
  } catch (cause) {
    throw new StartError(`the node's certificates cannot be read: ${(cause as Error).message}`, { cause });
  }
}

function toStartError(cause: unknown, folder: string): StartError {
  return cause instanceof StartError ? cause : new StartError(explain(cause as Error, folder), { cause });
}

function explain(cause: Error & { readonly code?: unknown }, folder: string): string {
  if (cause instanceof SchemaError) return cause.message;
  if (isForeign(cause))
    return `the data in ${folder} belongs to another user. Run this command with sudo, or as the user who runs the server.`;
  if (String(cause.code).startsWith('SQLITE'))
    return `could not write a temporary copy of the data (${cause.message}). Set TMPDIR to a folder with enough space.`;
  return `the data in ${folder} cannot be read (${cause.message}). Use another node or a backup.`;
}
