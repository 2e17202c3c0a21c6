import { Code, ConnectError } from '@connectrpc/connect';
import { ClientError } from '../../../../src/client/client-error.js';
import type {
  DownloadPart,
  FileServer,
  FileTransfer,
  UploadPart,
} from '../../../../src/client/files/file-transfer.js';
import { refusalOf } from '../../../../src/client/files/http-refusal.js';
import { isReadable } from './is-readable.js';

/** Moves files between the browser and a node over HTTP (`src/features/messaging/files/file-requests.ts`). */
export const blobTransfer: FileTransfer<Blob> = {
  upload,
  download,
  memory: {
    read: async (content) => new Uint8Array(await content.arrayBuffer()),
    wrap: (bytes) => new Blob([bytes as Uint8Array<ArrayBuffer>]),
  },
};

/** With XMLHttpRequest, because `fetch` does not tell how much was sent. */
async function upload(server: FileServer, part: UploadPart<Blob>): Promise<void> {
  const { fileId, content, offset, onSent, signal } = part;
  signal.throwIfAborted();
  const request = new XMLHttpRequest();
  request.open('PUT', `${server.address}/files/${fileId}?offset=${offset}`);
  for (const [name, value] of Object.entries(server.headers)) request.setRequestHeader(name, value);
  const stop = () => request.abort();
  signal.addEventListener('abort', stop);
  try {
    await new Promise<void>((resolve, reject) => {
      request.upload.addEventListener('progress', ({ loaded }) => onSent(offset + loaded));
      request.addEventListener('load', () => {
        if (request.status === 200) resolve();
        else reject(refusalOf(request.status, request.responseText));
      });
      request.addEventListener('error', () => reject(new ConnectError('the upload broke', Code.Unavailable)));
      request.addEventListener('abort', () =>
        reject(new ConnectError('the upload was ended', Code.Canceled)),
      );
      request.send(offset === 0 ? content : content.slice(offset));
    });
  } catch (error) {
    if (await isReadable(content)) throw error;
    const message = 'The file was changed, moved or deleted on this device. Attach it again.';
    throw new ClientError(Code.FailedPrecondition, 'FILE_UNUSABLE', message, { cause: error });
  } finally {
    signal.removeEventListener('abort', stop);
  }
}

async function* download(server: FileServer, part: DownloadPart): AsyncGenerator<Uint8Array, undefined> {
  const { place, preview, offset, signal } = part;
  const { fileId, accountId, conversationId, seq } = place;
  const query = new URLSearchParams({
    ...(accountId !== undefined && { account: accountId }),
    ...(conversationId !== undefined && { conversation: conversationId, seq: `${seq ?? 0}` }),
    ...(preview && { preview }),
  });
  const headers = { ...server.headers, ...(offset > 0 && { range: `bytes=${offset}-` }) };
  const response = await fetch(`${server.address}/files/${fileId}?${query.toString()}`, { headers, signal });
  // An interruption came right at the end.
  if (response.status === 416) return;
  if (!response.ok) throw refusalOf(response.status, await response.text());
  const reader = response.body?.getReader();
  for (let next = await reader?.read(); next && !next.done; next = await reader?.read()) yield next.value;
}
