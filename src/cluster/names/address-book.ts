import { lookup } from 'node:dns/promises';
import { readFile } from 'node:fs/promises';
import { isIP, type LookupFunction } from 'node:net';
import { join } from 'node:path';
import { z } from 'zod';
import { isOutOfDescriptors } from '../../platform/file-descriptors.js';
import { replaceFile } from '../../platform/folder/replace-file.js';

/** In the node's folder. */
export const addressFile = 'names.json';

const fileSchema = z.object({
  names: z.record(z.string(), z.array(z.string().refine((address) => isIP(address) !== 0)).min(1)),
});

export interface NamesLogger {
  info(fields: object, message: string): void;
  warn(fields: object, message: string): void;
}

export type AddressBookOptions = {
  readonly logger?: NamesLogger;
  /** Returns at least one IP address, or throws. Default: the system's resolver. */
  readonly resolve?: (name: string) => Promise<readonly string[]>;
  /** Milliseconds after which a name counts as failing. Default: 1,500, because etcd gives up a connection after 1,700. */
  readonly timeout?: number;
};

type Lookup = {
  readonly result: Promise<readonly string[]>;
  /** Resolves with the result, or at the timeout. Never rejects. */
  readonly settled: Promise<void>;
};

/**
 * Resolves the names of a cluster's nodes, and uses their last known addresses while DNS fails or is too slow.
 *
 * A lookup cannot be canceled, and blocks one of the two threads that Node.js has for lookups. So each name has at most
 * one pending lookup, nobody waits for a name that is failing, and failing names are retried one at a time.
 */
export class AddressBook {
  private readonly failing = new Set<string>();
  private readonly pending = new Map<string, Lookup>();
  /** The names that `refresh` was last given. */
  private wanted = new Set<string>();
  private stored: string;
  private retrying = false;

  private constructor(
    private readonly path: string,
    private readonly known: Map<string, readonly string[]>,
    private readonly options: AddressBookOptions,
  ) {
    this.stored = this.serialize();
  }

  /** Needs no lock on the node's folder. A missing or damaged file gives an empty book. */
  static async read(folder: string, options: AddressBookOptions = {}): Promise<AddressBook> {
    const path = join(folder, addressFile);
    try {
      const { names } = fileSchema.parse(JSON.parse(await readFile(path, 'utf8')));
      return new AddressBook(path, new Map(Object.entries(names)), options);
    } catch (err) {
      if ((err as NodeJS.ErrnoException).code !== 'ENOENT')
        options.logger?.warn({ err }, `${path} cannot be read, so the node needs working DNS to start`);
      return new AddressBook(path, new Map(), options);
    }
  }

  /** Like `read`, but first finds out which names fail, so that silent DNS does not use up the deadline of a request. */
  static async readAndCheck(folder: string): Promise<AddressBook> {
    const book = await AddressBook.read(folder);
    await book.refresh([...book.known.keys()]);
    return book;
  }

  /** The names whose last known addresses are in use, in lower case. */
  get fallingBack(): readonly string[] {
    return [...this.failing].sort();
  }

  fallsBack(host: string): boolean {
    return this.failing.has(host.toLowerCase());
  }

  lastKnown(host: string): readonly string[] | undefined {
    return this.known.get(host.toLowerCase());
  }

  /** Returns at least one IP address. Throws the resolver's error if none is known. */
  async resolve(host: string): Promise<readonly string[]> {
    if (!this.lastKnown(host)) return this.resolveNow(host);
    if (!this.fallsBack(host)) await this.begin(host.toLowerCase()).settled;
    return this.lastKnown(host) ?? this.resolveNow(host);
  }

  /** Waits for the resolver however long it takes, and throws its error. */
  async resolveNow(host: string): Promise<readonly string[]> {
    return isIP(host) === 0 ? this.begin(host.toLowerCase()).result : [host];
  }

