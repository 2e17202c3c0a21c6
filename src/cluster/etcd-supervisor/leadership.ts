import type { EtcdClient } from '../etcd-client/etcd-client.js';
import { memberStatus } from './member-status.js';
import { addressOf, type PeerClient } from './peer-client.js';

/**
 * If this member is the leader, hands leadership over to another member that is up, so that the cluster
 * continues without an election. Tries for up to `deadline` milliseconds. Returns whether this member is no
 * longer the leader. `to`: the successor's node id. Default: the first voter that answers. Without `peers`, the
 * successor's Raft port is not probed first.
 */
export async function handOver(
  client: EtcdClient,
  peers: Pick<PeerClient, 'answers'> | undefined,
  deadline: number,
  signal?: AbortSignal,
  to?: string,
): Promise<boolean> {
  const end = performance.now() + deadline;
  const call = () => ({ deadline: Math.max(1, end - performance.now()), signal });
  try {
    const { memberId, leads } = await memberStatus(client, call());
    if (!leads) return true;
    const { members } = await client.memberList({}, call());
    const others = members.filter(
      ({ ID, name, isLearner }) => ID.toString(16) !== memberId && !isLearner && name !== '',
    );
    const wanted = others.filter(({ name }) => to === undefined || name === to);
    const up = wanted.map(async ({ ID, peerURLs }) => {
      if (peers && !(await peers.answers(addressOf(peerURLs), { ...call(), deadline: deadline / 2 })))
        throw new Error();
      return ID;
    });
    await client.moveLeader({ targetID: await Promise.any(up) }, call());
    return true;
  } catch {
    return false;
  }
}
