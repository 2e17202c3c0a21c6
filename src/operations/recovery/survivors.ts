import { realpath } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { FolderRecord } from '../../cluster/etcd-supervisor/node-folder.js';
import type { Damage } from '../../cluster/repair/repair-record.js';
import type { BlobStore } from '../../storage/blobs/blob-store.js';
import { DiskBlobs } from '../../storage/blobs/disk-blobs.js';
import { readInTurn } from '../../storage/blobs/s3/places.js';
import { filesFolder } from '../../node/blobs/files-folder.js';
import type { Config } from '../../config/config.js';
import { ownFolder } from '../../config/own-folder.js';
import { StartError } from '../../process/start-error.js';
import { compareCopies, type CopyPosition } from '../../node/survivor/copy-position.js';
import { UnsalvageableError } from '../../node/survivor/folder-copy.js';
import { nodeFoldersIn } from '../../node/survivor/node-folders.js';
import {
  MemberWritesError,
  Survivor,
  incarnationOf,
  type OtherMember,
} from '../../node/survivor/survivor.js';
import type { Data } from '../backup/lost-packs.js';
import { readReport } from './recovery-report.js';

/** Milliseconds for which a member may still name a leader that has just died, and between questions. */
const leaderTimeout = 10_000;
const interval = 500;

export type Copy = {
  readonly nodeId: string;
  /** A folder on this machine, or a Raft address. */
  readonly place: string;
  readonly state: 'folder' | OtherMember['state'];
  /** A damaged copy has one only if it can be salvaged from here. */
  readonly position?: CopyPosition | undefined;
  readonly damage?: Damage | undefined;
};

export type SurvivorsOptions = {
  /** Folders of other nodes, or their `server_data`. */
  readonly from: readonly string[];
  /** Use a damaged folder if it is newer than the intact ones. */
  readonly salvage: boolean;
};

type Folder = { readonly place: string; readonly survivor: Survivor };

/** What is left of a cluster: this node's folder, others on this machine, and the members that respond. */
export class Survivors {
  readonly copies: Copy[] = [];
  private readonly folder: string;
  /** Undefined if nothing can be salvaged from it. */
  private own: Survivor | undefined;
  private best: Folder | undefined;
  private hasAllFolders = false;
  private readonly disks: Pick<BlobStore, 'read'>[] = [];

  private constructor(
    private readonly config: Config,
    private readonly record: FolderRecord,
    private readonly options: SurvivorsOptions,
  ) {
    this.folder = ownFolder(config);
  }

  /** Reads this node's own folder, and the others on this machine if it is damaged. Throws StartError. */
  static async open(config: Config, record: FolderRecord, options: SurvivorsOptions): Promise<Survivors> {
    const survivors = new Survivors(config, record, options);
    try {
      await survivors.addOwnFolder();
      return survivors;
    } catch (error) {
      await survivors.close();
      throw error;
    }
  }

  /** The newest intact folder on this machine. Without one, or on request, the newest damaged one. */
  get source(): Survivor {
    return this.chosen.survivor;
  }

  get sourceFolder(): string {
    return this.chosen.place;
  }

  get isOwnIntact(): boolean {
    return this.own !== undefined && !this.own.salvaged;
  }

  /** Whether the cluster had only this node, and that has lost nothing. */
  get isWholeCluster(): boolean {
    return this.isOwnIntact && this.reference.members.length === 1;
  }

  /** Throws StartError, also if a majority is reachable. */
  async find(): Promise<void> {
    const members = await this.requireNoMajority();
    await this.addOtherFolders();
    await this.addRecoveredFolders();
    for (const { name, address, state, position, damage } of members)
      if (state !== 'unreachable' || !this.copies.some(({ nodeId }) => nodeId === name))
        this.copies.push({ nodeId: name || address, place: address, state, position, damage });
  }

  get data(): Data {
    const places = [...this.disks, this.reference.blobs];
    return { moment: this.source.moment, blobs: { read: (...range) => readInTurn(places, ...range) } };
  }

