import type { X509Certificate } from 'node:crypto';
import { lookup } from 'node:dns/promises';
import { once } from 'node:events';
import { request, type IncomingMessage } from 'node:http';
import { connect, isIP, type LookupFunction, type Socket } from 'node:net';
import { TLSSocket, checkServerIdentity, connect as connectTls } from 'node:tls';
import { fromJsonString } from '@bufbuild/protobuf';
import {
  ClusterService,
  PingResponseSchema,
  type PingResponse,
} from '../../../api/holdfast/v1/cluster_pb.js';
import { isForeign } from '../../../cluster/etcd-supervisor/listen-address.js';
import { hostOf } from '../../../transport/network/bind-address.js';
import { attempt, type Unavailable } from './attempt.js';

const maxResponseBytes = 4_096;

export type Endpoint = {
  readonly host: string;
  readonly port: number;
  /** The name that the certificate must have. Undefined: plain text. */
  readonly tlsName?: string | undefined;
  /** Trusted instead of the public authorities. */
  readonly ca?: Buffer | undefined;
};

export type Handshake = {
  readonly certificate?: X509Certificate | undefined;
  /** OpenSSL's code for why the certificate is not accepted. */
  readonly distrust?: string | undefined;
};

/** `ping`: undefined if the response is not Holdfast's. */
export type WebResponse = Handshake & { readonly status: number; readonly ping: PingResponse | undefined };

/** The port of a URL at one of its IP addresses. */
export function endpointOf({ protocol, hostname, port }: URL, host: string): Endpoint {
  const isSecure = protocol === 'https:';
  return {
    host,
    port: Number(port) || (isSecure ? 443 : 80),
    tlsName: isSecure ? hostOf(hostname) : undefined,
  };
}

/** Probes that send no secret, and so can go on after a certificate that is not valid. None throws. */
export class Network {
  /** `timeout`: milliseconds for each probe. `lookup`: how `connect` finds a host; `resolve` always asks the system. */
  constructor(
    readonly timeout: number,
    private readonly lookup?: LookupFunction,
  ) {}

  async resolve(name: string): Promise<string[] | Unavailable> {
    return attempt(this.timeout, async () => [
      ...new Set((await lookup(name, { all: true, order: 'ipv4first' })).map(({ address }) => address)),
    ]);
  }

  /** Whether this machine has the IP address. */
  async isOwn(address: string): Promise<boolean> {
    return !(await isForeign(address));
  }

  async connect(endpoint: Endpoint): Promise<Handshake | Unavailable> {
    return attempt(this.timeout, async (signal) => handshakeOf(await open(endpoint, signal, this.lookup)));
  }

  /** Follows no redirect. */
  async ping(url: URL, endpoint: Endpoint): Promise<WebResponse | Unavailable> {
    return attempt(this.timeout, async (signal) => {
      const socket = await open(endpoint, signal);
      const handshake = handshakeOf(socket);
      const response = await new Promise<IncomingMessage>((resolve, reject) => {
        const path = `/${ClusterService.typeName}/${ClusterService.method.ping.name}`;
        const headers = { host: url.host, 'content-type': 'application/json' };
        request({ createConnection: () => socket, method: 'POST', path, headers }, resolve)
          .on('error', reject)
          .end('{}');
      });
      const { statusCode: status = 0 } = response;
      return { ...handshake, status, ping: status === 200 ? await readPing(response) : undefined };
    });
  }
}

async function open(
  { host, port, tlsName, ca }: Endpoint,
  signal: AbortSignal,
  lookup?: LookupFunction,
): Promise<Socket> {
  const socket =
    tlsName === undefined
      ? connect({ host, port, lookup })
      : connectTls({
          host,
          port,
          lookup,
          ca,
          rejectUnauthorized: false,
          ...(isIP(tlsName) === 0 && { servername: tlsName }),
          checkServerIdentity: (_, certificate) => checkServerIdentity(tlsName, certificate),
        });
  socket.on('error', () => undefined);
  signal.addEventListener('abort', () => socket.destroy());
  await once(socket, tlsName === undefined ? 'connect' : 'secureConnect');
  return socket;
}

function handshakeOf(socket: Socket): Handshake {
  if (!(socket instanceof TLSSocket)) return {};
  return {
    certificate: socket.getPeerX509Certificate(),
    distrust: socket.authorized ? undefined : String(socket.authorizationError),
  };
}

async function readPing(response: IncomingMessage): Promise<PingResponse | undefined> {
  let body = '';
  for await (const chunk of response) {
    body += String(chunk);
    if (body.length > maxResponseBytes) return undefined;
  }
  try {
    return fromJsonString(PingResponseSchema, body, { ignoreUnknownFields: true });
  } catch {
    return undefined;
  }
}
