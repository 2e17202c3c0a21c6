import type { Condition } from '../conditions/conditions.js';
import type { Census } from './node-keys.js';

/** Why a rotation has to wait. `reason` continues a sentence; `remedy` is one. */
export type Obstacle = { readonly reason: string; readonly remedy: string };

/** For which a cluster with no member to spare waits for a third one, which would avoid the interruption. */
export const smallClusterMinutes = 10;

const byHand = '"holdfast node rotate-authority"';

/** Why no member may restart now. `down`: the names of the members that do not work. */
export function findRestartObstacle(
  { members, repairing }: Pick<Census, 'members' | 'repairing'>,
  down: readonly string[],
): Obstacle | undefined {
  if (repairing !== undefined)
    return { reason: `${repairing} is being repaired`, remedy: 'Keep it running, or remove it.' };
  const learner = members.find((member) => member.learner);
  if (learner)
    return {
      reason: `${learner.name || learner.address} is still joining`,
      remedy: 'Keep it running, or remove it.',
    };
  if (down.length === 0) return undefined;
  const hasSpare = members.length - down.length - 1 > members.length / 2;
  const isDown = `${down.join(', ')} ${down.length === 1 ? 'is' : 'are'} down`;
  const remedy = `Start or remove ${down.join(', ')}.`;
  if (!hasSpare)
    return {
      reason: `${isDown}, so restarting another node would leave the cluster without a majority`,
      remedy,
    };
  return members.every(({ publicKey }) => publicKey !== undefined)
    ? undefined
    : { reason: `${isDown} and would be unable to rejoin until every node has recorded its key`, remedy };
}

/** Why no rotation may begin by itself now. It would revoke all tokens and unfinished joins. `dueFor`: in milliseconds. */
export function findStartObstacle(
  census: Census,
  down: readonly string[],
  dueFor: number,
): Obstacle | undefined {
  const { pending, freshToken } = census.joins;
  const names = pending.map(({ name }) => name).join(', ');
  if (pending.length > 0)
    return {
      reason: `${names} ${pending.length === 1 ? 'has' : 'have'} joined but not started yet`,
      remedy: `Start ${names}, or find the join token with "holdfast node token --list" and revoke it.`,
    };
  const obstacle = findRestartObstacle(census, down);
  if (obstacle) return obstacle;
  if (census.members.length < 3 && dueFor < smallClusterMinutes * 60_000)
    return {
      reason:
        'the cluster has fewer than three nodes, so restarting one would briefly interrupt the workspace',
      remedy: `Add nodes to avoid that. Otherwise the rotation starts within ${smallClusterMinutes} minutes. To start it now, run ${byHand}.`,
    };
  const unrecorded = census.members
    .filter(({ publicKey }) => publicKey === undefined)
    .map(({ name }) => name);
  if (unrecorded.length > 0)
    return {
      reason: 'it only starts automatically once every node has recorded its key',
      remedy: `Start ${unrecorded.join(', ')}, or run ${byHand}.`,
    };
  if (freshToken === undefined) return undefined;
  return {
    reason: `the new join token ${freshToken} has not been used yet`,
    remedy: 'Use it, revoke it, or wait up to 10 minutes.',
  };
}

export function unexplainedStall(names: readonly string[]): Obstacle {
  return {
    reason: `it is making no progress on ${names.join(', ')}`,
    remedy: 'Check the log and free disk space there, and the connections between the nodes.',
  };
}

/** A rotation that is about to begin by itself. */
export function rotationDue(nodeId: string, strays: readonly string[]): Condition {
  return {
    id: 'CA_ROTATION_DUE',
    severity: 'warning',
    nodeId,
    message: `A certificate authority (CA) rotation is due. Until it has finished, the Raft ports accept the certificate of ${strays.join(', and of ')}.`,
    remedy: `Keep all nodes running, and it starts by itself. To start it now, run ${byHand}.`,
  };
}

/** `strays`: empty once the rotation has begun. */
export function rotationWaiting(nodeId: string, strays: readonly string[], obstacle: Obstacle): Condition {
  const exposure =
    strays.length > 0
      ? `The Raft ports still accept the certificate of ${strays.join(', and of ')}.`
      : 'The Raft ports still accept the old certificates.';
  return {
    id: 'CA_ROTATION_WAITING',
    severity: 'warning',
    nodeId,
    message: `${exposure} The certificate authority (CA) rotation is on hold because ${obstacle.reason}.`,
    remedy: obstacle.remedy,
  };
}
