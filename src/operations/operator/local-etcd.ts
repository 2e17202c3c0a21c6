import { access } from 'node:fs/promises';
import { join } from 'node:path';
import { EtcdClient } from '../../cluster/etcd-client/etcd-client.js';
import { SocketAddress, socketName } from '../../cluster/etcd-supervisor/socket-address.js';
import { StartError } from '../../process/start-error.js';

/** A connection from another program to the etcd member of a node. */
export type LocalEtcd = { readonly client: EtcdClient; readonly close: () => Promise<void> };

/** Connects to a node that runs on this machine. Access to its folder is the permission. Throws StartError. */
export async function openLocalEtcd(serverData: string, nodeId: string): Promise<LocalEtcd> {
  const folder = join(serverData, nodeId);
  await access(join(folder, socketName)).catch((cause: unknown) => {
    throw new StartError(
      `${nodeId} is not running on this machine, or is running as another user (no socket found in ${folder})`,
      { cause },
    );
  });
  const socket = await SocketAddress.open(folder);
  const client = new EtcdClient(socket.target);
  return {
    client,
    close: async () => {
      client.close();
      await socket.close();
    },
  };
}

export function notResponding(nodeId: string, cause: unknown): StartError {
  return new StartError(
    `${nodeId} is not responding. Make sure that it and a majority of the cluster's nodes are running.`,
    { cause },
  );
}
