import { expect, it } from 'vitest';
import type { ClusterNode, ClusterStatus } from '../../../src/client/types.js';
import { t } from '../i18n/translate.js';
import { changesBetween, severityOf, summaryOf } from './cluster-summary.js';

function status(nodes: Partial<ClusterNode>[], now: number, max = 2, nodeId = 'node1'): ClusterStatus {
  const all = nodes.map((node, i) => ({ id: `node${i + 1}`, health: 'healthy', role: 'follower', ...node }));
  return {
    nodeId,
    nodes: all as ClusterNode[],
    faultsToleratedNow: now,
    faultsToleratedMax: max,
    quotaBytes: 0,
  };
}

const full: Partial<ClusterNode> = { health: 'no-quorum', fault: 'disk-full' };
const down: Partial<ClusterNode> = { health: 'unreachable' };

it('says how the cluster is', () => {
  const secondIsDown = t('cluster.down', { names: 'node2', count: 1 });
  const twoAreDown = t('cluster.down', {
    names: t('cluster.and', { names: 'node2', last: 'node4' }),
    count: 2,
  });
  expect(summaryOf(status([{}, {}, {}, {}, {}], 2))).toBe(
    `${t('cluster.allUp', { count: 5 })} ${t('cluster.mayFail', { count: 2, isWhole: true })}`,
  );
  expect(summaryOf(status([{}, down, {}, {}, {}], 1))).toBe(
    `${secondIsDown} ${t('cluster.mayFail', { count: 1, isWhole: false })}`,
  );
  expect(summaryOf(status([{}, down, {}, down, {}], 0))).toBe(`${twoAreDown} ${t('cluster.noneMayFail')}`);
  expect(summaryOf(status([{}, down, full, {}, {}], 0))).toBe(
    `${secondIsDown} ${t('cluster.out', { names: 'node3', count: 1 })} ${t('cluster.noneMayFail')}`,
  );
  expect(summaryOf(status([{}, { unfit: true }, {}], 1, 1))).toBe(
    `${t('cluster.degraded', { names: 'node2', count: 1 })} ${t('cluster.mayFail', { count: 1, isWhole: true })}`,
  );
  expect(summaryOf(status([{ health: 'no-quorum' }, down, down], 0, 1))).toBe(t('cluster.noMajority'));
  expect(summaryOf(status([{ role: 'standalone' }], 0, 0))).toBe(t('cluster.single'));
});

it('tells what has happened', () => {
  const before = status([{ role: 'leader' }, {}, {}], 1);
  const after = status([{ ...down, role: undefined }, { role: 'leader' }, { space: 'low' }], 0, 1, 'node2');
  expect(changesBetween(before, after)).toEqual([
    t('cluster.news.unreachable', { id: 'node1' }),
    t('cluster.news.leads', { id: 'node2' }),
    t('cluster.news.low', { id: 'node3' }),
    t('cluster.news.serves', { id: 'node2' }),
  ]);
  expect(changesBetween(before, status([{ role: 'leader' }, {}, full], 0))).toEqual([
    t('cluster.news.disk-full', { id: 'node3' }),
  ]);
  expect(changesBetween(before, before)).toEqual([]);
  expect(changesBetween(before, status([{ role: 'leader' }, {}, {}, {}], 1))).toEqual([
    t('cluster.news.joined', { id: 'node4' }),
  ]);
  expect(changesBetween(before, status([{ role: 'leader' }, {}], 0))).toEqual([
    t('cluster.news.left', { id: 'node3' }),
  ]);
});

it("finds each node's worst problem, wherever the status lists it", () => {
  const warning = { id: 'A', severity: 'warning', message: '', remedy: '' } as const;
  const cluster = {
    ...status([{}, { conditions: [warning] }, { conditions: [warning] }, full], 0),
    conditions: ['node3', ''].map((nodeId) => ({
      ...warning,
      id: 'B',
      severity: 'critical' as const,
      nodeId,
      announced: false,
    })),
  };
  expect(cluster.nodes.map((node) => severityOf(node, cluster))).toEqual([
    undefined,
    'warning',
    'critical',
    'warning',
  ]);
});

it('does not mark the node that reports a problem of the whole workspace', () => {
  const unheard = { id: 'ALERTS_UNHEARD', severity: 'warning', message: '', remedy: '' } as const;
  const cluster = {
    ...status([{ conditions: [unheard] }, {}], 0),
    conditions: [{ ...unheard, nodeId: '', announced: true }],
  };
  expect(cluster.nodes.map((node) => severityOf(node, cluster))).toEqual([undefined, undefined]);
});
