import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { ClusterNode, NodeSetup } from '../cluster-node.js';
import type { ClusterSetup } from '../cluster.js';
import { BedNetwork } from './bed-network.js';
import { Bed } from './bed.js';
import { faultyDisk } from './faulty-disk.js';
import type { Host } from './host.js';

export type HostsSetup = Omit<ClusterSetup, 'direct'> & {
  /** Milliseconds in each direction between any two nodes. Default: 0. */
  readonly delay?: number;
  /** As in `HostOptions`. */
  readonly realClock?: boolean;
  /**
   * Leaves `host` at its default, so that clients reach a node only through a proxy on the node's own host. Links of the
   * bed's client then have no effect. Default: false.
   */
  readonly proxied?: boolean;
  /** Allows the disk faults of `partialFaults`. Needs Linux 5.19. Default: false. */
  readonly faultyDisks?: boolean;
};

/** The same on every host. */
const [port, webPort, raftPort] = [8888, 8080, 9888];

/** Like `placeNodes`, but each node has a host of a new test bed: `node1.example` and so on. */
export async function placeOnHosts<Node extends ClusterNode>(
  {
    size,
    delay = 0,
    realClock = false,
    proxied = false,
    faultyDisks = false,
    folder,
    config,
    wrapper = [],
    ...common
  }: HostsSetup,
  makeNode: (setup: NodeSetup) => Node,
): Promise<[readonly Node[], BedNetwork]> {
  await mkdir(folder, { recursive: true });
  const bed = await Bed.start(folder);
  try {
    const hosts: Host[] = [];
    for (let i = 1; i <= size; i += 1) hosts.push(await bed.addHost(`node${i}`, { realClock }));
    const expose = async (host: Host, at: number) =>
      proxied ? host.forward('127.0.0.1', at) : bed.expose(host, at);
    const places = await Promise.all(
      hosts.map(async (host, number) => {
        const exposed = { port: await expose(host, port), web_port: await expose(host, webPort) };
        await mkdir(join(folder, host.name), { recursive: true });
        return { host, number, exposed, raftPort, nodeId: host.name, folder: join(folder, host.name) };
      }),
    );
    const hasTls = config !== undefined && 'tls' in config;
    const all = {
      ...(!proxied && { host: '0.0.0.0' }),
      distributed_mode: true,
      insecure: !hasTls,
      peers: Object.fromEntries(hosts.map(({ name, domainName }) => [name, `${domainName}:${raftPort}`])),
      // Clients that discover nodes must never try the bed's names on the real network.
      server_addresses: places.map(({ exposed }) => `127.0.0.1:${exposed.port}`),
      web_addresses: places.map(
        ({ exposed }) => `${hasTls ? 'https' : 'http'}://127.0.0.1:${exposed.web_port}`,
      ),
      ...config,
    };
    const nodes = places.map((place) =>
      makeNode({
        ...common,
        ...place,
        wrapper: [...place.host.wrapper, ...(faultyDisks ? faultyDisk(place.host) : []), ...wrapper],
        config: { server_data: place.host.path('data'), ...all, port, web_port: webPort },
      }),
    );
    return [nodes, new BedNetwork(bed, hosts, delay, port)];
  } catch (error) {
    await bed.close();
    throw error;
  }
}
