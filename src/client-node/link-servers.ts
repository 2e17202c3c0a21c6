import { createClient } from '@connectrpc/connect';
import { createConnectTransport } from '@connectrpc/connect-node';
import { ClusterService } from '../api/holdfast/v1/cluster_pb.js';
import { isLocal, parseServer } from './connection-security.js';

/** The web address of a link. Undefined for a bare code. */
export function linkOrigin(link: string): URL | undefined {
  return /^https?:\/\//i.test(link) && URL.canParse(link) ? new URL(new URL(link).origin) : undefined;
}

/**
 * Asks a web address for its workspace's gRPC ports, and returns them as for --server. They get the scheme of the web
 * address, so an https link never leads to plain text. Throws ConnectError.
 */
export async function findServersOf(
  origin: URL,
  ca: Buffer | undefined,
  timeoutMs: number,
): Promise<string[]> {
  const nodeOptions = { agent: false, ...(ca && { ca }) };
  const transport = createConnectTransport({ baseUrl: origin.origin, httpVersion: '1.1', nodeOptions });
  const { servers } = await createClient(ClusterService, transport).ping(
    { listServers: true },
    { timeoutMs },
  );
  const found = servers
    // Behind a proxy, a server may list `localhost`, which here is another machine.
    .filter((server) => parseServer(server) && (isLocal(origin.host) || !isLocal(server)))
    .map((server) => `${origin.protocol}//${server}`);
  // Without a usable address, the default port is the best guess.
  return found.length > 0 ? found : [`${origin.protocol}//${origin.hostname}`];
}
