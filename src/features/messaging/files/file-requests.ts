import { generationIn } from '../../../wire/generation.js';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { create, toJson, type JsonValue } from '@bufbuild/protobuf';
import { codeToHttpStatus, errorToJsonBytes } from '@connectrpc/connect/protocol-connect';
import { FilePreview, FileService, UploadResponseSchema } from '../../../api/holdfast/v1/file_pb.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { afterReceiving } from '../../../platform/http2/after-receiving.js';
import type { OpenedFile } from './files.js';
import { StoreError } from '../../../storage/kv/store-error.js';
import { authenticate } from '../../../rpc/auth/authenticate.js';
import { encodeFile } from '../../../rpc/codec/encode-files.js';
import { endpoint, type Endpoint, type HttpContext } from '../../../rpc/http/endpoint.js';
import type { Uses } from '../../../rpc/route.js';
import { fileHeaders } from './file-headers.js';
import { filesPath, tokenIn } from './file-paths.js';
import { chunksOf, http2StreamOf, isDisconnected } from '../../../rpc/http/request-stream.js';
import { decodePreview, placeOf } from './file-codec.js';
import type { FileStore } from './file-store.js';

type Files = { readonly files: FileStore };

/** Takes the body of a PUT request. Returns the response as JSON. */
type Upload<Services> = (
  context: HttpContext<Services>,
  url: URL,
  request: IncomingMessage,
) => Promise<JsonValue>;

/** Seconds for which browsers cache the answer to a preflight request. */
const maxAge = 7_200;
const previews = { small: FilePreview.SMALL, large: FilePreview.LARGE };

/**
 * Takes and serves files over HTTP, for browsers and other programs without gRPC:
 *
 * - `PUT /files/ID?offset=BYTES` continues an upload with the body of the request.
 * - `GET /files/ID?conversation=ID&seq=NUMBER` returns a file of a message, `&preview=small` or `large` a smaller
 *   picture, `&download` makes a browser save it. Without a message: one of the caller's own files that was not
 *   sent yet.
 * - `GET /files/link/TOKEN` does the same for a link of FileService.CreateFileLink.
 *
 * Errors are those of Connect, as JSON.
 */
export function fileEndpoint<Services extends Files>(
  path: `/${string}`,
  take: Upload<Services>,
): Endpoint & Uses<Services> {
  return endpoint<Services>(path, async (context, request, response) =>
    answer(take, context, request, response),
  );
}

async function answer<Services extends Files>(
  take: Upload<Services>,
  context: HttpContext<Services>,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const { call, log, hold } = context;
  // Only a small part of a file is in memory at a time.
  hold.end();
  const { method = 'GET' } = request;
  response.setHeader('access-control-allow-origin', '*');
  response.setHeader('access-control-expose-headers', 'content-length, content-range, etag');
  if (method === 'OPTIONS') {
    response.setHeader('access-control-allow-methods', 'GET, HEAD, PUT');
    response.setHeader('access-control-allow-headers', 'authorization, content-type, range, if-none-match');
    response.setHeader('access-control-max-age', maxAge);
    response.writeHead(204).end();
    return;
  }
  call.generation = generationIn(request.headers.accept);
  const running = log.begin(method === 'PUT' ? 'PutFile' : 'ReadFile');
  try {
    const url = new URL(request.url ?? '/', 'http://server');
    if (method === 'PUT') {
      const json = JSON.stringify(await take(context, url, request));
      response.writeHead(200, { 'content-type': 'application/json' }).end(json);
    } else if (method === 'GET' || method === 'HEAD') await send(context, url, request, response);
    else {
      response.setHeader('allow', 'GET, HEAD, PUT');
      response.writeHead(405).end();
    }
    running.succeed();
  } catch (error) {
    // A client may end a transfer at any time.
    if (isDisconnected(request) && !(error instanceof ChatError || error instanceof StoreError)) {
      running.succeed();
      return;
    }
    const refusal = running.fail(error, () => call.address);
    // The headers can't be changed any more. The caller sees that the content is too short.
    if (response.headersSent) {
      afterReceiving(() => response.destroy(refusal.error));
      return;
    }
    const failure = refusal.toConnectError();
    if (method === 'PUT') {
      // Tells strangers and stalled clients to stop sending.
      const { code, reason } = refusal.error;
      const isUnwanted = code === 'UNAUTHENTICATED' || reason === 'UPLOAD_SLOW';
      if (isUnwanted && !('stream' in response)) response.setHeader('connection', 'close');
    }
    response.writeHead(codeToHttpStatus(failure.code), { 'content-type': 'application/json' });
    response.end(errorToJsonBytes(failure, undefined));
  }
}

