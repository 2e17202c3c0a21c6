import type { ClusterNode, ClusterStatus } from '../types.js';

type Program = Pick<ClusterNode, 'version' | 'build'>;

/** Such as 0.6.0+1a2b3c4d5e6f: version and build, as semantic versioning writes them. */
export function versionText({ version, build }: Program): string {
  return build === '' ? version : `${version}+${build}`;
}

/** How a node's program differs from that of the node that answered; undefined if it is the same or unknown. */
export function versionMark(
  node: ClusterNode,
  { nodeId, nodes }: Pick<ClusterStatus, 'nodeId' | 'nodes'>,
): 'older' | 'newer' | 'another build' | undefined {
  const own = nodes.find(({ id }) => id === nodeId);
  if (!own || node.version === '' || own.version === '') return undefined;
  const order = compare(node.version, own.version);
  if (order !== 0) return order < 0 ? 'older' : 'newer';
  return node.build === own.build ? undefined : 'another build';
}

function compare(one: string, other: string): number {
  const numbers = (version: string) => version.split(/[.-]/).map((part) => Number.parseInt(part, 10) || 0);
  const [left, right] = [numbers(one), numbers(other)];
  const at = left.findIndex((number, index) => number !== (right[index] ?? 0));
  return at < 0 ? 0 : (left[at] ?? 0) - (right[at] ?? 0);
}
