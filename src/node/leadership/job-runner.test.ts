import fc from 'fast-check';
import { expect, it } from 'vitest';
import { NodeFitness, NodeHealth, NodeRole } from '../../api/holdfast/v1/cluster_pb.js';
import { runsJobs } from './job-runner.js';

const ids = ['a', 'b', 'c', 'd', 'e'];
const faults = ['unfit', 'silent', 'cut off', 'learner', 'damaged'] as const;
type States = Record<string, (typeof faults)[number] | 'blind'>;

/** Among the nodes that apply the rule. c leads. */
function runners(states: States, { isLeaderNew = false, probesWork = true } = {}) {
  const reachedBy = (nodeId: string) =>
    ids.filter((id) => probesWork && states[nodeId] !== 'blind' && id !== nodeId && states[id] !== 'silent');
  const statusOf = (id: string) => ({
    id,
    roundTrips: reachedBy(id).map((nodeId) => ({ nodeId })),
    conditions: states[id] === 'damaged' ? [{ id: 'RECORD_DAMAGED' }] : [],
    health: states[id] === 'cut off' ? NodeHealth.NO_QUORUM : NodeHealth.HEALTHY,
    role: states[id] === 'learner' ? NodeRole.LEARNER : NodeRole.FOLLOWER,
    fitness: NodeFitness[states[id] === 'unfit' ? 'UNFIT' : 'FIT'],
  });
  return ids
    .filter((id) => [undefined, 'unfit', 'damaged', 'blind'].includes(states[id]))
    .filter((nodeId) => {
      const peers = reachedBy(nodeId).map(statusOf);
      return runsJobs({ nodeId, isFit: !states[nodeId], leaderId: 'c', isLeaderNew, peers, voters: 5 });
    });
}

it('gives the jobs to exactly one fit node, whatever happens to any two (G19)', () => {
  const states = fc.dictionary(fc.constantFrom(...ids), fc.constantFrom(...faults), { maxKeys: 2 });
  fc.assert(
    fc.property(states, (broken) => {
      expect(runners(broken)).toEqual([['c', ...ids].find((id) => !broken[id])]);
    }),
  );
});

it('takes the jobs from an unfit leader even with two nodes dead', () => {
  expect(runners({ a: 'silent', b: 'silent', c: 'unfit' })).toEqual(['d']);
});

it('leaves them to the leader if no node is better, or only Raft connects the nodes', () => {
  expect(runners(Object.fromEntries(ids.map((id) => [id, 'unfit' as const])))).toEqual(['c']);
  expect(runners({}, { probesWork: false })).toEqual(['c']);
});

it('does not judge a new leader by a probe from before its election', () => {
  expect(runners({ c: 'cut off' }, { isLeaderNew: true })).toEqual([]);
});

it('does not wait for a node that responds but reaches no one', () => {
  expect(runners({ a: 'blind', c: 'silent' })).toEqual(['b']);
});
