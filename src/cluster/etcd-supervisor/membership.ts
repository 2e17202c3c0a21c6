import { setTimeout as sleep } from 'node:timers/promises';
import { retry } from '../../platform/retry/retry.js';
import type { Member as EtcdMember } from '../etcd-client/api/etcdserverpb/rpc_pb.js';
import type { EtcdClient } from '../etcd-client/etcd-client.js';
import { EtcdError } from '../etcd-client/etcd-error.js';
import { EngineError } from './engine-error.js';
import { addsBesideDead, has } from './etcd-version.js';
import { isPlain } from './formation.js';
import { handOver } from './leadership.js';
import { addressOf, type PeerClient } from './peer-client.js';
import { isNodeId, nodeIdProblem, parseAddress } from './peers.js';
import { isRemoved } from './removal-check.js';

/** A member of the cluster. */
export type ClusterMember = {
  /** Hexadecimal. */
  readonly id: string;
  /** The node id. Empty until the member has started for the first time. */
  readonly name: string;
  /** Its Raft address, HOST:PORT. */
  readonly address: string;
  /** The member is still catching up and has no vote yet. */
  readonly learner: boolean;
  readonly started: boolean;
  /** Whether the others only use TLS to reach it. */
  readonly tls: boolean;
};

export type MemberHealth = ClusterMember & {
  /** Whether it answers on its Raft address. */
  readonly up: boolean;
};

export type MembershipOptions = {
  readonly client: EtcdClient;
  readonly peers: PeerClient;
};

const callDeadline = 5_000;
const probeDeadline = 1_500;
/** etcd refuses to change the members until all of them have been connected for 5 s. */
const settleTime = 8_000;

/**
 * Lists and changes the cluster's members, through this node's member. The server uses it, and so do commands
 * of the same user on the same machine. Every change can be repeated safely. Throws EngineError UNAVAILABLE
 * without a majority.
 */
export class Membership {
  constructor(private readonly options: MembershipOptions) {}

  /** The members as this one knows them. It may be behind. */
  async list(): Promise<ClusterMember[]> {
    return this.members(false);
  }

  /** The same, and which of them are up. */
  async health(): Promise<MemberHealth[]> {
    return this.probe(await this.members(false));
  }

  /** The members as a majority knows them. */
  async current(): Promise<ClusterMember[]> {
    return this.members(true);
  }

  /**
   * Adds a node with this Raft address as a learner. Start the node with an empty folder; it gets a vote once
   * it has caught up. Throws EngineError MEMBER_EXISTS, UNSAFE.
   */
  async add(nodeId: string, address: string): Promise<ClusterMember> {
    requireNodeId(nodeId);
    requireAddress(address);
    const members = await this.members(true);
    const there = members.find((member) => member.address === address);
    if (there && (there.name === nodeId || there.name === '')) return there;
    if (there) {
      throw new EngineError(
        'MEMBER_EXISTS',
        `${address} is already used by ${there.name}. Choose another address.`,
      );
    }
    const named = members.find(({ name }) => name === nodeId);
    if (named) {
      throw new EngineError(
        'MEMBER_EXISTS',
        `${nodeId} is already a member at ${named.address}. Remove it first, or replace it.`,
      );
    }
    // While the cluster changes to TLS (`TlsMove`), new members start without it, as the others did.
    const scheme = members.every(({ tls }) => tls) ? 'https' : 'http';
    const url = `${scheme}://${address}`;
    const added = async () => (await this.members(true)).find((member) => member.address === address);
    await this.change(
      () => this.options.client.memberAdd({ peerURLs: [url], isLearner: true }, this.call()),
      async () => (await added()) !== undefined,
    );
    const member = await added();
    if (member) return member;
    throw new EngineError('UNSAFE', `${address} was added, but someone else has since removed it`);
  }

  /**
   * Removes a member. `which`: its node id, member id or address. Returns false if there is no such member.
   * Throws EngineError UNSAFE if the remaining members that are up would be no majority.
   */
  async remove(which: string): Promise<boolean> {
    const members = await this.members(true);
    const target = find(members, which);
    if (!target) return false;
    await this.requireSafe(members, target);
    await this.removeMember(members, target);
    return true;
  }

  /** How many voters `remove` would leave. Undefined unless `which` is a voter. Changes nothing, and throws like `remove`. */
  async votersWithout(which: string): Promise<number | undefined> {
    const members = await this.members(true);
    const target = find(members, which);
    if (!target || target.learner) return undefined;
    await this.requireSafe(members, target);
    return members.filter(({ learner }) => !learner).length - 1;
  }

