// Fails when a new version of grpc-js changes something undocumented that the server relies on.
import { once } from 'node:events';
import { readFileSync, readdirSync } from 'node:fs';
import { connect, type IncomingHttpHeaders, type OutgoingHttpHeaders } from 'node:http2';
import { createServer, type AddressInfo, type Socket } from 'node:net';
import {
  Client,
  Metadata,
  ServerCredentials,
  credentials,
  status,
  type ServerDuplexStream,
  type ServerWritableStream,
  type ServiceError,
  type UntypedHandleCall,
} from '@grpc/grpc-js';
import { expect, it, onTestFinished, vi } from 'vitest';
import { setHighWaterMark } from '../../rpc/limits/receive-windows.js';
import {
  createHookedServer,
  installFramer,
  prefixBytes,
  streamOf,
  type ServerHooks,
} from './grpc-internals.js';

type Handler = (call: ServerWritableStream<Buffer, Buffer> & ServerDuplexStream<Buffer, Buffer>) => void;

const same = (bytes: Buffer) => bytes;
const codec = {
  requestSerialize: same,
  requestDeserialize: same,
  responseSerialize: same,
  responseDeserialize: same,
};
const echo: Handler = (call) => void call.write(call.request, () => call.end());

function frame(text: string, compressed = 0): Buffer {
  const prefix = Buffer.alloc(prefixBytes, compressed);
  prefix.writeUInt32BE(text.length, 1);
  return Buffer.concat([prefix, Buffer.from(text)]);
}

async function listen(accept: (socket: Socket) => void): Promise<string> {
  const port = createServer(accept).listen(0, '127.0.0.1');
  onTestFinished(() => void port.close());
  await once(port, 'listening');
  return `127.0.0.1:${(port.address() as AddressInfo).port}`;
}

async function start(
  hooks: Partial<ServerHooks> = {},
  handler = echo,
  kind = { requestStream: false, responseStream: true },
) {
  const server = createHookedServer(
    { 'grpc.max_receive_message_length': 100, 'grpc.max_concurrent_streams': 7 },
    {
      initialWindowSize: 123_456,
      onStream: () => undefined,
      decompress: () => Promise.resolve(Buffer.from('plain')),
      mapStatus: (original) => original,
      unknownMethod: () => ({ code: status.UNIMPLEMENTED, details: '' }),
      ...hooks,
    },
  );
  onTestFinished(() => server.forceShutdown());
  server.addService(
    { method: { path: '/test/Method', ...kind, ...codec } },
    { method: handler as UntypedHandleCall },
  );
  const injector = server.createConnectionInjector(ServerCredentials.createInsecure());
  const address = await listen((socket) => injector.injectConnection(socket));
  const session = connect(`http://${address}`);
  onTestFinished(() => session.destroy());
  await once(session, 'remoteSettings');
  const send = async (body: Buffer, extra: OutgoingHttpHeaders = {}) => {
    const stream = session.request({
      ':method': 'POST',
      ':path': '/test/Method',
      'content-type': 'application/grpc',
      ...extra,
    });
    const headers: IncomingHttpHeaders = {};
    const chunks: Buffer[] = [];
    for (const event of ['response', 'trailers'])
      stream.on(event, (more) => void Object.assign(headers, more));
    await once(stream.on('data', (chunk: Buffer) => chunks.push(chunk)).end(body), 'close');
    return { headers, body: Buffer.concat(chunks) };
  };
  return { address, session, send };
}

function refusal() {
  const metadata = new Metadata();
  metadata.set('reason', 'ours');
  return { code: status.ABORTED, details: 'no', metadata };
}
const refused = { 'grpc-status': String(status.ABORTED), 'grpc-message': 'no', reason: 'ours' };

it('announces the window beside the settings of the library', async () => {
  const { session } = await start();
  expect(session.remoteSettings).toMatchObject({ initialWindowSize: 123_456, maxConcurrentStreams: 7 });
});

it.each([
  { requestStream: false, responseStream: false },
  { requestStream: false, responseStream: true },
  { requestStream: true, responseStream: false },
  { requestStream: true, responseStream: true },
])('shows the stream before the deadline is read, and finds it from the handler: %o', async (kind) => {
  const onStream = vi.fn<ServerHooks['onStream']>((_, headers) => delete headers['grpc-timeout']);
  const handler = vi.fn<Handler>((call) => {
    const stream = streamOf(call);
    stream.respond({}, { endStream: true });
    return [stream === onStream.mock.lastCall?.[0], call.getDeadline()];
  });
  const { send } = await start({ onStream }, handler, kind);
  await send(frame('a'), { 'grpc-timeout': '1H' });
  expect(handler).toHaveReturnedWith([true, Infinity]);
});

