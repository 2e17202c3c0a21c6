import { isDeepStrictEqual } from 'node:util';
import type { Decrypter } from 'age-encryption';
import { z } from 'zod';
import { newestSchema } from '../../chat/store-access/schema.js';
import { blockBytes } from '../../storage/blobs/blob-store.js';
import { backupParts, kindOf } from '../backup/backup-kind.js';
import { backupVersion } from '../backup/backup-line.js';
import { BackupTally, type Tallied } from '../backup/backup-tally.js';
import { decryptWith, newDecrypter } from './age-file.js';
import { base64, concat, parseJson, slices } from './bytes.js';
import {
  hashOfObjects,
  readManifest,
  type Manifest,
  type ObjectKind,
  type StoredObject,
} from './manifest.js';
import { RepositoryError } from './repository-error.js';
import { parseSegment, type SegmentLine } from './segment.js';
import type { Target } from './target.js';
import { readObject } from './verify-snapshot.js';
import type { Lane } from './watermark.js';

type Row = Tallied & { readonly line: SegmentLine };

const rootObject = z.object({
  name: z.string(),
  header: z.record(z.string(), z.unknown()),
  /** Of the manifest's lines for all other objects. */
  sha256: z.string(),
});
const order: readonly unknown[] = backupParts;
/** Limits of what is fetched ahead for each kind of object. */
const aheadObjects = 8;
const aheadBytes = 4 * 1_024 * 1_024;

/** Yields the snapshot as a backup file, with the same bytes each time. Throws RepositoryError. */
export async function* readSnapshot(
  target: Target,
  name: string,
  identities: readonly string[],
): AsyncGenerator<Uint8Array> {
  yield* new SnapshotReader(target, await readManifest(target, name), newDecrypter(identities)).chunks();
}

class SnapshotReader {
  private readonly tally = new BackupTally();
  private text = '';

  constructor(
    private readonly target: Target,
    private readonly manifest: Manifest,
    private readonly decrypter: Decrypter,
  ) {}

  async *chunks(): AsyncGenerator<Uint8Array> {
    this.add(JSON.stringify(await this.header()));
    const stored = new Set(this.manifest.objects.map(({ fingerprint }) => fingerprint));
    // The manifest lists content in the order of its rows.
    const contents = this.decrypted('content');
    for await (const row of merge(this.rows('settled'), this.rows('active'))) {
      const [key, value, content] = row.line;
      this.add(`["${key}","${value}"]`, row);
      if (content !== undefined && stored.has(content)) {
        for (const block of slices((await contents.next()).value ?? new Uint8Array())) {
          this.add(`"${base64(block)}"`);
          yield this.take();
        }
      } else if (content !== undefined) {
        this.add('null');
        this.tally.addUnreadable();
      }
      if (this.text.length >= blockBytes) yield this.take();
    }
    const trailer = this.tally.trailer();
    if (!isDeepStrictEqual(trailer.counts, this.manifest.snapshot.counts))
      throw this.damaged('the totals in its manifest do not match its rows');
    this.text += `${JSON.stringify(trailer)}\n`;
    yield this.take();
  }

  private add(line: string, row?: Row): void {
    this.tally.add(`${line}\n`, row);
    this.text += `${line}\n`;
  }

  private take(): Buffer {
    const bytes = Buffer.from(this.text);
    this.text = '';
    return bytes;
  }

  /** The encrypted root vouches for the plain manifest. */
  private async header(): Promise<unknown> {
    const { snapshot, objects } = this.manifest;
    const { value } = await this.decrypted('root').next();
    const root = rootObject.safeParse(parseJson(value?.toString() ?? '')).data;
    if (root?.name !== snapshot.name || root.sha256 !== hashOfObjects(objects.slice(0, -1)))
      throw this.damaged('its manifest was modified');
    if (Number(root.header.schema) > newestSchema || Number(root.header.version) > backupVersion)
      throw new RepositoryError(
        'NEWER',
        `snapshot ${snapshot.name} was created by a newer version of Holdfast. Use that version or a later one.`,
      );
    return root.header;
  }

  private async *rows(lane: Lane): AsyncGenerator<Row, undefined> {
    for await (const segment of this.decrypted(lane)) {
      yield* await parseSegment(segment)
        .then((lines) => lines.map(rowOf))
        .catch((cause: unknown) => {
          throw this.damaged('it has rows that cannot be decoded', cause);
        });
    }
  }

  private async *decrypted(kind: ObjectKind): AsyncGenerator<Buffer, undefined> {
    const ahead: { readonly size: number; readonly plain: Promise<Buffer> }[] = [];
    const isFull = (): boolean =>
      ahead.length >= aheadObjects || ahead.reduce((sum, { size }) => sum + size, 0) >= aheadBytes;
    for (const object of this.manifest.objects.filter((one) => one.kind === kind)) {
      const plain = this.decrypt(object);
      // Its error is thrown when its turn comes.
      plain.catch(() => undefined);
      ahead.push({ size: object.size, plain });
      while (isFull()) for (const first of ahead.splice(0, 1)) yield await first.plain;
    }
    for (const { plain } of ahead) yield await plain;
  }

  private async decrypt(object: StoredObject): Promise<Buffer> {
    const bytes = await readObject(this.target, this.manifest, object);
    try {
      return await concat(decryptWith(this.decrypter, [bytes]));
    } catch (cause) {
      if (!(cause instanceof RepositoryError) || cause.code !== 'WRONG_KEY')
        throw this.damaged(`${object.path} cannot be decrypted`, cause);
      const { name, recipients } = this.manifest.snapshot;
      const keys = recipients.map((start) => `${start}…`).join(' or ');
      throw new RepositoryError(
        'WRONG_KEY',
        `wrong key: snapshot ${name} needs the private key for ${keys}`,
        {
          cause,
        },
      );
    }
  }

  private damaged(reason: string, cause?: unknown): RepositoryError {
    return new RepositoryError('DAMAGED', `snapshot ${this.manifest.snapshot.name} is damaged: ${reason}`, {
      cause,
    });
  }
}

function rowOf(line: SegmentLine): Row {
  const key = Buffer.from(line[0], 'base64');
  const kind = kindOf(key);
  if (!kind) throw new Error('unknown key type');
  return { key, value: Buffer.from(line[1], 'base64'), kind, line };
}

/** In the order of a backup. */
async function* merge(
  left: AsyncIterator<Row, undefined>,
  right: AsyncIterator<Row, undefined>,
): AsyncGenerator<Row> {
  let a = (await left.next()).value;
  let b = (await right.next()).value;
  for (;;) {
    if (a && (!b || precedes(a, b))) {
      yield a;
      a = (await left.next()).value;
    } else if (b) {
      yield b;
      b = (await right.next()).value;
    } else return;
  }
}

function precedes(a: Row, b: Row): boolean {
  return (order.indexOf(a.kind.part) - order.indexOf(b.kind.part) || Buffer.compare(a.key, b.key)) < 0;
}
