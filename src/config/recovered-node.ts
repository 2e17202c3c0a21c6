// A file with `peers` may be shared by several nodes, or be read-only, so `recover` leaves it as it is. The node's new
// folder says instead that the node is managed now.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';

export const recoveredNodeName = 'recovered-node.json';

const schema = z.object({
  node: z.object({ id: z.string(), address: z.string() }),
  peer_port: z.int(),
  raft_host: z.string().optional(),
});

/** The keys that take the place of `peers`. */
export type RecoveredNode = z.infer<typeof schema>;

type ClusterKeys = {
  readonly server_data: string;
  readonly distributed_mode?: boolean | undefined;
  readonly node?: object | undefined;
  readonly peers?: object | undefined;
  readonly site?: string | Readonly<Record<string, unknown>> | undefined;
};

/** The keys of a file as they apply to this node. Without `nodeId`: to the only recovered one among the peers. */
export function withRecoveredNode<Keys extends ClusterKeys>(file: Keys, nodeId: string | undefined): Keys {
  if (file.node || file.distributed_mode !== true) return file;
  const ids = nodeId === undefined ? Object.keys(file.peers ?? {}) : [nodeId];
  const [recovered, another] = ids.flatMap((id) => read(file.server_data, id) ?? []);
  if (!recovered || another) return file;
  const site = typeof file.site === 'object' ? file.site[recovered.node.id] : file.site;
  return { ...file, ...recovered, site, peers: undefined, raft_tls: undefined };
}

function read(serverData: string, id: string): RecoveredNode | undefined {
  try {
    const found = schema.parse(JSON.parse(readFileSync(join(serverData, id, recoveredNodeName), 'utf8')));
    return found.node.id === id ? found : undefined;
  } catch {
    // Opening the folder reports why it is unreadable, or does not match `peers`.
    return undefined;
  }
}
