import { expect, it } from 'vitest';
import { NodeFault, NodeHealth, NodeRole, SpaceLevel } from '../../api/holdfast/v1/cluster_pb.js';
import { conditionKey } from '../conditions/conditions.js';
import { clusterConditions, type ClusterView, type MemberView } from './cluster-conditions.js';

type Member = Partial<MemberView>;

const healthy = { id: '', health: NodeHealth.HEALTHY, role: NodeRole.FOLLOWER, version: '0.5.0' };
const up: Member = { status: healthy };
const dead: Member = { isSilent: true };
const unprobed: Member = {};
const withoutEtcd: Member = { status: { id: '', health: NodeHealth.NO_QUORUM } };

/** As seen by the first of the nodes a, b, c and so on. */
function derive(members: readonly Member[], view: Partial<ClusterView> = {}) {
  const defaults = { learner: false, site: '', status: undefined, isSilent: false, diverged: false };
  return clusterConditions({
    nodeId: 'a',
    underRepair: [],
    isRepairBlocked: false,
    hasJoined: true,
    ...view,
    members: members.map((member, i) => ({ ...defaults, id: 'abcde'.charAt(i), ...member })),
  });
}

const keys = (...members: Member[]) => derive(members).map((one) => conditionKey(one).trim());

it('finds nothing in a healthy cluster, or before the first probe', () => {
  expect([keys(up), keys(up, up, up), keys(up, unprobed, unprobed)]).toEqual([[], [], []]);
  expect(keys(up, up, { status: { ...healthy, role: NodeRole.LEARNER }, learner: true })).toEqual([]);
  expect(keys(up, up)).toEqual(['TWO_NODES']);
});

it('follows five nodes as they die', () => {
  expect(keys(up, up, up, up, dead)).toEqual(['NODE_DOWN e']);
  expect(keys(up, up, up, dead, dead)).toEqual(['NODE_DOWN d', 'NODE_DOWN e', 'NO_FAULT_TOLERANCE']);
  const lost = derive([withoutEtcd, withoutEtcd, dead, dead, dead]);
  expect(lost[0]).toMatchObject({ id: 'NO_MAJORITY', nodeId: 'a', isExpected: false });
  expect(lost[0]?.message).toContain('no response from c, d, e.');
  expect(lost.filter(({ id }) => id === 'NODE_DOWN').map(({ nodeId }) => nodeId)).toEqual(['c', 'd', 'e']);
});

it('times the lack of fault tolerance by the nodes that are missing', () => {
  expect([derive([up, dead, up])[1]?.variant, derive([up, up, dead])[1]?.variant]).toEqual(['b', 'c']);
  expect(derive([up, up], { underRepair: ['c'] })).toMatchObject([{ id: 'NO_FAULT_TOLERANCE' }]);
});

it('joins the names of the missing nodes with "and"', () => {
  expect(derive([up, up, up, dead, dead]).at(-1)?.message).toContain('without d and e,');
});

it("doesn't trust an old list of members while its own etcd is frozen", () => {
  // The last node has joined since. The list has it as a learner, or not at all.
  for (const last of [[{ ...up, learner: true }], []])
    expect(derive([withoutEtcd, up, ...last]).at(-1)?.message).toContain('without a, the next node failure');
  expect(keys(withoutEtcd, up, up, up, { ...up, learner: true })).toEqual(['NODE_DOWN a']);
});

it('does not promise one more failure when a majority is missing', () => {
  expect(derive([up, dead, dead, dead, dead]).at(-1)).toMatchObject({
    id: 'NO_FAULT_TOLERANCE',
    message: expect.stringContaining('b, c, d and e seem to be unavailable') as string,
  });
});

it('claims no lack of fault tolerance for nodes that only it cannot reach', () => {
  const reaching = (ids: string): Member => ({
    status: { ...healthy, roundTrips: ids.split('').map((nodeId) => ({ nodeId })) },
  });
  for (const own of [up, withoutEtcd])
    expect(derive([own, reaching('acde'), up, dead, dead]).at(-1)).toMatchObject({
      id: 'NO_FAULT_TOLERANCE',
      message: 'Fault tolerance is unknown: a cannot reach d and e, although other nodes can.',
    });
  expect(derive([reaching('de'), reaching('ac'), up, dead, dead]).at(-1)?.message).toContain(
    'without d and e,',
  );
});

it('asks only for the dead nodes while the others wait for a majority', () => {
  const waiting = derive([up, withoutEtcd, dead, dead, withoutEtcd]).at(-1);
  expect(waiting).toMatchObject({ id: 'NO_FAULT_TOLERANCE', variant: 'c and d' });
  expect(waiting?.remedy).toContain('Bring c and d back');
  expect(derive([up, up, up, dead, withoutEtcd]).at(-1)?.variant).toBe('d and e');
});

it('counts a node without its etcd member as down, also on that node', () => {
  expect(derive([up, up, withoutEtcd])[0]?.message).toMatch(
    /^c is running, .* etcd member is not responding/,
  );
  expect(keys(withoutEtcd, up, up)).toEqual(['NODE_DOWN a', 'NO_FAULT_TOLERANCE']);
  const full = { status: { id: '', health: NodeHealth.NO_QUORUM, fault: NodeFault.DISK_FULL } };
  expect(derive([up, up, full])[0]?.message).toContain('because its disk is full');
});

it('expects no majority of a cluster that is still forming', () => {
  expect(derive([withoutEtcd, unprobed, unprobed], { hasJoined: false })[0]?.isExpected).toBe(true);
});

it('reports a problem that all nodes see only once', () => {
  const brokenLinks = [{ nodeId: 'c', address: 'c:8888', reason: 'timed out' }];
  const linked = { status: { ...healthy, brokenLinks } };
  expect(keys(linked, linked, unprobed)).toEqual(['PEER_LINK_BROKEN c']);
  const low = { status: { ...healthy, space: SpaceLevel.LOW } };
  expect(keys(low, low, low)).toEqual(['DATABASE_LOW']);
  expect(keys(up, up, { status: { ...healthy, version: '0.4.0' } })).toEqual(['VERSIONS_DIFFER']);
});

it('names the sites that must not fail', () => {
  const at = (site: string, member = up): Member => ({ ...member, site });
  expect(keys(at('x'), at('x'), at('x'))).toEqual([]);
  expect(keys(at('x'), at('x'), at('y'), at('y'), at('z'))).toEqual([]);
  expect(derive([at('x'), at('x'), at('y'), at('y'), at('z', dead)])[1]?.message).toContain('site x or y');
});
