import type { DescMethod } from '@bufbuild/protobuf';
import type { UniversalServerRequest } from '@connectrpc/connect/protocol';
import { ChatError } from '../../chat/errors/chat-error.js';
import type { MemoryHold } from '../../rpc/limits/request-memory.js';
import { exceedsMaxTimer } from '../network/timeout-header.js';
import { maxRequestBytes, parseBinary, parseJson } from '../../rpc/parse-request.js';
import { Refusal } from '../../rpc/refusal.js';

type Format = {
  readonly json: boolean;
  /** Whether the message has an envelope: one byte of flags and four of length. */
  readonly enveloped: boolean;
  /** The header with the compression of the message. */
  readonly encoding: string;
};

/** Returns the bytes to decode, like `screenRequest`, once there is memory to parse them. Throws ConnectError. */
export type Screen = (bytes: Buffer, encoding: string | undefined, isJson: boolean) => Promise<Buffer>;

const envelopeBytes = 5;
const maxMessageBytes = envelopeBytes + maxRequestBytes;
const timeouts = [
  ['connect-timeout-ms', /^\d{1,10}$/],
  ['grpc-timeout', /^\d{1,8}[HMSmun]$/],
] as const;

/**
 * Checks the request while its body is read, so that errors have a reason (guarantee G10). Connect's own errors would
 * have none, but it returns errors of the body in the caller's protocol.
 */
export function explainable(
  request: UniversalServerRequest,
  { input }: DescMethod,
  hold: MemoryHold,
  screen: Screen,
): UniversalServerRequest {
  const format = formatOf(request.header.get('content-type') ?? '');
  // Connect refuses this request with an HTTP status.
  if (!format || request.method !== 'POST') return request;
  const header = new Headers(request.header);
  // `checked` handles these headers.
  for (const name of ['content-length', format.encoding]) header.delete(name);
  for (const [name, form] of timeouts) {
    const timeout = header.get(name) ?? '';
    if (!form.test(timeout) || exceedsMaxTimer(timeout)) header.delete(name);
  }
  return { ...request, header, body: checked(request, format, input, hold, screen) };
}

function formatOf(contentType: string): Format | undefined {
  const [, protocol = '', coding] =
    /^application\/(connect\+|grpc-web\+?)?(json|proto)? *(?:;.*)?$/i.exec(contentType) ?? [];
  const json = coding?.toLowerCase() === 'json';
  if (/^grpc-web/i.test(protocol)) return { json, enveloped: true, encoding: 'grpc-encoding' };
  if (coding === undefined) return undefined;
  if (protocol !== '') return { json, enveloped: true, encoding: 'connect-content-encoding' };
  return { json, enveloped: false, encoding: 'content-encoding' };
}

/** Reads the body as one uncompressed message. */
async function* checked(
  request: UniversalServerRequest,
  format: Format,
  input: DescMethod['input'],
  hold: MemoryHold,
  screen: Screen,
) {
  try {
    // The body is read first, because a client gets no answer if nothing of its request is read.
    const body = await read(request.body as AsyncIterable<Uint8Array>, hold);
    for (const [name, form] of timeouts) {
      const timeout = request.header.get(name);
      if (timeout !== null && !form.test(timeout)) throw new ChatError('REQUEST_MALFORMED');
    }
    const encoding = request.header.get(format.encoding) ?? 'identity';
    const { bytes, isCompressed } = format.enveloped
      ? open(body)
      : { bytes: body, isCompressed: encoding !== 'identity' };
    if (isCompressed && encoding === 'identity') throw new ChatError('REQUEST_MALFORMED');
    const message = await screen(bytes, isCompressed ? encoding : undefined, format.json);
    if (format.json) parseJson(input, message);
    else parseBinary(input, message);
    if (format.enveloped) yield envelopeHead(message.length);
    yield message;
  } catch (error) {
    if (error instanceof ChatError) throw new Refusal(error).toConnectError();
    throw error;
  }
}

async function read(body: AsyncIterable<Uint8Array>, hold: MemoryHold): Promise<Buffer> {
  const chunks = [];
  let length = 0;
  for await (const chunk of body) {
    length += chunk.length;
    if (length > maxMessageBytes) throw new ChatError('REQUEST_TOO_LARGE');
    chunks.push(chunk);
    hold.add(chunk.length);
  }
  return Buffer.concat(chunks);
}

function open(body: Buffer): { readonly bytes: Buffer; readonly isCompressed: boolean } {
  if (body.length < envelopeBytes) throw new ChatError('REQUEST_MALFORMED');
  const flags = body.readUInt8(0);
  const length = body.readUInt32BE(1);
  if (length > maxRequestBytes) throw new ChatError('REQUEST_TOO_LARGE');
  // Other flags do not belong to messages, and every method takes exactly one message.
  if (flags > 1 || body.length !== envelopeBytes + length) throw new ChatError('REQUEST_MALFORMED');
  return { bytes: body.subarray(envelopeBytes), isCompressed: flags === 1 };
}

function envelopeHead(length: number): Buffer {
  const head = Buffer.alloc(envelopeBytes);
  head.writeUInt32BE(length, 1);
  return head;
}
