// Faults of G15. A damaged node starts again at once, so that its repair happens while the fault is held.
import { rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually } from '../../harness/deadline.js';
import * as disk from '../../harness/disk-faults.js';
import { readWitnessRecord } from '../../src/node/repair/witness-record.js';
import { checkLog } from '../../src/storage/etcd-files/log-check.js';
import type { NodeProcess } from '../cluster/node-process.js';
import type { Random } from '../random.js';
import type { DamageKind, Fault, FaultParts } from './fault.js';
import { memberStatus } from './store-faults.js';

/** Milliseconds after which the suite stops waiting for a node. The checker's limit is shorter. */
const timeout = 180_000;
/** Number of revisions that an old copy, or a node that was off, lacks at least. */
const missedRevisions = 20n;

/** `needsRepair` is undefined if the damage may be harmless. */
type Damage = { readonly evidence: string; readonly needsRepair?: true };

/** Kills a node, damages its folder and starts it. Sometimes kills it once more, perhaps during its repair. */
export function damage(parts: FaultParts, number: number, kind: DamageKind): Fault {
  const node = parts.cluster.node(number);
  const random = parts.random.fork(kind);
  const repair = new RepairWatch([node]);
  return {
    kind,
    nodes: [number],
    stops: true,
    repair,
    async begin() {
      await repair.begin();
      if (kind !== 'old-copy') await node.kill();
      const others = parts.cluster.others(number);
      const done =
        kind === 'old-copy' ? await rollBack(node, others, random) : damageFiles(node, kind, random);
      repair.needed = done.needsRepair;
      node.damages += 1;
      await node.launch();
      return done.evidence;
    },
    async heal() {
      if (node.pid !== 0 && random.chance(0.3)) {
        await node.kill();
        await node.launch();
      }
      return repair.end(parts);
    },
  };
}

/**
 * A minority is off while the others acknowledge writes. Then all nodes are killed, one of the acknowledgers is damaged,
 * and only this node and the minority start. If the damaged node votes, they form a majority without those writes.
 */
export function staleMajority(parts: FaultParts): Fault {
  const { nodes } = parts.cluster;
  const random = parts.random.fork('stale-majority');
  const victim = random.pick(nodes);
  const stale = random.pickSome(parts.cluster.others(victim.number), Math.floor((nodes.length - 1) / 2));
  const first = [victim, ...stale];
  const repair = new RepairWatch([victim]);
  repair.needed = true;
  return {
    kind: 'stale-majority',
    nodes: nodes.map(({ number }) => number),
    stops: true,
    repair,
    async begin() {
      await repair.begin();
      await Promise.all(stale.map(async (node) => node.kill()));
      await writesReach(victim);
      await Promise.all(nodes.map(async (node) => node.kill()));
      // No witness is reachable, so the files alone must show the damage. etcd itself accepts both kinds.
      const evidence = random.chance(0.5)
        ? disk.zeroBlock(victim.dataFolder, 'log', random)
        : disk.loseLogTail(victim.dataFolder, random);
      victim.damages += 1;
      await Promise.all(first.map(async (node) => node.launch()));
      const hasDecided = () => victim.pid === 0 || victim.isServing || victim.hasCondition('NODE_DAMAGED');
      await eventually(`${victim.id} has checked its files`, hasDecided, timeout);
      return `${stale.map(({ id }) => id).join(', ')} missed writes; ${victim.id}: ${evidence}`;
    },
    async heal() {
      await Promise.all(nodes.filter((node) => !first.includes(node)).map(async (node) => node.launch()));
      return repair.end(parts);
    },
  };
}

/** Kills all nodes at once, and tears the last write of each. */
export function powerCut(parts: FaultParts): Fault {
  const { nodes } = parts.cluster;
  const random = parts.random.fork('power-cut');
  const repair = new RepairWatch(nodes);
  repair.needed = false;
  return {
    kind: 'power-cut',
    nodes: nodes.map(({ number }) => number),
    stops: true,
    repair,
    async begin() {
      await repair.begin();
      await Promise.all(nodes.map(async (node) => node.kill()));
      return nodes.map(({ id, dataFolder }) => `${id}: ${disk.tearLastWrite(dataFolder, random)}`).join('; ');
    },
    async heal() {
      await Promise.all(nodes.map(async (node) => node.launch()));
      return repair.end(parts);
    },
  };
}

