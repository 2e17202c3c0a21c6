// A file over a link with a round trip of 80 ms, where flow control decides the rate. All protocols use TLS. Each
// transfer has a new connection, whose handshake is not timed, but the growth of its windows is.
import { randomBytes, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { connect } from 'node:http2';
import { Agent, request } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { createClient } from '@connectrpc/connect';
import { noLimits } from '../../harness/no-limits.js';
import { Server } from '../../harness/server.js';
import { AccountService } from '../../src/api/holdfast/v1/account_pb.js';
import { FileService } from '../../src/api/holdfast/v1/file_pb.js';
import { SessionService } from '../../src/api/holdfast/v1/session_pb.js';
import { GrpcTransports } from '../../src/client-node/grpc-transports.js';
import { grpcFileTransfer } from '../../src/client/files/grpc-file-transfer.js';
import { CertificateFolder } from '../../src/cluster/certs/certificate-folder.js';
import type { Figure, FigureOptions } from '../figure.js';
import { Row } from '../report/row.js';
import { packetPath, type DelayedPath } from '../testbed/delayed-path.js';
import { stopProgram } from '../testbed/node-program.js';
import { measured } from '../testbed/server.js';

export const roundTrip = 80;
const sizes = { full: 50_000_000, medium: 50_000_000, small: 5_000_000 };
/** Bytes. The window of a download over HTTP/2 is up to the client, and this one leaves the limit to the server. */
const clientWindow = 64 * 1_024 * 1_024;
const credentials = { username: 'ann', password: 'correct horse' };
/** As large as those that the command line sends on a fast link. */
const chunk = randomBytes(512 * 1_024);

type Target = {
  /** HOST:PORT by the delayed path. */
  readonly web: string;
  readonly grpc: string;
  readonly ca: Buffer;
  readonly headers: Readonly<Record<string, string>>;
  readonly size: number;
};

interface Link {
  upload(fileId: string): Promise<unknown>;
  /** Resolves to the number of bytes. */
  download(fileId: string): Promise<number>;
  close(): void;
}

export const longLink: Figure = {
  id: 'long-link',
  title: 'A file of 50 MB at a round trip of 80 ms',
  about: 'over HTTP/2 and gRPC, against HTTP/1.1',
  onlyWhenNamed: true,
  measure: async (_, options) => measureOver(await packetPath(roundTrip), options),
};

export async function measureOver(path: DelayedPath, { rounds, size }: FigureOptions): Promise<Row[]> {
  const folder = await mkdtemp(join(tmpdir(), 'holdfast-bench-'));
  const transports = new GrpcTransports();
  const reach = async (way: 'direct' | 'delayed', address: string): Promise<string> =>
    `127.0.0.1:${await path[way](Number(address.replace(/.*:/, '')))}`;
  let server: Server | undefined;
  try {
    const certificates = new CertificateFolder(join(folder, 'certs'));
    const [made] = await certificates.init([['node.test']]);
    const ca = await readFile(certificates.authorityPath);
    const tls = { cert: made?.certificate, key: made?.key };
    server = new Server({
      ...measured,
      folder,
      wrapper: path.wrapper,
      config: { host: path.host, limits: noLimits, tls },
    });
    await server.start();
    const direct = transports.secure({ ca })(await reach('direct', server.address));
    await createClient(AccountService, direct).createAccount(credentials);
    const { token } = await createClient(SessionService, direct).login(credentials);
    const headers = { authorization: `Bearer ${token}` };
    const [web, grpc] = [await reach('delayed', server.webAddress), await reach('delayed', server.address)];
    const target = { web, grpc, ca, headers, size: sizes[size] };
    const files = createClient(FileService, direct);
    return await compare(rounds, async (open) => {
      const query = { name: 'bench', clientFileId: randomUUID(), size: BigInt(target.size) };
      const fileId = (await files.createFile(query, { headers })).file?.id ?? '';
      const upload = await rateOf(await open(target), target.size, (link) => link.upload(fileId));
      const download = await rateOf(await open(target), target.size, async (link) => {
        if ((await link.download(fileId)) !== target.size) throw new Error('the file is not complete');
      });
      await files.deleteFile({ fileId }, { headers });
      return { upload, download };
    });
  } finally {
    transports.close();
    if (server) await stopProgram(server);
    await path.close();
    await rm(folder, { recursive: true });
  }
}

async function compare(
  rounds: number,
  transfer: (open: (target: Target) => Promise<Link>) => Promise<Record<'upload' | 'download', number>>,
): Promise<Row[]> {
  const row = (name: string): Row =>
    new Row({ name, unit: 'MB/s', floor: 'over HTTP/1.1', aims: [{ of: 'median', atLeast: 0.7 }] });
  const protocols = Object.entries({ 'HTTP/2': openHttp2, gRPC: openGrpc }).map(([name, open]) => ({
    open,
    upload: row(`uploading over ${name}`),
    download: row(`downloading over ${name}`),
  }));
  // Warms the programs up.
  for (const open of [openHttp1, openHttp2, openGrpc]) await transfer(open);
  for (let round = 0; round < rounds; round += 1) {
    const baseline = await transfer(openHttp1);
    for (const { open, upload, download } of protocols) {
      const rates = await transfer(open);
      upload.add(rates.upload, baseline.upload);
      download.add(rates.download, baseline.download);
    }
  }
  return protocols.flatMap(({ upload, download }) => [upload, download]);
}

/** In MB/s. Closes the link. */
async function rateOf(link: Link, size: number, act: (link: Link) => Promise<unknown>): Promise<number> {
  const begin = performance.now();
  await act(link).finally(() => link.close());
  return size / 1_000 / (performance.now() - begin);
}

async function openHttp1({ web, ca, headers, size }: Target): Promise<Link> {
  const agent = new Agent({ ca, keepAlive: true, maxSockets: 1 });
  const send = async (method: string, path: string, bytes = 0): Promise<number> => {
    const outgoing = request(`https://${web}${path}`, { agent, method, headers });
    contentOf(bytes).pipe(outgoing.setHeader('content-length', bytes));
    const [response] = (await once(outgoing, 'response')) as [IncomingMessage];
    return lengthOf(response);
  };
  return httpLink(send, size, () => agent.destroy());
}

async function openHttp2({ web, ca, headers, size }: Target): Promise<Link> {
  const session = connect(`https://${web}`, { ca, settings: { initialWindowSize: clientWindow } });
  await once(session, 'connect');
  session.setLocalWindowSize(clientWindow);
  const send = async (method: string, path: string, bytes = 0): Promise<number> => {
    const stream = session.request({ ...headers, ':method': method, ':path': path });
    if (bytes > 0) contentOf(bytes).pipe(stream);
    return lengthOf(stream);
  };
  return httpLink(send, size, () => session.close());
}

async function httpLink(
  send: (method: string, path: string, bytes?: number) => Promise<number>,
  size: number,
  close: () => void,
): Promise<Link> {
  await send('GET', '/healthz');
  return {
    upload: (fileId) => send('PUT', `/files/${fileId}?offset=0`, size),
    download: (fileId) => send('GET', `/files/${fileId}`),
    close,
  };
}

/** With the client library, as the command line uses it. */
async function openGrpc({ grpc: address, ca, headers, size }: Target): Promise<Link> {
  const transports = new GrpcTransports();
  const server = { address, headers, transport: transports.secure({ ca })(address) };
  await createClient(AccountService, server.transport).getAccount({ username: 'ann' }, { headers });
  const part = { offset: 0, signal: new AbortController().signal };
  const content = { size, read: () => contentOf(size) };
  return {
    upload: (fileId) =>
      grpcFileTransfer.upload(server, { ...part, fileId, content, onSent: () => undefined }),
    download: (fileId) => lengthOf(grpcFileTransfer.download(server, { ...part, place: { fileId } })),
    close: () => transports.close(),
  };
}

function contentOf(size: number): Readable {
  const length = Math.ceil(size / chunk.length);
  return Readable.from(Array.from({ length }, (_, i) => chunk.subarray(0, size - i * chunk.length)));
}

async function lengthOf(chunks: AsyncIterable<Uint8Array>): Promise<number> {
  let bytes = 0;
  for await (const { length } of chunks) bytes += length;
  return bytes;
}
