import { once } from 'node:events';
import { connect, type ClientHttp2Session, type ClientHttp2Stream } from 'node:http2';
import { pino } from 'pino';
import { describe, expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../../harness/deadline.js';
import { makeCertificate } from '../../../test/testkit/server/certificates.js';
import { UploadRequestSchema } from '../../api/holdfast/v1/file_pb.js';
import { defaultLimits } from '../../config/limits-config.js';
import { bytesField } from '../../rpc/codec/data-bytes.js';
import { GrpcServer } from '../grpc/grpc-server.js';
import type { WebFiles } from './web-files.js';
import { WebServer } from './web-server.js';
import { Certificates } from '../network/certificates.js';
import { fileRoutes } from '../../features/messaging/files/routes.js';
import type { ServerContext } from '../../rpc/request-context.js';
import { RequestLog } from '../../rpc/request-log.js';
import { ReceiveWindows, baseWindow } from '../../rpc/limits/receive-windows.js';
import { RequestLimits } from '../../rpc/limits/request-limits.js';
import { RequestMemory } from '../../rpc/limits/request-memory.js';

const mebibyte = 1_024 * 1_024;
const budget = 4 * mebibyte;
const logger = pino({ level: 'silent' });
const never = new Promise<never>(() => undefined);
/** A request of gRPC with 64 KiB of a file. */
const message = Buffer.concat([
  Buffer.alloc(5),
  bytesField(UploadRequestSchema.field.data.number, Buffer.alloc(65_536)),
]);
message.writeUInt32BE(message.length - 5, 1);

/** Discards the uploads with the token `valid`. The check of any other token never ends, so nothing of those is read. */
const chat = {
  sessions: { authenticate: async (token: string) => (token === 'valid' ? { sessionId: 's' } : never) },
  files: {
    upload: async (_: unknown, __: unknown, content: AsyncIterable<Buffer>) => {
      const chunks = content[Symbol.asyncIterator]();
      while (!(await chunks.next()).done);
      throw new Error('nothing is stored');
    },
  },
};

const windowOf = (session: ClientHttp2Session): number => session.remoteSettings.initialWindowSize ?? 0;

describe.each([
  [
    'gRPC',
    { ':method': 'POST', ':path': '/holdfast.v1.FileService/Upload', 'content-type': 'application/grpc' },
  ],
  ['web', { ':method': 'PUT', ':path': '/files/f' }],
])('the %s port', (kind, headers) => {
  async function start(): Promise<{ memory: RequestMemory; open: () => Promise<ClientHttp2Session> }> {
    const memory = new RequestMemory(6 * mebibyte);
    const windows = new ReceiveWindows(memory, budget);
    const limits = Object.assign(new RequestLimits(defaultLimits, Date.now, memory), { windows });
    const base = { limits, chat, addresses: { servers: [], webServers: [] } } as unknown as ServerContext;
    const certificates = await Certificates.open(await makeCertificate(), logger);
    certificates.close();
    const server =
      kind === 'web'
        ? new WebServer(
            fileRoutes,
            {} as WebFiles,
            base,
            new RequestLog(logger),
            logger,
            undefined,
            certificates,
          )
        : new GrpcServer(fileRoutes, base, new RequestLog(logger), undefined, certificates);
    onTestFinished(() => server.close(0));
    const url = `https://127.0.0.1:${await server.listen('127.0.0.1', 0)}`;
    const open = async (): Promise<ClientHttp2Session> => {
      const session = connect(url, { ca: certificates.current.ca, maxSessionMemory: 100 });
      onTestFinished(() => session.destroy());
      await once(
        session.on('error', () => undefined),
        'remoteSettings',
      );
      return session;
    };
    return { memory, open };
  }

  /** Sends as much as the windows allow, until `isDone`. */
  function upload(session: ClientHttp2Session, token: string, isDone = () => false): ClientHttp2Stream {
    const stream = session.request({ ...headers, authorization: `Bearer ${token}` });
    const write = (): void => {
      if (!isDone() && !stream.closed && !stream.destroyed) stream.write(message, () => setImmediate(write));
    };
    write();
    return stream.on('error', () => undefined).resume();
  }

  async function uploadUntil(session: ClientHttp2Session, window: number): Promise<ClientHttp2Stream> {
    let reached = false;
    const stream = upload(session, 'valid', () => (reached ||= windowOf(session) === window));
    await eventually(`the window is ${window}`, () => reached);
    return stream;
  }

  it('shares a budget among uploads, and takes it back however they end', async () => {
    const { open } = await start();
    const [first, second, third] = [await open(), await open(), await open()];
    const stream = await uploadUntil(first, budget / 2);
    await eventually(
      "the connection's window is open",
      () => (first.state.remoteWindowSize ?? 0) > baseWindow,
    );
    await uploadUntil(second, budget / 4);
    await uploadUntil(second, budget / 8);
    second.destroy();
    stream.end();
    await eventually('the window is small again', () => windowOf(first) === baseWindow);
    await uploadUntil(third, budget / 2);
  });

  it('keeps the window small before authentication, and cuts off who fills too many', async () => {
    const { open, memory } = await start();
    const session = await open();
    upload(session, 'unchecked');
    await eventually('the window is full', () => memory.bytes > baseWindow / 2);
    await new Promise((resolve) => session.ping(resolve));
    expect(windowOf(session)).toBe(baseWindow);
    for (let i = 0; i < 50; i += 1) upload(session, 'unchecked');
    await eventually('it is cut off', () => memory.cutOff === 1 && memory.bytes === 0);
  });

  it('counts what other streams leave unread in the window of an upload', async () => {
    const { open, memory } = await start();
    const session = await open();
    await uploadUntil(session, budget / 2);
    for (let i = 0; i < 5; i += 1) upload(session, 'unchecked');
    await eventually('it is cut off', () => memory.cutOff === 1 && memory.bytes === 0);
  });
});
