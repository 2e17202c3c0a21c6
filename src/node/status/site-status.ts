import { NodeHealth, SiteLoss } from '../../api/holdfast/v1/cluster_pb.js';

export type SiteMember = {
  readonly learner: boolean;
  /** A learner only until its repair ends. */
  readonly isUnderRepair?: boolean;
  readonly status: { readonly id: string; readonly site?: string; readonly health?: NodeHealth };
};

type PlacedNode = {
  readonly id: string;
  /** Empty if unknown. */
  readonly site: string;
  readonly learner: boolean;
  /** Whether it votes when all nodes are up. */
  readonly hasSeat: boolean;
  readonly healthy: boolean;
};

export type Site = {
  readonly name: string;
  readonly nodeIds: string[];
  readonly voters: number;
  readonly loss: SiteLoss;
  readonly lossNow: SiteLoss;
};

/** The fields of `GetStatusResponse` about sites. */
export type SiteStatus = {
  readonly sites: Site[];
  readonly siteLoss: SiteLoss;
  readonly siteLossNow: SiteLoss;
};

/** Whether the member votes when all nodes are up. A repair doesn't change the cluster's layout. */
export function hasSeat({ learner, isUnderRepair = false }: SiteMember): boolean {
  return !learner || isUnderRepair;
}

/** Groups the nodes by site, and tells for each site whether a majority of the voters remains without it. */
export function siteStatus(members: readonly SiteMember[]): SiteStatus {
  const nodes = members.map((member): PlacedNode => {
    const { id, site = '', health } = member.status;
    const healthy = health === NodeHealth.HEALTHY;
    return { id, site, learner: member.learner, hasSeat: hasSeat(member), healthy };
  });
  const seats = nodes.filter((node) => node.hasSeat);
  const voters = nodes.filter(({ learner }) => !learner);
  const healthyVoters = voters.filter(({ healthy }) => healthy);
  const placed = nodes.filter(({ site }) => site !== '').sort((a, b) => (a.id < b.id ? -1 : 1));
  const sites = [...new Set(placed.map(keyOf))].sort().map((key): Site => {
    const here = placed.filter((node) => keyOf(node) === key);
    const lossAmong = (up: readonly PlacedNode[], all: readonly PlacedNode[]): SiteLoss => {
      const quorum = Math.floor(all.length / 2) + 1;
      const left = up.filter((node) => !here.includes(node));
      if (left.length < quorum) return SiteLoss.NOT_SURVIVED;
      // A node without a site may stand in this one.
      return left.filter(({ site }) => site !== '').length < quorum
        ? SiteLoss.UNSPECIFIED
        : SiteLoss.SURVIVED;
    };
    return {
      name: here[0]?.site ?? key,
      nodeIds: here.map(({ id }) => id),
      voters: here.filter((node) => node.hasSeat).length,
      loss: lossAmong(seats, seats),
      lossNow: lossAmong(healthyVoters, voters),
    };
  });
  return {
    sites,
    siteLoss: worst(sites.map(({ loss }) => loss)),
    siteLossNow: worst(sites.map(({ lossNow }) => lossNow)),
  };
}

/** "Berlin" and "berlin" are one site. Counted as two, they would promise too much. */
function keyOf({ site }: PlacedNode): string {
  return site.normalize().toLowerCase();
}

function worst(losses: readonly SiteLoss[]): SiteLoss {
  const order = [SiteLoss.NOT_SURVIVED, SiteLoss.UNSPECIFIED, SiteLoss.SURVIVED];
  return order.find((loss) => losses.includes(loss)) ?? SiteLoss.UNSPECIFIED;
}
