import type { MessageInitShape } from '@bufbuild/protobuf';
import { FileService, type CreateFileRequestSchema } from '../../src/api/holdfast/v1/file_pb.js';
import type { FileOptions } from '../../src/features/messaging/files/file-options.js';
import { noPictures } from '../../src/features/messaging/files/pictures.js';
import { BlobError, hashOf, type BlobStore } from '../../src/storage/blobs/blob-store.js';
import type { Person } from '../stage/person.js';
import type { Stage } from '../stage/stage.js';

type FileKind = NonNullable<MessageInitShape<typeof CreateFileRequestSchema>['kind']>;

const { createFile } = FileService.method;
/** Bytes for each person. */
const quota = 100;

/** A bucket that all nodes share, and the requests that use it. A file is a short text, but counts as an image. */
export class FileStorage {
  readonly chunks = new Map<string, Buffer>();

  constructor(private readonly stage: Stage) {}

  get options(): FileOptions {
    const image = { type: 'image/png', width: 64, height: 64, preview: true };
    const pictures = { ...noPictures, examine: () => Promise.resolve(image) };
    return { contents: blobsIn(this.chunks), pictures, limits: { file: quota, person: quota } };
  }

  /** Returns the file's ID. */
  async upload(person: Person, body: string, kind?: FileKind): Promise<string> {
    const { file } = await person.call(createFile, { ...newFile(body.length), ...(kind && { kind }) });
    const id = file?.id ?? '';
    const { status } = await this.stage.web({
      method: 'PUT',
      url: `/files/${id}`,
      headers: headersOf(person),
      body,
    });
    this.stage.expect('an upload succeeds', status, 200);
    return id;
  }

  /** Returns the content, or the status of a refusal. */
  async download(person: Person, id = '', { conversationId = '', seq = 0n } = {}): Promise<string | number> {
    const url = `/files/${id}?conversation=${conversationId}&seq=${seq}`;
    const { status, body } = await this.stage.web({ method: 'GET', url, headers: headersOf(person) });
    return status === 200 ? body : status;
  }

  /** Uses up the rest of the quota. */
  async expectUsage(person: Person, bytes: number): Promise<void> {
    const rest = await person.attempt(createFile, newFile(quota - bytes));
    const more = await person.attempt(createFile, newFile(1));
    this.stage.expect('the quota counts each file once', [rest.reason, more.reason], ['', 'FILE_SPACE_USED']);
  }
}

export function headersOf({ token }: Person): Record<string, string> {
  return { authorization: `Bearer ${token}` };
}

function newFile(size: number): { name: string; size: bigint; clientFileId: string } {
  return { name: 'image.png', size: BigInt(size), clientFileId: crypto.randomUUID() };
}

function blobsIn(chunks: Map<string, Buffer>): BlobStore {
  return {
    room: () => Promise.resolve(undefined),
    has: ({ name }) => Promise.resolve(chunks.has(name)),
    repair: () => Promise.resolve(false),
    remove: (names) => Promise.resolve(names.forEach((name) => chunks.delete(name))),
    async put(name, parts) {
      let bytes = Buffer.alloc(0);
      for await (const part of parts) bytes = Buffer.concat([bytes, part]);
      chunks.set(name, bytes);
      return { name, size: bytes.length, hashes: hashOf(bytes) };
    },
    async *read({ name }, from, to) {
      const bytes = chunks.get(name);
      if (!bytes) throw new BlobError('MISSING', `the chunk ${name} is missing`);
      yield await Promise.resolve(bytes.subarray(from, to));
    },
    async *list() {
      for (const [name, { length: size }] of chunks) yield await Promise.resolve({ name, size });
    },
  };
}
