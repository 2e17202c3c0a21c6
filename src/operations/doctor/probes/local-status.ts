import { connect } from 'node:net';
import { Code, ConnectError, createClient, type Transport } from '@connectrpc/connect';
import { createGrpcTransport } from '@connectrpc/connect-node';
import {
  CertificateService,
  type ListCertificatesResponse,
} from '../../../api/holdfast/internal/v1/certificate_pb.js';
import { ClusterService, type GetStatusResponse } from '../../../api/holdfast/v1/cluster_pb.js';
import { DeferringSessionManager } from '../../../platform/http2/deferring-session-manager.js';
import { operatorSocketIn } from '../../operator/operator-client.js';
import { Unavailable, attempt } from './attempt.js';

export const stopped = new Unavailable('the server is not running');
/** etcd responds only once it has reached a majority after its start. */
export const waiting = new Unavailable('the node is waiting for a majority');
export const forbidden = new Unavailable('the data folder belongs to another user');

export async function readLocalStatus(
  folder: string,
  timeout: number,
): Promise<GetStatusResponse | Unavailable> {
  return ask(folder, timeout, async (transport, signal) =>
    createClient(ClusterService, transport).getStatus({ probeRaftPort: true }, { signal }),
  );
}

export async function readAcmeStatus(
  folder: string,
  timeout: number,
): Promise<ListCertificatesResponse | Unavailable> {
  return ask(folder, timeout, async (transport, signal) =>
    createClient(CertificateService, transport).listCertificates({}, { signal }),
  );
}

/** Asks the server with this data folder, through its socket. */
export async function ask<T>(
  folder: string,
  timeout: number,
  request: (transport: Transport, signal: AbortSignal) => Promise<T>,
): Promise<T | Unavailable> {
  const socket = await operatorSocketIn(folder).catch((error: unknown) =>
    ((error as Error).cause as NodeJS.ErrnoException | undefined)?.code === 'EACCES' ? forbidden : stopped,
  );
  if (socket instanceof Unavailable) return socket;
  const baseUrl = 'http://localhost';
  const sessionManager = new DeferringSessionManager(
    baseUrl,
    {},
    { createConnection: () => connect(socket.path) },
  );
  const transport = createGrpcTransport({ baseUrl, sessionManager });
  // The server itself waits for its etcd and for other nodes.
  const status = await attempt(2 * timeout, async (signal) =>
    request(transport, signal).catch((error: unknown) => {
      // Errors of the connection have the same code, but no details.
      const { code, details } = ConnectError.from(error);
      if (code === Code.Unavailable && details.length > 0) return waiting;
      throw error;
    }),
  );
  sessionManager.abort();
  await socket.close();
  return status instanceof Unavailable && status !== waiting
    ? new Unavailable(`the status request failed (${status.reason})`)
    : status;
}