it('replaces the status of an unknown method', async () => {
  const { send } = await start({ unknownMethod: refusal });
  expect((await send(frame('a'), { ':path': '/test/Other' })).headers).toMatchObject(refused);
});

it.each([
  ['a large message', frame('a'.repeat(101)), {}, status.RESOURCE_EXHAUSTED],
  ['no message', Buffer.alloc(0), {}, status.UNIMPLEMENTED],
  ['an incomplete message', frame('ab').subarray(0, -1), {}, status.UNIMPLEMENTED],
  ['two messages', Buffer.concat([frame('a'), frame('b')]), {}, status.UNIMPLEMENTED],
  ['a malformed timeout', frame('a'), { 'grpc-timeout': 'soon' }, status.INTERNAL],
])("replaces the library's status for %s", async (_, body, headers, code) => {
  const mapStatus = vi.fn<ServerHooks['mapStatus']>(refusal);
  const { send } = await start({ mapStatus });
  expect((await send(body, headers)).headers).toMatchObject(refused);
  expect(mapStatus.mock.calls[0]?.[0].code).toBe(code);
});

it.each(['gzip', 'deflate', 'unknown'])('takes over the decompression of %s', async (name) => {
  const { send } = await start({
    decompress: (bytes, encoding, { id }) => Promise.resolve(Buffer.from([bytes, encoding, id].join())),
  });
  expect((await send(frame('a', 1), { 'grpc-encoding': name })).body).toEqual(frame(`a,${name},1`));
  expect((await send(frame('a'), { 'grpc-encoding': name })).body).toEqual(frame('a'));
});

it('sends the status with which the decompression fails', async () => {
  const { send } = await start({
    decompress: () => Promise.reject(Object.assign(new Error('no'), refusal())),
  });
  expect((await send(frame('a', 1), { 'grpc-encoding': 'gzip' })).headers).toMatchObject(refused);
});

it('frames a message only when the previous one has left the shared buffer', async () => {
  // Larger than the client's window, so that each frame has to wait.
  const large = (letter: string) => frame(letter.repeat(200_000));
  const create = vi.fn(() => {
    const shared = large(' ');
    return (message: Buffer) => (message.length === 1 ? shared.fill(message, prefixBytes) : undefined);
  });
  const { send } = await start({}, (call) => {
    for (const text of ['a', 'b', 'as usual', 'c']) {
      installFramer(call, create);
      call.write(Buffer.from(text));
    }
    call.end();
  });
  const { body } = await send(frame(''));
  expect(body.equals(Buffer.concat([large('a'), large('b'), frame('as usual'), large('c')]))).toBe(true);
  expect(create).toHaveBeenCalledOnce();
});

it('hands over an upload as a stream of messages whose buffer can be limited', async () => {
  const handler = vi.fn<Handler>((call) => {
    setHighWaterMark(call, 2);
    streamOf(call).respond({}, { endStream: true });
    return [call.readableObjectMode, call.readableHighWaterMark];
  });
  const { send } = await start({}, handler, { requestStream: true, responseStream: false });
  await send(frame('a'));
  expect(handler).toHaveReturnedWith([true, 2]);
});

it('has the error texts that the etcd client and the peer monitor read', async () => {
  const detailsOf = async (address: string, deadline: number) => {
    const client = new Client(address, credentials.createInsecure(), { 'grpc.enable_http_proxy': 0 });
    onTestFinished(() => client.close());
    const error = await new Promise<ServiceError | null>((resolve) => {
      client.makeUnaryRequest('/test/Method', same, same, Buffer.alloc(0), { deadline }, resolve);
    });
    return error?.details;
  };
  const closing = await listen((socket) => socket.destroy());
  expect(await detailsOf(closing, Infinity)).toMatch(/^No connection established.*Last error: /);
  const silent = await start({}, () => undefined);
  expect(await detailsOf(silent.address, Date.now())).toMatch(/^Deadline exceeded/);
});

it('is the only source file that names these private parts', () => {
  const source = new URL('../../', import.meta.url);
  const parts =
    /grpc-js\/|commonServerOptions|_streamHandler|_respondWithError|\.(serialize|decompress)Message\b/;
  const files = readdirSync(source, { recursive: true, encoding: 'utf8' }).filter(
    (file) => /(?<!\.test)\.ts$/.test(file) && parts.test(readFileSync(new URL(file, source), 'utf8')),
  );
  expect(files).toEqual(['transport/grpc/grpc-internals.ts']);
});