  /** The newest of all survivors. Undefined if none is ahead of `source`. */
  get newer(): Copy | undefined {
    let newest: Copy | undefined;
    for (const copy of this.copies)
      if (copy.position && compareCopies(copy.position, newest?.position ?? this.source.position) > 0)
        newest = copy;
    return newest;
  }

  /** Whether starting all survivors would bring the cluster back. */
  get couldRestart(): boolean {
    const usable = this.copies.filter(({ state }) => state === 'folder' || state === 'same-cluster');
    return this.isMajority(usable.map(({ nodeId }) => nodeId));
  }

  /** A majority that refuses this node's certificate cannot be told from other programs on the same ports. */
  get mayHaveMajority(): boolean {
    const open = this.copies.filter(({ state }) => state === 'unidentified' || state === 'same-cluster');
    return this.isMajority(open.map(({ nodeId }) => nodeId));
  }

  /** Asks the other members. This node counts even if it is stopped, unless it is damaged. Throws StartError. */
  async requireNoMajority(): Promise<readonly OtherMember[]> {
    const { nodeId } = this.record;
    const end = performance.now() + leaderTimeout;
    for (;;) {
      const members = await this.reference.survey();
      const up = members.filter(({ state }) => state === 'same-cluster');
      const names = [...(this.isOwnIntact ? [nodeId] : []), ...up.map(({ name }) => name)].sort();
      // Whether a cluster of one node needs a recovery depends on what is asked for.
      if (members.length > 0 && this.isMajority(names))
        throw new StartError(
          `a majority of the nodes is reachable (${names.join(', ')}), so there is nothing to recover. ` +
            `If ${nodeId} is stopped, start it${this.isOwnIntact ? '' : ' so that it repairs itself'}. Replace any failed machines (docs/admin/failures.md).`,
        );
      const led = up.find(({ hasLeader }) => hasLeader);
      if (!led) return members;
      if (performance.now() > end)
        throw new StartError(
          `${led.name} can still reach a majority of the nodes, so there is nothing to recover. Check this machine's network connection.`,
        );
      await sleep(interval);
    }
  }

  /** The node may have run since its folder was read. Throws StartError. */
  async requireUnchanged(): Promise<void> {
    const current = await this.openOwn();
    const revision = current instanceof Survivor ? current.position.revision : undefined;
    if (current instanceof Survivor) await current.close();
    if (revision !== this.own?.position.revision)
      throw new StartError(
        `the data on ${this.record.nodeId} changed during the recovery. Run this command again.`,
      );
  }

  async close(): Promise<void> {
    await Promise.all([this.own?.close(), this.best?.survivor.close()]);
  }

  private get chosen(): Folder {
    if (!this.best) throw new Error('no folder is open');
    return this.best;
  }

  /** The copy that names the members, and has the secrets to ask them. */
  private get reference(): Survivor {
    return this.own && this.isOwnIntact ? this.own : this.source;
  }

  private isMajority(names: readonly string[]): boolean {
    const voters = this.reference.members.filter(({ learner }) => !learner);
    return voters.filter(({ name }) => names.includes(name)).length > voters.length / 2;
  }

  private async openOwn(): Promise<Survivor | UnsalvageableError> {
    return Survivor.open(this.config, { salvage: this.options.salvage }).catch((error: unknown) => {
      if (error instanceof UnsalvageableError) return error;
      throw error;
    });
  }

  private async addOwnFolder(): Promise<void> {
    const { folder: place } = this;
    const own = await this.openOwn();
    if (own instanceof Survivor) {
      this.own = own;
      await this.add({ place, survivor: own });
    } else {
      this.copies.push({ nodeId: this.record.nodeId, place, state: 'damaged', damage: own.damage });
    }
    if (this.isOwnIntact) return;
    this.disks.push(DiskBlobs.forReading(join(place, filesFolder)));
    await this.addOtherFolders();
    if (!this.best && own instanceof UnsalvageableError)
      throw new StartError(
        `${own.message} If a majority of the nodes is intact, start this node and it will repair itself. ` +
          "To recover on this machine, use --from with a copy of another node's data folder.",
        {
          cause: own,
        },
      );
  }

