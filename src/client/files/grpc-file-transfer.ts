import { createClient } from '@connectrpc/connect';
import { FilePreview, FileService } from '../../api/holdfast/v1/file_pb.js';
import type { ChatClient } from '../chat-client.js';
import { ClientError } from '../client-error.js';
import { FileClient, encodePlace } from './file-client.js';
import type { DownloadPart, FileServer, FileTransfer, UploadPart } from './file-transfer.js';

/** Content that is read piece by piece, so that large files need little memory. */
export type ReadableContent = {
  readonly size: number;
  /** The bytes from a position on, at most 1 MiB at a time. */
  read(from: number): AsyncIterable<Uint8Array>;
};

/** The files of a client that uses gRPC. */
export function grpcFiles(client: Pick<ChatClient, 'extend'>): FileClient<ReadableContent> {
  return client.extend((calls) => new FileClient(calls, grpcFileTransfer));
}

const noBytes = new Uint8Array();
const pieceBytes = 256 * 1_024;
const previews = { small: FilePreview.SMALL, large: FilePreview.LARGE };

/** Transfers files with the streams of gRPC. Browsers can't send such streams. */
export const grpcFileTransfer: FileTransfer<ReadableContent> = {
  memory: {
    async read(content) {
      const bytes = new Uint8Array(content.size);
      let filled = 0;
      for await (const piece of content.read(0)) {
        bytes.set(piece, filled);
        filled += piece.length;
      }
      return bytes;
    },
    wrap: (bytes) => ({
      size: bytes.length,
      async *read(from) {
        for (let at = from; at < bytes.length; at += pieceBytes)
          yield Promise.resolve(bytes.subarray(at, at + pieceBytes));
      },
    }),
  },

  async upload({ transport, headers }: FileServer, part: UploadPart<ReadableContent>): Promise<void> {
    const { fileId, offset, content, onSent, signal } = part;
    async function* requests() {
      yield { fileId, offset: BigInt(offset) };
      let position = offset;
      for await (const data of content.read(offset)) {
        yield { data };
        // The transport asks for more only once it has sent this.
        position += data.length;
        onSent(position);
      }
    }
    await createClient(FileService, transport).upload(requests(), { headers, signal });
  },

  async *download({ transport, headers }: FileServer, part: DownloadPart): AsyncGenerator<Uint8Array> {
    const { place, preview, offset, signal } = part;
    const files = createClient(FileService, transport);
    const request = {
      place: encodePlace(place),
      preview: preview ? previews[preview] : FilePreview.UNSPECIFIED,
      offset: BigInt(offset),
    };
    let [at, size] = [offset, Infinity];
    for await (const response of files.download(request, { headers, signal })) {
      const { file, data } = response;
      // Connect keeps every response of a call in memory until the call ends.
      response.data = noBytes;
      if (file) size = Number(file.size);
      at += data.length;
      if (data.length > 0) yield data;
    }
    if (at < size) throw ClientError.lost();
  },
};