/** Recognizes a repair by the new id of a node's member. */
export class RepairWatch {
  needed: boolean | undefined;
  done = false;
  private before = '';

  constructor(private readonly nodes: readonly NodeProcess[]) {}

  async begin(): Promise<void> {
    this.before = await this.memberIds();
  }

  /** Resolves once all nodes of the cluster vote and serve. */
  async end({ allHealthy }: FaultParts): Promise<string> {
    await Promise.all(this.nodes.map(async (node) => node.servingAfterRepair(timeout)));
    await allHealthy();
    const after = await this.memberIds();
    this.done = after !== this.before;
    return this.done ? `repaired: member ${this.before} is now ${after}` : `not repaired: still ${after}`;
  }

  private async memberIds(): Promise<string> {
    const statuses = await Promise.all(this.nodes.map(memberStatus));
    return statuses.map(({ memberId }) => memberId.toString(16)).join(', ');
  }
}

function damageFiles(
  { dataFolder }: NodeProcess,
  kind: Exclude<DamageKind, 'old-copy'>,
  random: Random,
): Damage {
  switch (kind) {
    case 'flip': {
      const target = random.pick(['log', 'database', 'value'] as const);
      return { evidence: disk.flipBits(dataFolder, target, random, random.pick([1, 1, 3])) };
    }
    case 'zero':
      return random.chance(0.5)
        ? { evidence: disk.zeroBlock(dataFolder, 'log', random), needsRepair: true }
        : { evidence: disk.zeroBlock(dataFolder, 'database', random) };
    case 'lost-tail':
      return { evidence: disk.loseLogTail(dataFolder, random), needsRepair: true };
    case 'lost-file': {
      const snapshot = random.chance(0.25) ? disk.deleteFile(dataFolder, 'snapshot') : undefined;
      if (snapshot !== undefined) return { evidence: snapshot };
      const what = random.pick(['log', 'database', 'member'] as const);
      return { evidence: disk.deleteFile(dataFolder, what) ?? '', needsRepair: true };
    }
  }
}

/** Copies the folder of the stopped or the running node, lets the node go on, kills it and restores the copy. */
async function rollBack(node: NodeProcess, others: readonly NodeProcess[], random: Random): Promise<Damage> {
  const isLive = random.chance(0.5);
  const copy = join(dirname(node.logPath), isLive ? 'snapshot-while-running' : 'copy-while-stopped');
  try {
    if (isLive) await node.freeze();
    else await node.stop();
    disk.takeCopy(node.dataFolder, copy);
    if (isLive) node.resume();
    else await node.start();
    await writesReach(node);
    await sleep(random.int(0, 3_000));
    await node.kill();
    const isKnown = !isLive || (await isWitnessed(copy, node, others));
    return { evidence: disk.putBackCopy(node.dataFolder, copy), ...(isKnown && { needsRepair: true }) };
  } finally {
    rmSync(copy, { recursive: true, force: true });
  }
}

/** A copy that is newer than all that the others have heard from the node may catch up without a repair. */
async function isWitnessed(
  copy: string,
  node: NodeProcess,
  others: readonly NodeProcess[],
): Promise<boolean> {
  const endIndex = (await checkLog(join(copy, 'etcd'), 0))?.endIndex ?? 0;
  const records = await Promise.all(others.map(async ({ dataFolder }) => readWitnessRecord(dataFolder)));
  return 2 * records.filter(({ seen }) => (seen[node.id]?.index ?? 0) > endIndex).length >= others.length;
}

async function writesReach(node: NodeProcess): Promise<void> {
  const { revision } = await memberStatus(node);
  const hasGrown = async () => (await memberStatus(node)).revision >= revision + missedRevisions;
  await eventually(`new writes reach ${node.id}`, hasGrown, timeout, 200);
}
