import { Code } from '@connectrpc/connect';
import { ClientError } from '../client/client-error.js';
import type { FileTransfer } from '../client/files/file-transfer.js';
import { grpcFileTransfer } from '../client/files/grpc-file-transfer.js';
import { refusalOf } from '../client/files/http-refusal.js';

const partBytes = { min: 256 * 1_024, max: 8 * 1_024 * 1_024 };
/** Parts grow while each takes fewer milliseconds than this. */
const partTime = 5_000;

/** Uploads in parts, because `fetch` reports no progress: one long request would count as stalled. */
export const fetchTransfer: FileTransfer<Blob> = {
  download: (server, part) => grpcFileTransfer.download(server, part),
  async upload({ address, headers }, { fileId, offset, content, signal, onSent }) {
    let [position, size] = [offset, partBytes.min];
    do {
      const body = await read(content.slice(position, position + size));
      const url = `${address}/files/${fileId}?offset=${position}`;
      position += body.byteLength;
      // The last response waits until the file is examined, which has a longer time limit.
      if (position === content.size) onSent(position);
      const start = performance.now();
      const response = await fetch(url, { method: 'PUT', headers, body, signal });
      const text = await response.text();
      if (!response.ok) throw refusalOf(response.status, text);
      onSent(position);
      size = performance.now() - start < partTime ? Math.min(size * 2, partBytes.max) : partBytes.min;
    } while (position < content.size);
  },
};

async function read(part: Blob): Promise<ArrayBuffer> {
  try {
    return await part.arrayBuffer();
  } catch (cause) {
    const message = 'The file was changed, moved or deleted. Open it again.';
    throw new ClientError(Code.FailedPrecondition, 'FILE_UNUSABLE', message, { cause });
  }
}