export async function takeFile(
  { call, policyOf }: HttpContext<Files>,
  { pathname, searchParams }: URL,
  request: IncomingMessage,
): Promise<JsonValue> {
  const caller = await authenticate(call, policyOf(FileService.method.upload), 'cached');
  const offset = numberIn(searchParams, 'offset');
  const upload = { fileId: pathname.slice(filesPath.length), offset };
  const file = await call.limits.windows.upload(http2StreamOf(request), chunksOf(request), (chunks) =>
    call.chat.files.upload(caller, upload, chunks),
  );
  return toJson(UploadResponseSchema, create(UploadResponseSchema, { file: encodeFile(file) }));
}

async function send(
  context: HttpContext<Files>,
  { pathname, searchParams }: URL,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const opened = await open(context, pathname, searchParams);
  const { file, read } = opened;
  const headers = fileHeaders(file, searchParams.has('download'));
  // The content of a file never changes, but the right to see it does: browsers ask each time.
  if (request.headers['if-none-match'] === headers.etag) {
    response.writeHead(304, headers).end();
    return;
  }
  const range = rangeIn(request.headers.range, file.size);
  if (range === 'unsatisfiable') {
    response.writeHead(416, { 'content-range': `bytes */${file.size}` }).end();
    return;
  }
  const { from, to } = range ?? { from: 0, to: file.size };
  const writeHead = (): ServerResponse =>
    response.writeHead(range ? 206 : 200, {
      ...headers,
      'content-length': to - from,
      ...(range && { 'content-range': `bytes ${from}-${to - 1}/${file.size}` }),
    });
  if (request.method === 'HEAD' || from === to) {
    writeHead().end();
    return;
  }
  for await (const block of read(from, to)) {
    if (isDisconnected(request)) return;
    // The status waits for the first block, so that a file that cannot be read is refused with its reason.
    if (!response.headersSent) writeHead();
    await writeBlock(response, block);
  }
  response.end();
}

async function open(
  { call, policyOf }: HttpContext<Files>,
  path: string,
  query: URLSearchParams,
): Promise<OpenedFile> {
  const { files } = call.chat;
  const token = tokenIn(path);
  if (token !== undefined) return files.openLink(token);
  const caller = await authenticate(call, policyOf(FileService.method.download), 'current');
  const place = placeOf(path.slice(filesPath.length), {
    conversationId: query.get('conversation') ?? '',
    seq: numberIn(query, 'seq'),
    accountId: query.get('account') ?? '',
  });
  const size = query.get('preview');
  const preview = size === 'small' || size === 'large' ? decodePreview(previews[size]) : undefined;
  return files.open(caller, place, preview);
}

/** Resolves once the memory of the block can be used for the next one: it was sent, or the client has left. */
async function writeBlock(response: ServerResponse, block: Uint8Array): Promise<void> {
  await new Promise<void>((resolve) => {
    const done = (): void => {
      response.off('close', done);
      resolve();
    };
    response.on('close', done).write(block, done);
  });
}

/** 0 if it is missing. Throws REQUEST_MALFORMED. */
export function numberIn(query: URLSearchParams, name: string): number {
  const text = query.get(name) ?? '0';
  if (!/^\d{1,15}$/.test(text)) throw new ChatError('REQUEST_MALFORMED');
  return Number(text);
}

/**
 * The part that a `Range` header asks for (RFC 9110, 14.2). Undefined for everything: without the header, and for
 * forms that this server does not support, such as several ranges.
 */
function rangeIn(
  header: string | undefined,
  size: number,
): { readonly from: number; readonly to: number } | 'unsatisfiable' | undefined {
  const [, first = '', last = ''] = /^bytes=(\d{0,15})-(\d{0,15})$/.exec(header?.trim() ?? '') ?? [];
  if (first === '' && last === '') return undefined;
  // Without a first byte, it asks for the last ones.
  const from = first === '' ? Math.max(0, size - Number(last)) : Number(first);
  const to = first === '' || last === '' ? size : Math.min(size, Number(last) + 1);
  return from < to ? { from, to } : 'unsatisfiable';
}
