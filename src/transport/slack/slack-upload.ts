import type { IncomingMessage } from 'node:http';
import { PassThrough, Readable } from 'node:stream';
import { Busboy } from '@fastify/busboy';
import { ChatError } from '../../chat/errors/chat-error.js';
import type { Chat } from '../../features/create-chat.js';
import { fileReasons } from '../../features/messaging/files/reasons.js';
import type { RequestContext } from '../../rpc/request-context.js';
import { chunksOf, http2StreamOf } from '../../rpc/http/request-stream.js';

/** Stores the content that is sent to an `upload_url`. Its token is all the login that some of Slack's clients send. */
export async function takeUpload(
  call: RequestContext<Chat>,
  token: string,
  request: IncomingMessage,
): Promise<object> {
  const { files } = call.chat;
  const { caller, fileId } = await call.time.apply('read', async () => files.openUploadLink(token));
  call.limits.call(caller.sessionId);
  const file = await call.limits.windows.upload(http2StreamOf(request), contentOf(request), async (chunks) =>
    files.upload(caller, { fileId, offset: 0 }, chunks),
  );
  if (!file.complete) throw new ChatError(fileReasons.FILE_LENGTH_WRONG);
  return {};
}

async function* contentOf(request: IncomingMessage): AsyncGenerator<Buffer> {
  const type = request.headers['content-type'] ?? '';
  try {
    yield* /^multipart\/form-data/i.test(type) ? firstFile(type, chunksOf(request)) : chunksOf(request);
  } catch (cause) {
    throw new ChatError('REQUEST_MALFORMED', { cause });
  }
}

/** Streams the first part of a form that is a file or has the name `body`. */
async function* firstFile(type: string, chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const parser = new Busboy({
    headers: { 'content-type': type },
    isPartAFile: (name, _, filename) => name === 'body' || filename !== undefined,
    limits: { files: 1, fields: 0, parts: 20 },
  });
  const source = Readable.from(chunks, { objectMode: false });
  const content = new PassThrough();
  const fail = (cause: unknown): void => void content.destroy(new Error('the form is incomplete', { cause }));
  parser.on('file', (_, file) => void file.on('error', fail).pipe(content));
  parser.on('error', fail).on('finish', () => void content.end());
  source.on('error', fail).pipe(parser);
  try {
    yield* content as AsyncIterable<Buffer>;
  } finally {
    source.destroy();
  }
}
