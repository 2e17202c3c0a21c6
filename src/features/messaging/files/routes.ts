import { create, toBinary, type MessageInitShape } from '@bufbuild/protobuf';
import {
  DownloadResponseSchema,
  FileService,
  UploadRequestSchema,
  type UploadRequest,
} from '../../../api/holdfast/v1/file_pb.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import type { OpenedFile } from './files.js';
import { decodeFileKind } from '../../../wire/content.js';
import { cachedSession, session } from '../../../rpc/auth/policies.js';
import { decodeSeq } from '../../../rpc/codec/decode.js';
import { encodeFile } from '../../../rpc/codec/encode-files.js';
import { bytesField } from '../../../rpc/codec/data-bytes.js';
import { linkPath } from './file-paths.js';
import { generatorStream } from '../../../rpc/generator-stream.js';
import { maxRequestBytes, parseBinary } from '../../../rpc/parse-request.js';
import { stream, unary, upload, type Routes } from '../../../rpc/route.js';
import { decodePlace, decodePreview, encodeSentFiles } from './file-codec.js';
import type { FileStore } from './file-store.js';

const { method } = FileService;

type Answer = MessageInitShape<typeof DownloadResponseSchema>;

/** A request has up to 1 MiB of data beside its other fields. */
const maxBytes = maxRequestBytes + 1_024;

export const fileRoutes: Routes<{ readonly files: FileStore }> = [
  unary(
    method.createFile,
    'change',
    { ...session, bots: 'write', withoutCreator: 'open', breakGlass: true },
    async (call, request, caller) => {
      const { name, clientFileId, keepDetails } = request;
      const kind = request.kind && (decodeFileKind(request.kind) ?? ({ type: 'ordinary' } as const));
      const file = { name, size: decodeSeq(request.size), clientFileId, keepDetails, kind };
      return { file: encodeFile(await call.chat.files.create(caller, file)) };
    },
  ),

  upload(
    method.upload,
    { ...cachedSession, bots: 'write', withoutCreator: 'open', uncounted: true, breakGlass: true },
    async (call, requests, caller) => {
      const messages = parsed(requests);
      const first = await messages.next();
      if (first.done) throw new ChatError('REQUEST_MALFORMED');
      const { fileId, offset, data } = first.value;
      const content = dataOf(data, messages);
      const file = await call.chat.files.upload(caller, { fileId, offset: decodeSeq(offset) }, content);
      return { file: encodeFile(file) };
    },
  ),

  unary(
    method.getFile,
    'read',
    { ...session, bots: 'read', breakGlass: true },
    async (call, request, caller) => {
      return { file: encodeFile(await call.chat.files.get(caller, decodePlace(request.place))) };
    },
  ),

  stream(
    method.download,
    { ...session, bots: 'read', breakGlass: true, priority: 'exempt', bulk: true },
    async (call, request, caller) => {
      const { place, preview, offset, length } = request;
      const opened = await call.chat.files.open(caller, decodePlace(place), decodePreview(preview));
      const from = Math.min(decodeSeq(offset), opened.file.size);
      const to = length === 0n ? opened.file.size : Math.min(from + decodeSeq(length), opened.file.size);
      return { items: generatorStream(answers(opened, from, to)) };
    },
    (answer: Answer) => answer,
    // Field `data`. Most answers have nothing else.
    (answer) => (answer.data ? bytesField(2, answer.data) : encodeHead(answer)),
  ),

  unary(
    method.createFileLink,
    'read',
    { ...session, bots: 'read', breakGlass: true },
    async (call, request, caller) => {
      const { token, expireTime } = await call.chat.files.createLink(caller, decodePlace(request.place));
      return { path: linkPath(token), expireTime };
    },
  ),

  unary(
    method.deleteFile,
    'change',
    { ...session, bots: 'write', breakGlass: true },
    async (call, request, caller) => {
      await call.chat.files.delete(caller, request.fileId);
      return {};
    },
  ),

  unary(
    method.listFiles,
    'read',
    { ...session, bots: 'read', breakGlass: true },
    async (call, request, caller) => {
      const { items, nextPageToken } = await call.chat.files.list(caller, request);
      return { messages: items.map(encodeSentFiles), nextPageToken };
    },
  ),
];

function encodeHead(answer: Answer): Buffer {
  return Buffer.from(toBinary(DownloadResponseSchema, create(DownloadResponseSchema, answer)));
}

async function* answers(
  { file, read }: OpenedFile,
  from: number,
  to: number,
): AsyncGenerator<Answer, undefined> {
  yield { file: encodeFile(file) };
  for await (const data of read(from, to)) yield { data };
}

async function* parsed(requests: AsyncIterable<Buffer>): AsyncGenerator<UploadRequest, undefined> {
  for await (const bytes of requests) yield parseBinary(UploadRequestSchema, bytes, maxBytes);
}

async function* dataOf(first: Uint8Array, rest: AsyncIterable<UploadRequest>): AsyncGenerator<Uint8Array> {
  if (first.length > 0) yield first;
  for await (const { data } of rest) if (data.length > 0) yield data;
}
