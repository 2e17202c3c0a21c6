// Servers and data that several figures share because they take long to create. Each is created on its first
// use.
import { MeasuredCluster, type Hosts } from './cluster.js';
import { FilledCluster } from './filled-cluster.js';
import { FilledFolder } from './filled-folder.js';
import { FolderOfPeople } from './folder-of-people.js';
import { People } from './people.js';

/** Amounts of data and load, by the scale. */
export const sizes = {
  full: {
    many: 1_000_000,
    few: 1_000,
    subscribers: 10_000,
    seconds: 4,
    warmUp: 40,
    calls: 400,
    talk: 100_000,
  },
  medium: {
    many: 100_000,
    few: 1_000,
    subscribers: 2_000,
    seconds: 2,
    warmUp: 20,
    calls: 200,
    talk: 100_000,
  },
  small: { many: 5_000, few: 1_000, subscribers: 200, seconds: 0.5, warmUp: 1, calls: 40, talk: 2_000 },
};

export type Size = keyof typeof sizes;

export function isSize(name: string): name is Size {
  return Object.hasOwn(sizes, name);
}

export class Testbed {
  readonly sizes: (typeof sizes)[Size];
  /** Where clusters of several nodes run. Undefined: directly on this machine. */
  readonly hosts: Hosts | undefined;
  private readonly made = new Map<string, Promise<unknown>>();
  private readonly closers: (() => unknown)[] = [];

  constructor({ size, hosts }: { readonly size: Size; readonly hosts?: Hosts }) {
    this.hosts = hosts;
    this.sizes = sizes[size];
  }

  /** Five nodes with people, after a warm-up. */
  async fiveNodes(): Promise<{ readonly cluster: MeasuredCluster; readonly people: People }> {
    return this.once('five nodes', async () => {
      const cluster = await MeasuredCluster.start(5, this.hosts);
      this.closers.push(() => cluster.close());
      const people = await People.join(cluster, this.sizes.warmUp);
      this.closers.push(() => people.close());
      return { cluster, people };
    });
  }

  /** The data folder of a single server, with this number of accounts and messages. */
  async filledFolder(count: number): Promise<FilledFolder> {
    return this.once(`folder with ${count}`, async () => {
      const folder = await FilledFolder.make(count);
      this.closers.push(() => folder.remove());
      return folder;
    });
  }

  /** A stopped cluster of one node, with this number of messages. */
  async filledCluster(count: number): Promise<FilledCluster> {
    return this.once(`cluster with ${count}`, async () => {
      const cluster = await FilledCluster.make(count);
      this.closers.push(() => cluster.remove());
      return cluster;
    });
  }

  /** The data folder of a single server, with this number of sessions. */
  async folderOfPeople(count: number): Promise<FolderOfPeople> {
    return this.once(`folder of ${count} people`, async () => {
      const folder = await FolderOfPeople.make(count);
      this.closers.push(() => folder.remove());
      return folder;
    });
  }

  /** Closes everything in reverse order. */
  async close(): Promise<void> {
    for (const close of this.closers.splice(0).reverse()) await close();
  }

  private async once<T>(name: string, make: () => Promise<T>): Promise<T> {
    const made = (this.made.get(name) as Promise<T> | undefined) ?? make();
    this.made.set(name, made);
    return made;
  }
}
