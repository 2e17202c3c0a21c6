import { randomBytes } from 'node:crypto';
import { generateX25519Identity, identityToRecipient } from 'age-encryption';
import { pack } from 'msgpackr';
import { tables } from '../../../src/chat/tables/tables.js';
import { readIncarnation } from '../../../src/chat/store-access/incarnation.js';
import { provideBackupSecret } from '../../../src/data/repository/backup-secret.js';
import { concat } from '../../../src/data/repository/bytes.js';
import { readManifest, type ObjectKind } from '../../../src/data/repository/manifest.js';
import { readSnapshot } from '../../../src/data/repository/read-snapshot.js';
import { RepositoryError } from '../../../src/data/repository/repository-error.js';
import type { Retention } from '../../../src/data/repository/retention.js';
import { rotate } from '../../../src/data/repository/rotate.js';
import type { Target, TargetFile } from '../../../src/data/repository/target.js';
import { writeSnapshot, type SnapshotOptions } from '../../../src/data/repository/write-snapshot.js';
import { inOrder } from '../../../src/data/store-io/in-order.js';
import { copyRewind } from '../../../src/data/store-io/record-rewind.js';
import { DiskBlobs } from '../../../src/storage/blobs/disk-blobs.js';
import type { Key } from '../../../src/storage/kv/store.js';
import { temporaryFolder } from '../temporary-folder.js';
import { backupText, storeInFolder } from './backup.js';
import { noWait } from './transfer.js';

export const identity = await generateX25519Identity();
export const recipient = await identityToRecipient(identity);

export class MemoryTarget implements Target {
  readonly location = 'memory';
  capacity = Infinity;

  constructor(readonly files = new Map<string, Buffer>()) {}

  put(name: string, bytes: Uint8Array): Promise<void> {
    const size = [...this.files.values()].reduce((sum, { length }) => sum + length, bytes.length);
    if (size > this.capacity) return Promise.reject(new RepositoryError('TARGET', 'full'));
    this.files.set(name, Buffer.from(bytes));
    return Promise.resolve();
  }

  get(name: string, maxBytes: number): Promise<Buffer | undefined> {
    return Promise.resolve(this.files.get(name)?.subarray(0, maxBytes));
  }

  async *list(folder: string): AsyncGenerator<TargetFile> {
    const all = await Promise.resolve([...this.files].map(([name, { length }]) => ({ name, size: length })));
    yield* all.filter(({ name }) => name.startsWith(`${folder}/`));
  }

  remove(name: string): Promise<void> {
    this.files.delete(name);
    return Promise.resolve();
  }

  bytes(name: string): Buffer {
    const found = this.files.get(name);
    if (!found) throw new Error(`there is no ${name}`);
    return found;
  }

  /** Changes one bit. */
  rot(name: string, at = this.bytes(name).length - 5): void {
    const bytes = Buffer.from(this.bytes(name));
    bytes.writeUInt8(bytes.readUInt8(at) ^ 1, at);
    this.files.set(name, bytes);
  }
}

/** The target as a process sees it that stops before the first operation for which `stops` is true. */
export function pausable(target: Target, stops: (step: number, operation: string) => boolean) {
  let [resume, onPaused] = [(): void => undefined, (): void => undefined];
  const resumed = new Promise<void>((resolve) => (resume = resolve));
  const paused = new Promise<void>((resolve) => (onPaused = resolve));
  let [steps, isPaused] = [0, false];
  const step = async (operation: string) => {
    isPaused ||= stops((steps += 1), operation);
    if (!isPaused) return;
    onPaused();
    await resumed;
  };
  const view: Target = {
    location: target.location,
    put: (name, bytes) => step(`put ${name}`).then(() => target.put(name, bytes)),
    get: (name, maxBytes) => step(`get ${name}`).then(() => target.get(name, maxBytes)),
    remove: (name) => step(`remove ${name}`).then(() => target.remove(name)),
    async *list(folder) {
      await step(`list ${folder}`);
      yield* target.list(folder);
    },
  };
  return { view, paused, resume };
}

/** A store with rows and files, but without a chat. */
export async function newSource({ generation = 0, keptUntil = 0, messages = 3 } = {}) {
  const { store } = await storeInFolder();
  const contents = await DiskBlobs.open(await temporaryFolder());
  const incarnation = await readIncarnation({ store, random: randomBytes });
  await provideBackupSecret(store);
  if (generation > 0) await copyRewind(store, { generation, keptUntil, reopenedAt: 0 }, noWait);
  const moment = {
    read: store.read.bind(store),
    count: store.count.bind(store),
    close: () => Promise.resolve(),
  };
  const put = (rows: readonly { key: Key; value: Uint8Array }[]) =>
    store.commit({ checks: [], writes: rows.map((row) => ({ type: 'put', ...row })) });
  const clock = { time: 1_700_000_000_000 };
  const now = () => clock.time;
  const source = {
    store,
    contents,
    clock,
    put,
    /** At most 500. */
    addMessages: (conversation: string, first: number, count: number) =>
      put(
        Array.from({ length: count }, (_, i) => ({
          key: tables.message.key(conversation, first + i),
          value: pack([1, 0, first + i, clock.time, 'id', `secret ${randomBytes(40).toString('hex')}`, null]),
        })),
      ),
    addFile: async (size = 100) => {
      const [id, bytes] = [randomBytes(11).toString('hex'), randomBytes(size)];
      const chunk = await contents.put(`${id}-00000000000`, inOrder([bytes]));
      const key = tables.piece.key(id, 0);
      await put([{ key, value: tables.piece.encode({ ...chunk, time: 0 }) }]);
      return {
        id,
        bytes,
        chunk,
        delete: () => store.commit({ checks: [], writes: [{ type: 'delete', key }] }),
      };
    },
    write: async (target: Target, options: Partial<SnapshotOptions> = {}) => {
      const defaults = { target, recipients: [recipient], contents, program: 'test', now, wait: noWait };
      const written = await writeSnapshot(moment, { ...defaults, ...options });
      return { ...written, name: written.snapshot.name };
    },
    rotate: (target: Target, retention: Retention = {}) => rotate(target, { incarnation, retention, now }),
    /** The backup file of the same data, as long as the clock has not moved. */
    backup: () => backupText(moment, { contents }),
  };
  if (messages > 0) await source.addMessages('first', 1, messages);
  return source;
}

export async function snapshotText(target: Target, name: string, key = identity): Promise<string> {
  return (await concat(readSnapshot(target, name, [key]))).toString();
}

export async function objectPaths(target: Target, name: string, kind?: ObjectKind): Promise<string[]> {
  const { objects } = await readManifest(target, name);
  return objects.filter((object) => object.kind === (kind ?? object.kind)).map(({ path }) => path);
}
