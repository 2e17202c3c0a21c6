import { webAddressOf, type ClusterPlan, type NodePlan } from './cluster-plan.js';

export type NodeRow = {
  readonly node: NodePlan;
  /** For example 'leader', 'follower', 'no majority', 'starting' or 'ended by SIGKILL'. */
  readonly state: string;
  /** The node knows a leader. */
  readonly healthy: boolean;
  readonly revision: number | undefined;
  readonly bytes: number | undefined;
};

export type Faults = { readonly now: number; readonly max: number; readonly majority: boolean };

export function countFaults(rows: readonly NodeRow[]): Faults {
  const majority = Math.floor(rows.length / 2) + 1;
  const healthy = rows.filter((row) => row.healthy).length;
  return {
    now: Math.max(0, healthy - majority),
    max: rows.length - majority,
    majority: healthy >= majority,
  };
}

export function faultsLine({ now, max, majority }: Faults): string {
  if (!majority) return 'Too many nodes are down. The cluster needs a majority for reads and writes.';
  if (now === 0) return 'No fault tolerance: the next node failure stops the cluster.';
  const failures = now === 1 ? 'node failure' : 'node failures';
  if (now === max) return `The cluster can survive ${now} ${failures}.`;
  return `The cluster can survive ${now} more ${failures} (${max} when all nodes are up).`;
}

/**
 * The text for a terminal. It always has the same number of lines, because `log-update` would otherwise lose
 * the last one. `ca`: the authority that clients need.
 */
export function renderPage(
  rows: readonly NodeRow[],
  plan: Pick<ClusterPlan, 'tls' | 'folder'>,
  { colours, columns, ca }: { colours: boolean; columns: number; ca: string | undefined },
): string {
  return [
    '',
    `Holdfast is running ${rows.length} nodes on this machine. Data and logs (nodeN.log): ${plan.folder}`,
    '',
    renderTable(rows, colours, plan, columns),
    '',
    faultsLine(countFaults(rows)),
    ...(ca === undefined ? [] : [`Connect clients with --ca ${ca}`]),
    `Press Ctrl-C to stop all nodes, or 1 to ${rows.length} to restart a stopped node.`,
    '',
  ].join('\n');
}

/** Uses only the most important columns that fit into the width. */
export function renderTable(
  rows: readonly NodeRow[],
  colours: boolean,
  plan: Pick<ClusterPlan, 'tls'> = { tls: false },
  columns = Infinity,
): string {
  const paint = (code: number, text: string) => (colours ? `\u001b[${code}m${text}\u001b[0m` : text);
  const cells = rows.map(({ node, state, revision, bytes }) => [
    node.id,
    state,
    `localhost:${node.port}`,
    webAddressOf(plan, node),
    `localhost:${node.raftPort}`,
    revision === undefined ? '–' : String(revision),
    bytes === undefined ? '–' : `${(bytes / 1_048_576).toFixed(1)} MiB`,
  ]);
  const header = ['node', 'state', 'gRPC', 'web', 'Raft', 'revision', 'database'];
  const widths = header.map((title, i) => Math.max(title.length, ...cells.map((row) => row[i]?.length ?? 0)));
  // Wrapped rows would be unreadable, so cut off what does not fit.
  let shown = header.length;
  const width = () => widths.slice(0, shown).reduce((sum, one) => sum + 2 + one, 0);
  while (shown > 2 && width() > columns) shown -= 1;
  const line = (row: readonly string[]) =>
    row
      .slice(0, shown)
      .map((cell, i) => cell.padEnd(widths[i] ?? 0))
      .join('  ');
  const lines = cells.map((row, i) => {
    const { healthy = false, state = '' } = rows[i] ?? {};
    if (!healthy) return paint(31, line(row));
    return state === 'leader' ? paint(32, line(row)) : line(row);
  });
  return [paint(2, line(header)), ...lines].map((text) => `  ${text.trimEnd()}`).join('\n');
}
