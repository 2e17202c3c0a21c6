import { isDeepStrictEqual } from 'node:util';
import { expect } from 'vitest';
import { Random } from '../../../robustness/random.js';
import type { Chat, ChatOptions } from '../../../src/features/create-chat.js';
import { FileQuota } from '../../../src/features/messaging/files/file-quota.js';
import { uploadMerges, type OldUpload } from '../../../src/chat/packs/upload-merges.js';
import { raiseSchema } from '../../../src/chat/store-access/schema.js';
import { decodeKey } from '../../../src/storage/kv/key-codec.js';
import type { Moment } from '../../../src/storage/kv/moment.js';
import type { Store } from '../../../src/storage/kv/store.js';
import { backupText, restoreText } from '../data/backup.js';
import { bodyOf, exportText } from '../data/transfer.js';
import { MemoryContents, packing } from '../domain/packs.js';
import { directIndex } from '../domain/search-index.js';
import { startChat } from '../domain/test-chat.js';
import { MemoryStore } from '../store/memory-store.js';
import { sideRows } from '../store/packed-rows.js';
import { storeOver } from '../store/store-over.js';
import { outcomeOf, publicReads } from './public-reads.js';
import { RandomHistory } from './random-history.js';

export type Data = { readonly store: Store; readonly contents: MemoryContents };
export type Twin = Data & { readonly chat: Chat };

export async function emptyData(): Promise<Data> {
  const store = new MemoryStore();
  await raiseSchema(store);
  return { store, contents: new MemoryContents() };
}

/** Of a store that nobody writes to meanwhile. */
export function momentOf(store: Store): Moment {
  return storeOver(store, { close: () => Promise.resolve() });
}

export async function restoredCopy({ store, contents }: Data): Promise<Data> {
  const copy = await emptyData();
  await restoreText(copy.store, await backupText(momentOf(store), { contents }), { contents: copy.contents });
  return copy;
}

const interruption = new Error('the packer is interrupted');

/** Two chats that get the same requests, time and random bytes. Only one of them packs. */
export class PackTwins {
  readonly history: RandomHistory;
  readonly clock = { now: 1_700_000_000_000 };
  plain!: Twin;
  packed!: Twin;
  private readonly random: Random;
  private bytes = new Random(0);
  private commitsLeft = Infinity;

  private constructor(seed: number) {
    this.random = new Random(seed);
    this.history = new RandomHistory(this.random, (name, request) => this.perform(name, request));
  }

  static async start(seed: number): Promise<PackTwins> {
    const twins = new PackTwins(seed);
    twins.plain = await twins.open(await emptyData());
    twins.packed = await twins.open(await emptyData());
    await twins.history.begin();
    return twins;
  }

  /** Starts both chats again, each with what `convert` makes of its data. */
  async restart(convert: (data: Data) => Data | Promise<Data>, options?: ChatOptions): Promise<void> {
    for (const side of ['plain', 'packed'] as const) {
      await this[side].chat.close();
      this[side] = await this.open(await convert(this[side]), options);
    }
  }

  /** Makes random requests, and packs at random moments. Half of the packer's rounds end at a random commit. */
  async run(steps: number): Promise<void> {
    const { random } = this;
    for (let i = 0; i < steps; i += 1) {
      await this.history.step();
      if (random.chance(0.01)) this.clock.now += 86_400_000;
      if (random.chance(0.06)) await this.pack(random.chance(0.5) ? random.int(0, 8) : Infinity);
    }
  }

  async pack(commits = Infinity): Promise<void> {
    this.commitsLeft = commits;
    const { packer, rowMerger } = this.packed.chat;
    await packer
      .survey()
      .then(() => rowMerger.round())
      .then(() => this.packUploads())
      .catch((error: unknown) => {
        if (error !== interruption) throw error;
      });
    this.commitsLeft = Infinity;
  }

  async perform<T>(name: string, request: (chat: Chat) => Promise<T>): Promise<T | undefined> {
    const seed = this.random.int(0, 2 ** 32);
    this.clock.now += 1_000;
    const outcomes = [];
    for (const { chat } of [this.plain, this.packed]) {
      this.bytes = new Random(seed);
      outcomes.push(await outcomeOf(request(chat)));
    }
    expectEqual(name, outcomes[1], outcomes[0]);
    return outcomes[0]?.response;
  }

  /** Compares the exports, the rows beside messages, and all that these people can read. */
  async compare(people = this.history.people): Promise<void> {
    const { plain, packed, history } = this;
    for (const caller of people) {
      const found = await publicReads(packed.chat, caller, history.rooms);
      for (const [name, outcome] of await publicReads(plain.chat, caller, history.rooms))
        expectEqual(`${name} for ${caller.username}`, found.get(name), outcome);
    }
    const [found, expected] = [await sideRows(packed), await sideRows(plain)].map((rows) =>
      rows.map(({ key, value }) => [...decodeKey(key), Buffer.from(value).toString('hex')].join(' ')),
    );
    expectEqual('rows', found, expected);
    const pageSize = this.random.pick([23, 500]);
    const linesOf = async ({ store, contents }: Data): Promise<string[]> =>
      bodyOf(await exportText(store, { contents, pageSize }));
    expectEqual('export', await linesOf(packed), await linesOf(plain));
  }

  /** Whatever their age, because few histories last a week. */
  private async packUploads(): Promise<void> {
    const store = this.interruptible(this.packed.store);
    const prepare = async (uploads: readonly OldUpload[]) => new FileQuota(store, Infinity).settle(uploads);
    for await (const commit of uploadMerges(store, { usedBefore: Infinity, prepare }))
      await store.commit(commit);
  }

  private interruptible(store: Store): Store {
    const commit: Store['commit'] = async (...request) => {
      this.commitsLeft -= 1;
      if (this.commitsLeft < 0) throw interruption;
      return store.commit(...request);
    };
    return storeOver(store, { commit });
  }

  private async open({ store, contents }: Data, options?: ChatOptions): Promise<Twin> {
    const { chat } = await startChat({
      ...packing(contents),
      store: this.interruptible(store),
      clock: this.clock,
      search: { index: directIndex() },
      retention: { first: 3_600_000 },
      context: { random: (length) => Buffer.from(Array.from({ length }, () => this.bytes.int(0, 256))) },
      ...options,
    });
    return { store, contents, chat };
  }
}

/** `expect` alone is several times slower. */
function expectEqual(name: string, found: unknown, expected: unknown): void {
  if (!isDeepStrictEqual(found, expected)) expect(found, name).toEqual(expected);
}
