import { access, constants } from 'node:fs/promises';
import { join } from 'node:path';
import { NodeFolder } from '../../cluster/etcd-supervisor/node-folder.js';
import type { Config } from '../../config/config.js';
import type { DnsConfig } from '../../config/dns-config.js';
import { choosePublicAddresses, readMachineAddresses } from '../dns/public-addresses.js';
import { ZoneMembers } from '../dns/zone-members.js';
import { nodeName } from '../dns/zone.js';
import { resolveHostToListen } from '../../transport/network/bind-address.js';
import { StartError } from '../../process/start-error.js';
import type { DelegatedNode } from './dns-records.js';

/** The members as the node on this machine last knew them. It need not run. Throws StartError. */
export async function readMembers({ serverData, cluster, dns, url }: Config): Promise<DelegatedNode[]> {
  if (!cluster || !dns || url === undefined) return [];
  const { nodeId } = cluster;
  const folder = join(serverData, nodeId);
  const path = join(folder, 'zone.json');
  await access(path, constants.R_OK).catch((cause: unknown) => {
    const isNew = (cause as NodeJS.ErrnoException).code === 'ENOENT';
    throw new StartError(
      isNew
        ? `${nodeId} has not run with "dns" turned on yet`
        : `the data of ${nodeId} belongs to another user`,
      { cause },
    );
  });
  const saved = new ZoneMembers(path);
  await saved.load();
  const members = saved.update({ id: nodeId, votes: true, record: undefined }, []);
  // A node that has just joined knows the others only by name. Their records must not look stale.
  const { peers = {} } = (await NodeFolder.readRecord(folder).catch(() => undefined)) ?? {};
  const unheard = members.length > 1 ? [] : Object.keys(peers).filter((id) => id !== nodeId);
  return [
    ...members.map(({ id, addresses, servesDns = false }) => ({ id, addresses, servesDns })),
    ...unheard.map((id) => ({ id, addresses: [] })),
  ].map((node) => ({ ...node, name: nodeName(node.id, dns.zone) }));
}

/** What a node will announce once it runs. `raftHost`: the IP address of its Raft port. */
export async function describeSelf(
  config: Config,
  dns: DnsConfig,
  { id, raftHost }: { readonly id: string; readonly raftHost: string },
): Promise<DelegatedNode> {
  const addresses =
    dns.addresses ??
    choosePublicAddresses(await resolveHostToListen(config), raftHost, await readMachineAddresses());
  return { id, name: nodeName(id, dns.zone), addresses };
}
