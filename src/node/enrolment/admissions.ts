// etcd accepts one learner at a time, so the queue needs no lock: each waiting node asks until its addition succeeds.
import { EngineError } from '../../cluster/etcd-supervisor/engine-error.js';
import type { ClusterMember } from '../../cluster/etcd-supervisor/membership.js';
import type { Peers } from '../../cluster/etcd-supervisor/peers.js';
import { stillRunning } from './enrolments.js';
import type { JoinContext } from './join-context.js';
import { JoinError } from './join-error.js';
import { isPending, type EnrolmentRecord, type JoinState } from './join-store.js';

export type Admission =
  | { readonly case: 'admitted'; readonly value: { readonly peers: Peers } }
  | { readonly case: 'wait'; readonly value: string };

/** Makes enrolled nodes learners. */
export class Admissions {
  constructor(private readonly context: JoinContext) {}

  /** `key`: the fingerprint of the key that the caller has proved. Throws JoinError, EtcdError and EngineError. */
  async admit(key: string | undefined): Promise<Admission> {
    const { store, membership, now } = this.context;
    if (key === undefined) throw notEnrolled();
    const enrolment = find(await store.read(), key);
    const { nodeId, address, memberId, evicted, replaces } = enrolment;
    const members = await membership.current();
    const own = members.find(({ id }) => id === memberId);
    if (own?.started)
      throw new JoinError(
        `${nodeId} has run before, but its data is missing. Put its data folder back, or join with --replace ${nodeId} and an empty folder.`,
      );
    if (own)
      return evicted
        ? wait('the cluster is removing a member left over from an earlier start')
        : admitted(nodeId, own, members);
    if (memberId !== undefined && !evicted)
      throw new JoinError(
        `${nodeId} has been removed from the cluster. Join again with a new token and an empty folder.`,
      );
    if (!isPending(enrolment, now())) throw notEnrolled();
    const ahead = members.find((one) => one.learner && one.address !== address && one.id !== replaces);
    if (ahead) return wait(`nodes join one at a time, and ${ahead.name || ahead.address} goes first`);
    try {
      const member = await this.addLearner(
        enrolment,
        members.find(({ id }) => id === replaces),
      );
      await this.record(enrolment, member);
      return admitted(nodeId, member, await membership.current());
    } catch (cause) {
      if (!(cause instanceof EngineError) || cause.code === 'UNAVAILABLE') throw cause;
      if (cause.code === 'UNSAFE') return wait(cause.message);
      throw new JoinError(cause.message, { cause });
    }
  }

  /** Returns the learner of an interrupted attempt, if there is one. */
  private async addLearner(
    { key, nodeId, address }: EnrolmentRecord,
    replaced: ClusterMember | undefined,
  ): Promise<ClusterMember> {
    const { store, membership, isUp } = this.context;
    if (!replaced) return membership.add(nodeId, address);
    if (!(await isUp(replaced))) return membership.replace(replaced.id, address);
    // A node that kept asking would replace the living member during its next restart.
    await store.change((state) => {
      state.enrolments = state.enrolments.filter((one) => one.key !== key);
    });
    throw stillRunning(replaced);
  }

  /** Ties the enrolment to its member, or removes the member if the enrolment has ended meanwhile. */
  private async record({ key, nodeId, address }: EnrolmentRecord, member: ClusterMember): Promise<void> {
    const { store, membership, now, logger } = this.context;
    if (member.started)
      throw new JoinError(`${address} is already used by ${member.name}. Join with another address.`);
    try {
      await store.change((state) => {
        const enrolment = find(state, key);
        if (enrolment.memberId === member.id) return;
        if (!isPending(enrolment, now()) || enrolment.address !== address) throw notEnrolled();
        enrolment.memberId = member.id;
        enrolment.evicted = false;
      });
    } catch (error) {
      if (error instanceof JoinError) await membership.remove(member.id);
      throw error;
    }
    logger.info(
      { node: nodeId, address },
      `${nodeId} has been admitted, and will become a voting member once it has caught up`,
    );
  }
}

function find({ enrolments }: JoinState, key: string): EnrolmentRecord {
  const enrolment = enrolments.find((one) => one.key === key);
  if (!enrolment) throw notEnrolled();
  return enrolment;
}

function admitted(nodeId: string, own: ClusterMember, members: readonly ClusterMember[]): Admission {
  const peers = members.map(
    ({ id, name, address }) => [id === own.id ? nodeId : name || id, address] as const,
  );
  return { case: 'admitted', value: { peers: Object.fromEntries(peers) } };
}

function wait(reason: string): Admission {
  return { case: 'wait', value: reason };
}

function notEnrolled(): JoinError {
  return new JoinError(
    'this node\'s enrollment has expired or been revoked. Run "holdfast join" again with a new token.',
  );
}
