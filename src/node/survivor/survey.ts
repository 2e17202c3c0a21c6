import { once } from 'node:events';
import { connect } from 'node:net';
import { create, fromBinary, toBinary } from '@bufbuild/protobuf';
import {
  GetNodeRequestSchema,
  GetNodeResponseSchema,
  NodeService,
  type GetNodeResponse,
} from '../../api/holdfast/internal/v1/node_pb.js';
import { NodeHealth } from '../../api/holdfast/v1/cluster_pb.js';
import { PeerClient, type PeerTransport } from '../../cluster/etcd-supervisor/peer-client.js';
import { parseAddress } from '../../cluster/etcd-supervisor/peers.js';
import { hostOf } from '../../transport/network/bind-address.js';
import type { NodeAddress, NodeClient } from '../peers/node-client.js';
import { hasPrivatePort, peerEndpoints } from '../peers/peer-endpoints.js';
import type { CopyPosition } from './copy-position.js';
import type { StoredCluster } from './stored-cluster.js';

/** Milliseconds for a first response, and for a node that has responded to read its log. */
const probeTimeout = 3_000;
const logTimeout = 15_000;

type Member = { readonly name: string; readonly address: string; readonly learner: boolean };

export type SurveyedMember = Member & {
  /** `unidentified`: its Raft port is open, but has another authority or an expired certificate, or hangs. */
  readonly state: 'same-cluster' | 'other-cluster' | 'unidentified' | 'unreachable';
  /** Both are missing if only its Raft port responds. */
  readonly hasLeader?: boolean;
  readonly position?: CopyPosition;
};

/** Asks the other members in the name of a node, with the addresses and secrets in its copy. Never throws. */
export class Survey {
  constructor(
    private readonly nodeId: string,
    private readonly cluster: StoredCluster,
    readonly client: NodeClient,
    private readonly raft: PeerTransport,
  ) {}

  async members(): Promise<SurveyedMember[]> {
    return Promise.all(
      this.others.map(async (member) => {
        const [state, response] = await Promise.all([this.askRaftPort(member), this.askNode(member)]);
        return response ? { ...member, state: 'same-cluster', ...describe(response) } : { ...member, state };
      }),
    );
  }

  /** The nodes that respond now. */
  async reachable(): Promise<NodeAddress[]> {
    const found = await Promise.all(this.others.map(async (member) => this.find(member)));
    return found.filter((node) => node !== undefined);
  }

  private get others(): Member[] {
    return this.cluster.members
      .filter(({ name }) => name !== this.nodeId)
      .map(({ name, address, learner }) => ({ name: name || address, address, learner }));
  }

  private async askRaftPort({ address }: Member): Promise<SurveyedMember['state']> {
    const [view, isOpen] = await Promise.all([
      new PeerClient(this.raft).cluster(address, { deadline: probeTimeout }),
      acceptsConnections(address, this.raft),
    ]);
    if (view) return view.clusterId === this.cluster.clusterId ? 'same-cluster' : 'other-cluster';
    return isOpen ? 'unidentified' : 'unreachable';
  }

  private async askNode(member: Member): Promise<GetNodeResponse | undefined> {
    const node = await this.find(member);
    return node && this.getNode(node, { logEnd: true }, logTimeout);
  }

  private async find({ name: nodeId, address }: Member): Promise<NodeAddress | undefined> {
    const { clusterId, records, secrets } = this.cluster;
    const record = records.get(nodeId);
    if (!hasPrivatePort(record) || !secrets) return undefined;
    const raftHost = hostOf(address);
    // The other node may be at another step of a rotation.
    const pairs = [secrets.current, secrets.next, secrets.previous].filter((pair) => pair !== undefined);
    for (const { secret, commitSecret } of pairs) {
      for (const endpoint of peerEndpoints(raftHost, record, commitSecret)) {
        const node = { ...endpoint, nodeId, clusterId, sender: this.nodeId, raftHost, secret };
        if (await this.getNode(node, { probe: true }, probeTimeout)) return node;
      }
    }
    return undefined;
  }

  private async getNode(
    node: NodeAddress,
    request: { probe?: boolean; logEnd?: boolean },
    timeout: number,
  ): Promise<GetNodeResponse | undefined> {
    const bytes = Buffer.from(toBinary(GetNodeRequestSchema, create(GetNodeRequestSchema, request)));
    try {
      return fromBinary(
        GetNodeResponseSchema,
        await this.client.ask(NodeService.method.getNode, node, bytes, timeout),
      );
    } catch {
      return undefined;
    }
  }
}

function describe({ node, logEnd }: GetNodeResponse): Pick<SurveyedMember, 'hasLeader' | 'position'> {
  return {
    hasLeader: node?.health === NodeHealth.HEALTHY,
    position: {
      revision: Number(node?.appliedRevision ?? 0),
      ...(logEnd && { log: { term: Number(logEnd.term), index: Number(logEnd.index) } }),
      ...(logEnd?.lastWriteTime !== undefined && { lastWriteTime: logEnd.lastWriteTime }),
    },
  };
}

async function acceptsConnections(address: string, { lookup }: PeerTransport): Promise<boolean> {
  const target = parseAddress(address);
  if (!target) return false;
  const socket = connect({ ...target, lookup });
  try {
    await once(socket, 'connect', { signal: AbortSignal.timeout(probeTimeout) });
    return true;
  } catch {
    return false;
  } finally {
    socket.destroy();
  }
}
