import type { ClusterNode, ClusterStatus } from '../../../src/client/types.js';
import { t } from '../i18n/translate.js';

/** Describes the state of the cluster in one or two sentences. */
export function summaryOf(status: ClusterStatus): string {
  const { nodeId, nodes, faultsToleratedNow, faultsToleratedMax } = status;
  if (nodes.length === 1 && faultsToleratedMax === 0) return t('cluster.single');
  const down = idsOf(nodes, 'unreachable');
  const out = idsOf(nodes, 'no-quorum');
  if (out.includes(nodeId) && faultsToleratedNow === 0) return t('cluster.noMajority');
  const degraded = idsOf(
    nodes.filter(({ unfit }) => unfit),
    'healthy',
  );
  const isWhole = down.length + out.length === 0;
  return [
    ...(isWhole && degraded.length === 0 ? [t('cluster.allUp', { count: nodes.length })] : []),
    ...(down.length > 0 ? [t('cluster.down', { names: listOf(down), count: down.length })] : []),
    ...(out.length > 0 ? [t('cluster.out', { names: listOf(out), count: out.length })] : []),
    ...(degraded.length > 0
      ? [t('cluster.degraded', { names: listOf(degraded), count: degraded.length })]
      : []),
    faultsToleratedNow === 0
      ? t('cluster.noneMayFail')
      : t('cluster.mayFail', { count: faultsToleratedNow, isWhole }),
  ].join(' ');
}

export type Severity = 'warning' | 'critical';

/** The severity of a node's worst problem. Undefined if it has none. */
export function severityOf(node: ClusterNode, status: ClusterStatus): Severity | undefined {
  const all = [
    ...conditionsAbout(node, status),
    ...(status.conditions ?? []).filter(({ nodeId }) => nodeId === node.id),
  ];
  if (all.some(({ severity }) => severity === 'critical')) return 'critical';
  return all.length > 0 || node.health !== 'healthy' ? 'warning' : undefined;
}

/** The conditions that a node reports, without those that it reports for the whole workspace. */
export function conditionsAbout(
  node: ClusterNode,
  { conditions = [] }: ClusterStatus,
): NonNullable<ClusterNode['conditions']> {
  const isGeneral = (id: string) => conditions.some((one) => one.id === id && one.nodeId === '');
  const isOwn = (id: string) => conditions.some((one) => one.id === id && one.nodeId === node.id);
  return (node.conditions ?? []).filter(({ id }) => isOwn(id) || !isGeneral(id));
}

function idsOf(nodes: readonly ClusterNode[], health: ClusterNode['health']): readonly string[] {
  return nodes.filter((node) => node.health === health).map(({ id }) => id);
}

/** Describes what has changed between two states. */
export function changesBetween(before: ClusterStatus, after: ClusterStatus): readonly string[] {
  const known = new Map(before.nodes.map((node) => [node.id, node]));
  const told: string[] = [];
  for (const node of after.nodes) {
    const then = known.get(node.id);
    if (!then) told.push(t('cluster.news.joined', { id: node.id }));
    else told.push(...changesOf(then, node));
    known.delete(node.id);
  }
  for (const id of known.keys()) told.push(t('cluster.news.left', { id }));
  if (before.nodeId !== after.nodeId) told.push(t('cluster.news.serves', { id: after.nodeId }));
  return told;
}

function changesOf(then: ClusterNode, now: ClusterNode): readonly string[] {
  const told: string[] = [];
  if (then.health !== now.health) told.push(t(`cluster.news.${now.fault ?? now.health}`, { id: now.id }));
  if (now.role === 'leader' && then.role !== 'leader') told.push(t('cluster.news.leads', { id: now.id }));
  if (then.space !== now.space && now.space === 'low') told.push(t('cluster.news.low', { id: now.id }));
  if (then.space !== now.space && now.space === 'full') told.push(t('cluster.news.full', { id: now.id }));
  return told;
}

function listOf(names: readonly string[]): string {
  const last = names.at(-1) ?? '';
  return names.length > 1 ? t('cluster.and', { names: names.slice(0, -1).join(', '), last }) : last;
}