  private async addOtherFolders(): Promise<void> {
    if (this.hasAllFolders) return;
    this.hasAllFolders = true;
    const clusterId = this.own?.clusterId ?? this.record.clusterId;
    const foldersIn = async (parent: string) =>
      [...(await nodeFoldersIn(parent))].filter(([, record]) => record.clusterId === clusterId);
    const folders = new Map(await foldersIn(dirname(this.folder)));
    for (const path of this.options.from) {
      const found = await foldersIn(resolve(path));
      if (found.length === 0)
        throw new StartError(`--from: ${path} does not contain a readable data folder from this cluster`);
      for (const [place, record] of found) folders.set(place, record);
    }
    folders.delete(await realpath(this.folder));
    for (const [place, { nodeId }] of folders) await this.addFolder(place, nodeId);
  }

  /** Folders of members that a recovery has moved to a new cluster, which may only be stopped. */
  private async addRecoveredFolders(): Promise<void> {
    const { clusterId, members } = this.reference;
    const seen = new Set([await realpath(this.folder)]);
    for (const parent of [dirname(this.folder), ...this.options.from]) {
      for (const [place, { nodeId, ...record }] of await nodeFoldersIn(parent)) {
        const hasLeft = record.clusterId !== clusterId && members.some(({ name }) => name === nodeId);
        if (hasLeft && !seen.has(place) && (await readReport(place)))
          this.copies.push({ nodeId, place, state: 'other-cluster' });
        seen.add(place);
      }
    }
  }

  private async addFolder(place: string, nodeId: string): Promise<void> {
    // Chunks are checked by their hashes, so even a folder with a damaged database can give some.
    this.disks.push(DiskBlobs.forReading(join(place, filesFolder)));
    const { salvage } = this.options;
    const survivor = await Survivor.open(this.config, { folder: place, salvage }).catch((error: unknown) => {
      if (!(error instanceof StartError) || error instanceof MemberWritesError) throw error;
      const damage = error instanceof UnsalvageableError ? error.damage : undefined;
      this.copies.push({ nodeId, place, state: 'damaged', damage });
    });
    if (survivor) await this.add({ place, survivor });
  }

  /** Closes the folder that is not needed any more. */
  private async add(folder: Folder): Promise<void> {
    const { place, survivor } = folder;
    const { nodeId, position, salvaged: damage } = survivor;
    let spare: Folder | undefined = folder;
    try {
      // Clusters with the same hand-written peers have the same id.
      if (this.best && (await incarnationOf(survivor)) !== (await incarnationOf(this.source))) {
        this.copies.push({ nodeId, place, state: 'other-cluster' });
        return;
      }
      this.copies.push({ nodeId, place, state: damage ? 'damaged' : 'folder', position, damage });
      if (!this.best || this.isBetter(survivor, this.source)) [this.best, spare] = [folder, this.best];
    } finally {
      if (spare?.survivor !== this.own) await spare?.survivor.close();
    }
  }

  private isBetter(a: Survivor, b: Survivor): boolean {
    const byAge = compareCopies(a.position, b.position);
    const byHealth = Number(!a.salvaged) - Number(!b.salvaged);
    return (this.options.salvage ? byAge || byHealth : byHealth || byAge) > 0;
  }
}

/** A recovered node has a new certificate authority, so it can't be told from a node that refuses this one's certificate. */
export function mayBeOtherCluster({ state }: Pick<Copy, 'state'>): boolean {
  return state === 'other-cluster' || state === 'unidentified';
}

export function secondCluster(others: readonly Pick<Copy, 'nodeId' | 'place'>[]): StartError {
  const names = others.map(({ nodeId, place }) => `${nodeId} (${place})`).join(', ');
  return new StartError(
    `recovering could create a second live cluster, because ${names} may belong to a cluster that is still working or has already been recovered. ` +
      'Run "holdfast status" on each machine listed. If its cluster is working, join that cluster instead. ' +
      'If you are sure that no such cluster exists, add --allow-second-cluster.',
  );
}
