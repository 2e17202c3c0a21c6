import { randomBytes } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { chown, readFile, rm, stat, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { newAccountId } from '../../chat/context/ids.js';
import { readRewind } from '../../chat/store-access/rewind.js';
import { pkiFiles } from '../../cluster/certs/pki-files.js';
import { PkiFolder } from '../../cluster/certs/pki-folder.js';
import { recoveryFolder } from '../../cluster/etcd-supervisor/data-layout.js';
import { etcdFolder } from '../../cluster/etcd-supervisor/member-flags.js';
import { NodeFolder } from '../../cluster/etcd-supervisor/node-folder.js';
import { checkBackup } from '../../data/backup/read-backup.js';
import { endedCounts } from '../../data/backup/revocable-rows.js';
import { writeBackup } from '../../data/backup/write-backup.js';
import type { LostPack } from '../../data/store-io/missing-content.js';
import { recordRewind } from '../../data/store-io/record-rewind.js';
import { makeFolder } from '../../platform/folder/make-folder.js';
import { replaceFile } from '../../platform/folder/replace-file.js';
import type { BlobStore } from '../../storage/blobs/blob-store.js';
import { DiskBlobs } from '../../storage/blobs/disk-blobs.js';
import { S3Blobs } from '../../storage/blobs/s3/s3-blobs.js';
import { Spool } from '../../storage/blobs/s3/s3-spool.js';
import { applyBackup } from '../backup/apply-backup.js';
import { wait } from '../backup/export-import.js';
import { fileReserve, filesFolder, sendingFolder } from '../../node/blobs/files-folder.js';
import { ownFolder } from '../../node/blobs/open-bucket.js';
import type { Config } from '../../config/config.js';
import { StartError } from '../../process/start-error.js';
import { version } from '../../process/version.js';
import { incarnationOf } from '../../node/survivor/survivor.js';
import type { Store } from '../../storage/kv/store.js';
import { carryOver } from './carry-over.js';
import { copyBlobs, type Inventory } from './inventory.js';
import type { Data } from '../backup/lost-packs.js';
import { repairLostRows } from '../backup/lost-rows.js';
import type { NewNode, NodeConfig } from './new-node.js';
import type { RecoveryReport } from './recovery-report.js';

/** Of the database and the packs: in the backup, in the new store, and in etcd's log. */
const copies = 3;
/** Stands in for a database that is gone: etcd keeps two files of log. */
const logBytes = 128_000_000;

export type StagingOptions = {
  /** Runs a node with this configuration during `work`. */
  readonly withStore: (config: Config, work: (store: Store) => Promise<unknown>) => Promise<unknown>;
  readonly withoutSessions: boolean;
  /** Writes may be lost, so the links and windows that they may have revoked are ended. */
  readonly endsLinks: boolean;
  readonly keptUntil: number;
  readonly lostPacks: readonly LostPack[];
  readonly note: (line: string) => void;
};

/** A node's new folder, while it is built beside the old one. */
export class StagedNode {
  readonly serverData: string;
  readonly folder: string;
  private readonly backup: string;
  private readonly oldFolder: string;

  constructor(private readonly config: NodeConfig) {
    const { nodeId } = config.cluster;
    this.serverData = recoveryFolder(config.serverData, nodeId);
    this.folder = join(this.serverData, nodeId);
    this.backup = join(this.serverData, 'survivor.backup');
    this.oldFolder = join(config.serverData, nodeId);
  }

  /** Throws StartError. */
  async requireSpace({ fileBytes, packBytes }: Inventory, sourceFolder: string): Promise<void> {
    const { serverData, files } = this.config;
    const { size } = await stat(join(sourceFolder, etcdFolder, 'member', 'snap', 'db')).catch(() => ({
      size: logBytes,
    }));
    const { bavail, bsize } = await statfs(serverData);
    const needed = copies * (size + packBytes) + (files.s3 && !files.s3.retire ? 0 : fileBytes) + fileReserve;
    if (needed > bavail * bsize)
      throw new StartError(
        `the disk for ${serverData} needs ${Math.ceil((needed - bavail * bsize) / 2 ** 20)} MiB more free space, because recovery keeps the old data folder alongside the new one`,
      );
  }

  async build(
    node: NewNode,
    data: Data,
    options: StagingOptions,
  ): Promise<Pick<RecoveryReport, 'missing_files' | 'ended'>> {
    const { withStore, withoutSessions, endsLinks, keptUntil, note } = options;
    await this.create(node);
    const incarnation = await this.chooseIncarnation(data);
    note('Collecting files and old messages …');
    const blobs = await this.openBlobs(incarnation);
    const missing = await copyBlobs(data, blobs);
    note('Copying the database …');
    await replaceFile(this.backup, async (file) =>
      writeBackup(data.moment, {
        program: version,
        now: () => keptUntil,
        wait,
        contents: blobs,
        withoutFiles: true,
        write: async (text) => file.writeFile(text),
      }),
    );
    const open = (): AsyncIterable<Uint8Array> => createReadStream(this.backup);
    const checked = await checkBackup(open());
    const config = this.configOf(node);
    await withStore(config, async (store) =>
      applyBackup(store, config, {
        open,
        checked,
        withoutSessions,
        endsLinks,
        finish: async () => {
          await repairLostRows(store, blobs, options.lostPacks);
          await carryOver(data.moment, store, incarnation);
          await recordRewind(store, {
            keptUntil,
            now: Date.now(),
            previous: await readRewind(data.moment),
            wait,
          });
        },
      }),
    );
    return { missing_files: missing, ended: endsLinks ? endedCounts(checked.header, checked.revocable) : {} };
  }

  /** Frees the space of an unfinished attempt. */
  async discard(): Promise<void> {
    for (const path of [this.folder, this.backup, `${this.backup}.part`])
      await rm(path, { recursive: true, force: true, maxRetries: 3 });
  }

  private async create({ id: nodeId, address, host }: NewNode): Promise<void> {
    await makeFolder(this.serverData);
    const { uid, gid } = await stat(this.oldFolder);
    if (process.getuid?.() === 0) await chown(this.serverData, uid, gid);
    const folder = await NodeFolder.lock(this.folder);
    try {
      await folder.write({ nodeId, peers: { [nodeId]: address }, tls: true, origin: { command: 'init' } });
      await new PkiFolder(this.folder).init({ nodeId, host });
    } finally {
      await folder.close();
    }
  }

  /** All attempts use the same one, so that they fill one folder in the bucket. */
  private async chooseIncarnation(data: Data): Promise<string> {
    const path = join(this.serverData, 'incarnation');
    const earlier = await readFile(path, 'utf8').catch(() => undefined);
    if (earlier !== undefined && earlier !== (await incarnationOf(data))) return earlier;
    const incarnation = newAccountId(randomBytes);
    await replaceFile(path, incarnation);
    return incarnation;
  }

  private async openBlobs(incarnation: string): Promise<BlobStore> {
    const { s3 } = this.config.files;
    const files = join(this.folder, filesFolder);
    const disk = await DiskBlobs.open(files);
    if (!s3 || s3.retire) return disk;
    const spool = new Spool(join(files, sendingFolder), 0);
    await spool.open();
    return new S3Blobs(ownFolder(s3, incarnation), spool);
  }

  private configOf({ id, address, peerPort, raftHost }: NewNode): Config {
    const { config, serverData } = this;
    const cluster = { ...config.cluster, managed: true, raftHost, peers: { [id]: address } };
    return { ...config, serverData, cluster, peerPort, raftTls: pkiFiles(this.folder) };
  }
}