  /** `resolve` for the option `lookup` of sockets. */
  readonly lookup: LookupFunction = (host, { all }, callback) => {
    this.resolve(host).then(
      (addresses) => {
        const [first = ''] = addresses;
        const found = addresses.map((address) => ({ address, family: isIP(address) }));
        callback(null, all ? found : first, isIP(first));
      },
      (error: unknown) => callback(error as Error, ''),
    );
  };

  /**
   * Looks up these hosts, and forgets all others. Takes no longer than the timeout. Failing names are retried in the
   * background until `signal` is aborted, because a pending lookup delays the end of the process.
   */
  async refresh(hosts: readonly string[], signal?: AbortSignal): Promise<void> {
    this.wanted = new Set(hosts.filter(needsDns).map((host) => host.toLowerCase()));
    for (const name of this.known.keys()) {
      if (this.wanted.has(name)) continue;
      this.known.delete(name);
      if (this.failing.delete(name)) this.options.logger?.info({}, `the name ${name} is no longer needed`);
    }
    void this.retry(signal);
    const working = [...this.wanted].filter((name) => !this.failing.has(name));
    await Promise.all(working.map(async (name) => this.begin(name).settled));
  }

  /** Writes the file if an address has changed. The caller holds the folder's lock. */
  async save(): Promise<void> {
    const text = this.serialize();
    if (text === this.stored) return;
    await replaceFile(this.path, text);
    this.stored = text;
  }

  private async retry(signal: AbortSignal | undefined): Promise<void> {
    if (this.retrying) return;
    this.retrying = true;
    for (const name of this.fallingBack)
      if (!signal?.aborted) await this.begin(name).result.catch(() => undefined);
    this.retrying = false;
  }

  private begin(name: string): Lookup {
    const running = this.pending.get(name);
    if (running) return running;
    const { resolve = resolveBySystem, timeout = 1_500 } = this.options;
    const result = resolve(name);
    const settled = new Promise<void>((settle) => {
      let late = false;
      const giveUp = () => {
        if (this.pending.get(name)?.result !== result) return;
        late = true;
        this.noteFailure(name, 'timed out');
        settle();
      };
      // After a pause of this process, a response may be waiting behind the timer.
      const timer = setTimeout(() => setImmediate(giveUp), timeout);
      const end = (note: () => void) => {
        clearTimeout(timer);
        this.pending.delete(name);
        note();
        settle();
      };
      result.then(
        (addresses) => end(() => this.noteAddresses(name, addresses, late)),
        (error: unknown) =>
          end(() => this.noteFailure(name, (error as NodeJS.ErrnoException).code ?? String(error))),
      );
    });
    this.pending.set(name, { result, settled });
    return { result, settled };
  }

  /** A late response is the newest address, but etcd would not have waited for it. */
  private noteAddresses(name: string, addresses: readonly string[], late: boolean): void {
    if (!this.known.has(name) && !this.wanted.has(name)) return;
    this.known.set(name, addresses);
    if (!late && this.failing.delete(name))
      this.options.logger?.info({}, `the name ${name} resolves again, to ${addresses.join(', ')}`);
  }

  private noteFailure(name: string, reason: string): void {
    const addresses = this.known.get(name);
    if (!addresses || this.failing.has(name)) return;
    // Without a free descriptor, the resolver reports any name as unknown.
    if (isOutOfDescriptors()) return;
    this.failing.add(name);
    this.options.logger?.warn(
      {},
      `the name ${name} does not resolve (${reason}), so this node is using its last known address, ${addresses.join(', ')}. Check DNS.`,
    );
  }

  /** Sorted, because name servers shuffle their records. */
  private serialize(): string {
    const names = [...this.known.keys()]
      .sort()
      .map((name) => [name, this.known.get(name)?.toSorted()] as const);
    return `${JSON.stringify({ names: Object.fromEntries(names) })}\n`;
  }
}

/** False for IP addresses and `localhost`. */
export function needsDns(host: string): boolean {
  return isIP(host) === 0 && !/(^|\.)localhost(\.|$)/i.test(host);
}

async function resolveBySystem(name: string): Promise<readonly string[]> {
  return [...new Set((await lookup(name, { all: true })).map(({ address }) => address))];
}