  /** Gives a member that is down another Raft address. Throws EngineError NO_SUCH_MEMBER, MEMBER_EXISTS, UNSAFE. */
  async move(which: string, address: string): Promise<ClusterMember> {
    requireAddress(address);
    const members = await this.members(true);
    const target = find(members, which);
    if (!target?.started) throw new EngineError('NO_SUCH_MEMBER', `there is no node named ${which}`);
    if (target.address === address) return target;
    const owner = members.find((member) => member.address === address);
    if (owner)
      throw new EngineError(
        'MEMBER_EXISTS',
        `${address} is already used by ${owner.name || 'a node that is joining'}. Choose another address.`,
      );
    for (const { up, address: at } of await this.probe([target, { ...target, address }])) {
      if (!up) continue;
      const name = at === address ? 'a node' : target.name;
      throw new EngineError('UNSAFE', `${name} is still running at ${at}. Stop it first.`);
    }
    const request = { ID: BigInt(`0x${target.id}`), peerURLs: [`http${target.tls ? 's' : ''}://${address}`] };
    await this.change(
      () => this.options.client.memberUpdate(request, this.call()),
      async () => find(await this.members(true), target.id)?.address === address,
    );
    return { ...target, address };
  }

  /**
   * Replaces a member that is down by a new learner, at the same address if no other one is given. The node's
   * folder must be empty when it starts. Throws EngineError NO_SUCH_MEMBER, UNSAFE, MEMBER_EXISTS.
   */
  async replace(which: string, newAddress?: string): Promise<ClusterMember> {
    const members = await this.members(true);
    const target = find(members, which);
    // An interrupted call has already removed the old member.
    if (!target && newAddress !== undefined) return this.add(which, newAddress);
    if (!target) {
      const message = `there is no member named ${which}. To add it, specify its address too.`;
      throw new EngineError('NO_SUCH_MEMBER', message);
    }
    const address = newAddress ?? target.address;
    requireAddress(address);
    // The member was already replaced, and the new one has not started yet.
    if (!target.started && target.learner && target.address === address) return target;
    await this.requireReplaceable(members, target, which);
    await this.removeMember(members, target);
    return this.add(target.name || which, address);
  }

  /** Throws EngineError UNSAFE unless the member is down, and the cluster can remove it and then add a learner. */
  async requireReplaceable(
    members: readonly ClusterMember[],
    target: ClusterMember,
    name: string,
  ): Promise<void> {
    const health = await this.probe(members);
    if (health.some(({ id, up }) => id === target.id && up)) {
      throw new EngineError('UNSAFE', `${name} is still running. Stop it before you replace it.`);
    }
    await this.requireSafe(members, target);
    await this.requireAddable(health, target);
  }

  /** Gives a vote to the learners that have caught up, and returns them. Only works through the leader. */
  async promoteReady(): Promise<ClusterMember[]> {
    const learners = (await this.members(false)).filter(({ learner, started }) => learner && started);
    const promoted: ClusterMember[] = [];
    for (const learner of learners) {
      try {
        await this.options.client.memberPromote({ ID: BigInt(`0x${learner.id}`) }, this.call());
        promoted.push({ ...learner, learner: false });
      } catch (error) {
        if (!(error instanceof EtcdError)) throw error;
        // The learner has not caught up yet, or was removed or promoted in the meantime.
      }
    }
    return promoted;
  }

  private async requireSafe(members: readonly ClusterMember[], target: ClusterMember): Promise<void> {
    if (target.learner) return;
    const rest = members.filter(({ id, learner }) => id !== target.id && !learner);
    if (rest.length === 0) {
      throw new EngineError(
        'UNSAFE',
        `${target.name} cannot be removed because it is the last voting member`,
      );
    }
    const up = (await this.probe(rest)).filter((member) => member.up).length;
    const majority = Math.floor(rest.length / 2) + 1;
    if (up >= majority) return;
    throw new EngineError(
      'UNSAFE',
      `without ${target.name || target.id}, a majority needs ${majority} of ${rest.length} members, but only ${up} responded in time. Start any that are stopped, and check the load and the network of the others.`,
    );
  }

  /**
   * Throws an error unless a member can be added after `target` is removed. Otherwise the cluster would only
   * shrink.
   */
  private async requireAddable(health: readonly MemberHealth[], target: ClusterMember): Promise<void> {
    const others = health.filter(({ id }) => id !== target.id);
    const joining = others.find(({ learner }) => learner);
    if (joining) {
      const what = joining.started
        ? `${joining.name} is still catching up. Wait until it becomes a voting member.`
        : `the member at ${joining.address} has not been started yet. Start it, or remove it using that address.`;
      throw new EngineError('UNSAFE', `only one node can be replaced at a time, and ${what}`);
    }
    const down = others.filter(({ up }) => !up);
    if (down.length === 0) return;
    const { version } = await this.answered(() => this.options.client.status(this.call()));
    const majority = Math.floor((others.length + 1) / 2) + 1;
    const able = has(version, addsBesideDead);
    if (able && others.length - down.length >= majority) return;
    const names = down.map(({ name, id }) => name || id).join(', ');
    const hint = able ? '' : ` This is required by etcd ${version}, but not by 3.5.30 or newer.`;
    throw new EngineError(
      'UNSAFE',
      `${names} is also down. Start or remove it before you replace ${target.name || target.id}.${hint}`,
    );
  }

