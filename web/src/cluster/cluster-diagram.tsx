import type { ClusterNode, ClusterStatus } from '../../../src/client/types.js';
import { classes } from '../ui/styles/classes.js';
import { severityOf, summaryOf, type Severity } from './cluster-summary.js';
import { t } from '../i18n/translate.js';
import styles from './cluster-diagram.module.css';

const width = 640;
const height = 430;
const middle = { x: width / 2, y: 222 };
const reach = { x: 215, y: 150 };
const radius = 38;

/** The visible part of the picture if there is only one node. */
const alone = `0 ${middle.y - 70} ${width} 170`;

type Point = { readonly x: number; readonly y: number };

/**
 * The nodes in a ring, with lines from the leader to its followers. The list below contains the same
 * information.
 */
export function ClusterDiagram({
  status,
  stale,
}: {
  readonly status: ClusterStatus;
  readonly stale: boolean;
}) {
  const { nodes, faultsToleratedNow } = status;
  const placed = nodes.map((node, at) => ({ node, place: placeOf(at, nodes.length) }));
  const leader = placed.find(({ node }) => node.role === 'leader' && node.health === 'healthy');
  return (
    <svg
      viewBox={nodes.length === 1 ? alone : `0 0 ${width} ${height}`}
      className={classes(styles.picture, stale && styles.stale)}
      role="img"
      aria-label={t('cluster.picture', { summary: summaryOf(status) })}
    >
      {leader &&
        placed
          .filter(({ node }) => node !== leader.node)
          .map(({ node, place }) => <Link key={node.id} from={leader.place} to={place} node={node} />)}
      {nodes.length > 1 && (
        <g className={styles.middle}>
          <circle cx={middle.x} cy={middle.y} r="56" className={styles.plate} />
          <text x={middle.x} y={middle.y + 6} className={styles.number}>
            {faultsToleratedNow}
          </text>
          <text x={middle.x} y={middle.y + 28} className={styles.caption}>
            {t('cluster.moreMayFail')}
          </text>
        </g>
      )}
      {placed.map(({ node, place }) => (
        <NodeMark
          key={node.id}
          node={node}
          place={place}
          here={node.id === status.nodeId}
          severity={severityOf(node, status)}
        />
      ))}
    </svg>
  );
}

function Link({ from, to, node }: { readonly from: Point; readonly to: Point; readonly node: ClusterNode }) {
  const up = node.health === 'healthy';
  const line = { x1: from.x, y1: from.y, x2: to.x, y2: to.y };
  return (
    <>
      <line {...line} className={up ? styles.link : styles.broken} />
      {up && <line {...line} key={node.appliedRevision} className={styles.pulse} pathLength="100" />}
    </>
  );
}

type NodeMarkProps = {
  readonly node: ClusterNode;
  readonly place: Point;
  readonly here: boolean;
  readonly severity: Severity | undefined;
};

function NodeMark({ node, place, here, severity }: NodeMarkProps) {
  const { x, y } = place;
  const down = node.health === 'unreachable';
  const look = down ? styles.down : node.health === 'no-quorum' || node.unfit ? styles.cutOff : styles.up;
  const leads = node.role === 'leader' && node.health === 'healthy';
  return (
    <g
      className={classes(styles.node, look, leads && styles.leader)}
      data-severity={down ? undefined : severity}
    >
      {here && !down && <circle cx={x} cy={y} r={radius + 8} className={styles.here} />}
      <circle cx={x} cy={y} r={radius} className={styles.disc} />
      {down ? (
        <path d={`M${x - 10} ${y - 10}l20 20m0 -20l-20 20`} className={styles.cross} />
      ) : (
        <Mark x={x} y={y} leads={leads} hasProblem={severity !== undefined} />
      )}
      <text x={x} y={y + radius + 24} className={styles.name}>
        {node.id}
      </text>
      <text x={x} y={y + radius + 42} className={styles.role}>
        {wordFor(node)}
        {here && !down ? ` · ${t('cluster.servesYou')}` : ''}
      </text>
    </g>
  );
}

type MarkProps = Point & { readonly leads: boolean; readonly hasProblem: boolean };

/** An exclamation mark for a node with a problem. Otherwise a flag for the leader, and a check mark for the others. */
function Mark({ x, y, leads, hasProblem }: MarkProps) {
  if (hasProblem) return <path d={`M${x} ${y - 14}v17m0 10v1`} className={styles.sign} />;
  return leads ? (
    <path d={`M${x - 8} ${y + 14}v-28h18l-5 7 5 7h-18`} className={styles.sign} />
  ) : (
    <path d={`M${x - 11} ${y + 1}l8 8 14 -17`} className={styles.sign} />
  );
}

/** The state of a node in a word or two. */
export function wordFor({ health, role, fault, unfit, conditions = [] }: ClusterNode): string {
  if (conditions.some(({ id }) => id === 'NODE_DAMAGED')) return t('cluster.states.damaged');
  if (unfit && !fault) return t('cluster.states.unfit');
  const state = fault ?? (health === 'healthy' ? role : health);
  return t(`cluster.states.${state ?? 'follower'}`);
}

/** The first node is at the top, and the others follow clockwise. A single node is in the middle. */
function placeOf(at: number, count: number): Point {
  if (count === 1) return middle;
  const angle = (at / count) * 2 * Math.PI - Math.PI / 2;
  return { x: middle.x + reach.x * Math.cos(angle), y: middle.y - 20 + reach.y * Math.sin(angle) };
}