  private async removeMember(members: readonly ClusterMember[], { id }: ClusterMember): Promise<void> {
    const { client, peers } = this.options;
    const ID = BigInt(`0x${id}`);
    // If the member removes itself, it hands over leadership first, so that the others need no election.
    const { header } = await this.answered(() => client.memberList({}, this.call()));
    const isOwn = header?.memberId === ID;
    if (isOwn) await handOver(client, peers, 3_000);
    await this.change(
      () => client.memberRemove({ ID }, this.call()),
      async () =>
        isOwn
          ? this.hasLeft(members, id, header.clusterId.toString(16))
          : !(await this.members(true)).some((member) => member.id === id),
    );
  }

  /** A member stops when it applies its own removal, often before it has responded. Then only the others can tell. */
  private async hasLeft(members: readonly ClusterMember[], id: string, clusterId: string): Promise<boolean> {
    const { client, peers } = this.options;
    const voters = members.filter((member) => !member.learner || member.id === id);
    const addresses = Object.fromEntries(voters.map((member) => [member.id, member.address]));
    const record = { nodeId: id, memberId: id, clusterId, peers: addresses };
    return this.answered(async () => {
      if (await isRemoved(record, peers)) return true;
      const own = await client.memberList({ linearizable: true }, { deadline: probeDeadline });
      return !own.members.some(({ ID }) => ID.toString(16) === id);
    });
  }

  /** `done`: checks whether the change was made, after a refusal or a missing answer. */
  private async change(act: () => Promise<unknown>, done: () => Promise<boolean>): Promise<void> {
    const end = performance.now() + settleTime;
    for (;;) {
      try {
        await act();
        return;
      } catch (cause) {
        if (!(cause instanceof EtcdError)) throw cause;
        if (await done()) return;
        const unsettled = cause.code === 'UNHEALTHY' || cause.code === 'TOO_MANY_LEARNERS';
        if (!unsettled) throw toEngineError(cause);
        if (performance.now() > end) {
          const reason =
            cause.code === 'UNHEALTHY'
              ? 'a member is down. Start it or remove it.'
              : await this.whyTooManyLearners();
          throw new EngineError('UNSAFE', `etcd cannot change the members right now because ${reason}`, {
            cause,
          });
        }
        await sleep(500);
      }
    }
  }

  private async whyTooManyLearners(): Promise<string> {
    const learners = (await this.members(true)).filter(({ learner }) => learner);
    const unstarted = learners.find(({ started }) => !started);
    return unstarted
      ? `the member at ${unstarted.address} has not been started yet. Start it, or remove it using that address.`
      : 'another member is still catching up. Wait until it becomes a voting member.';
  }

  private async members(linearizable: boolean): Promise<ClusterMember[]> {
    const { members } = await this.answered(() =>
      this.options.client.memberList({ linearizable }, this.call()),
    );
    return members.map(toMember).sort((a, b) => (a.name < b.name ? -1 : 1));
  }

  private async probe(members: readonly ClusterMember[]): Promise<MemberHealth[]> {
    const { peers } = this.options;
    return Promise.all(
      members.map(async (member) => ({
        ...member,
        up: await peers.answers(member.address, { deadline: probeDeadline }),
      })),
    );
  }

  /** Repeats a read, for example while a new leader is elected. */
  private async answered<T>(ask: () => Promise<T>): Promise<T> {
    const end = performance.now() + callDeadline;
    return retry(ask, async (cause) => {
      if (!(cause instanceof EtcdError)) throw cause;
      if (performance.now() > end) throw toEngineError(cause);
      await sleep(200);
    });
  }

  private call() {
    return { deadline: callDeadline };
  }
}

function toMember({ ID, name, peerURLs, clientURLs, isLearner }: EtcdMember): ClusterMember {
  return {
    id: ID.toString(16),
    name,
    address: addressOf(peerURLs),
    learner: isLearner,
    started: name !== '' && clientURLs.length > 0,
    tls: !peerURLs.some(isPlain),
  };
}

function find(members: readonly ClusterMember[], which: string): ClusterMember | undefined {
  return members.find(({ id, name, address }) => which === name || which === id || which === address);
}

function requireNodeId(nodeId: string): void {
  if (isNodeId(nodeId)) return;
  throw new EngineError('BAD_PEERS', `${nodeId} ${nodeIdProblem}`);
}

function requireAddress(address: string): void {
  if (parseAddress(address)) return;
  throw new EngineError(
    'BAD_PEERS',
    `${address} is not a valid Raft address. Use HOST:PORT with a port from 1 to 65535.`,
  );
}

function toEngineError(cause: EtcdError): EngineError {
  return new EngineError('UNAVAILABLE', `the cluster is not responding: ${cause.message}`, { cause });
}
