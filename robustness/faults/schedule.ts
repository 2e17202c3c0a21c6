import type { HistoryWriter } from '../history/history-writer.js';
import type { FaultRecord } from '../history/record.js';
import type { Random } from '../random.js';
import { clockJump, clockLeader, clockStart } from './clock-faults.js';
import { damage, powerCut, staleMajority } from './disk-faults.js';
import {
  clockKinds,
  damageKinds,
  diskKinds,
  isPartial,
  type DiskKind,
  type Fault,
  type FaultKind,
  type FaultParts,
  type PartialKind,
  type PlainKind,
} from './fault.js';
import { blockRaft, cut, hold, outage, slow } from './network-faults.js';
import { clock, crash, halt, kill, pause, replace, restart, rollingRestart } from './node-faults.js';
import { partialFault } from './partial-faults.js';
import { compact, defragment, findLeader, quota } from './store-faults.js';
import { handover, unansweredOperations, writerKinds } from './writer-faults.js';

/** Faults that affect one node. Several of them can happen at the same time. */
const ofOneNode = [
  'kill',
  'pause',
  'halt',
  'cut',
  'cut-out',
  'cut-in',
  'slow',
  'clock',
  'clock-start',
  'restart',
  'compact',
  'defragment',
] as const;
type OfOneNode = (typeof ofOneNode)[number];

/** Faults that always hit the leader's node, and happen alone. */
const ofLeader: readonly FaultKind[] = ['crash', 'hold', 'handover', 'block-raft', 'outage'];

/** Faults that accompany a repair. Those of the network can also hit the damaged node. */
const ofNetwork: readonly PlainKind[] = ['cut', 'cut-out', 'cut-in', 'slow'];
const duringRepair: readonly PlainKind[] = [
  ...ofNetwork,
  'kill',
  'crash',
  'pause',
  'halt',
  'restart',
  'handover',
];

/** Milliseconds for which a partial fault stays after the cluster must have recovered. */
const afterRecovery = 20_000;

export type ScheduleOptions = {
  readonly kinds: readonly FaultKind[];
  /** Whether the nodes are on the test bed. */
  readonly onHosts: boolean;
  /** No fault begins after this time, which is from `moment`. */
  readonly until: number;
  readonly now: () => number;
  readonly tell: (line: string) => void;
};

/** Makes faults, one or several at a time, with pauses between them. */
export class Schedule {
  private count = 0;
  /** Kinds of faults that have not been made yet, so that each kind is used. */
  private readonly due: PlainKind[];
  private readonly dueOfWriter: PlainKind[] = [];
  private readonly dueOfDisks: DiskKind[] = [];
  private readonly duePartial: PartialKind[] = [];
  private readonly plainKinds: readonly PlainKind[];

  constructor(
    private readonly parts: FaultParts,
    private readonly history: HistoryWriter,
    private readonly random: Random,
    private readonly options: ScheduleOptions,
  ) {
    this.plainKinds = options.kinds.filter(
      (kind): kind is PlainKind => kind !== 'writer' && !isOfDisk(kind) && !isPartial(kind),
    );
    this.due = random.pickSome(this.plainKinds, this.plainKinds.length);
  }

  async run(): Promise<void> {
    const { now, until, kinds } = this.options;
    const turns: (() => Promise<unknown>)[] = [];
    if (kinds.includes('writer')) turns.push(async () => this.strikeWriter());
    if (kinds.some(isOfDisk)) turns.push(async () => this.strikeDisks());
    if (this.plainKinds.length > 0)
      turns.push(async () => Promise.all((await this.next()).map(async (fault) => this.strike(fault))));
    if (kinds.some(isPartial)) turns.push(async () => this.strikePartly());
    for (let turn = 0; now() < until; turn += 1) {
      await sleep(this.random.int(1_000, 3_000));
      await turns[turn % turns.length]?.();
      await this.parts.allHealthy();
    }
  }

  private async strikeWriter(): Promise<void> {
    const { parts, random, dueOfWriter } = this;
    const writer = await findLeader(parts.cluster.nodes);
    if (writer === undefined) return;
    if (dueOfWriter.length === 0) dueOfWriter.push(...random.pickSome(writerKinds, writerKinds.length));
    const before = await unansweredOperations(parts, writer);
    await this.strike(this.create(dueOfWriter.pop() ?? 'hold', writer), true);
    const met = (await unansweredOperations(parts, writer)) - before;
    if (!Number.isNaN(met))
      this.options.tell(`  the writer has left ${met} forwarded operations without a result`);
  }

  /** Half breaks one or two nodes. */
  private async strikePartly(): Promise<void> {
    const { parts, random, duePartial } = this;
    const { nodes } = parts.cluster;
    const kinds = this.options.kinds.filter(isPartial);
    const leader = (await findLeader(nodes)) ?? 0;
    const count = nodes.length >= 5 && random.chance(0.4) ? 2 : 1;
    const numbers = random.pickSome(parts.cluster.others(leader), count).map(({ number }) => number);
    if (random.chance(0.6)) numbers[0] = leader;
    this.options.tell(`node${leader + 1} leads`);
    const faults = numbers.map((number) => {
      if (duePartial.length === 0) duePartial.push(...random.pickSome(kinds, kinds.length));
      return partialFault(parts, number, duePartial.pop() ?? 'live-flip');
    });
    // A flip comes first, because it needs a working cluster to send its message.
    faults.sort((a, b) => Number(b.kind === 'live-flip') - Number(a.kind === 'live-flip'));
    const heals = [];
    for (const fault of faults) heals.push(await this.begin(fault));
    const held = Math.max(...faults.map(({ recovery = 0 }) => recovery)) + afterRecovery;
    await Promise.all(heals.map(async (heal) => heal(held)));
  }

  /** Damages one or two nodes, and disturbs their repair with up to two other faults. */
  private async strikeDisks(): Promise<void> {
    const { parts, random, dueOfDisks } = this;
    const { nodes } = parts.cluster;
    const kinds = this.options.kinds.filter(isOfDisk);
    if (dueOfDisks.length === 0) dueOfDisks.push(...random.pickSome(kinds, kinds.length));
    const kind = dueOfDisks.pop() ?? 'power-cut';
    if (kind === 'power-cut') return this.strike(powerCut(parts));
    if (kind === 'stale-majority') return this.strike(staleMajority(parts));
    const numbers = random.pickSome(
      nodes.map(({ number }) => number),
      nodes.length >= 5 ? random.int(1, 3) : 1,
    );
    const others = damageKinds.filter((one) => kinds.includes(one));
    const faults = numbers.map((number, i) => damage(parts, number, i === 0 ? kind : random.pick(others)));
    const heals = await Promise.all(faults.map(async (fault) => this.begin(fault)));
    await Promise.all([...heals.map(async (heal) => heal()), this.disturbRepair(faults)]);
  }

  private async disturbRepair(damages: readonly Fault[]): Promise<void> {
    const { parts, random } = this;
    const kinds = duringRepair.filter((kind) => this.plainKinds.includes(kind));
    const damaged = damages.flatMap(({ nodes }) => nodes);
    const intact = parts.cluster.others(...damaged);
    const numbers = random.pickSome(
      intact.map(({ number }) => number),
      intact.length,
    );
    // The leader performs the repair.
    const leader = random.chance(0.6) ? await findLeader(intact) : undefined;
    numbers.sort((a, b) => Number(b === leader) - Number(a === leader));
    // Only a witness can tell that a folder is old, so such a node must reach the others.
    const cuttable = damages.filter(({ kind }) => kind !== 'old-copy').flatMap(({ nodes }) => nodes);
    const faults = random.pickSome(kinds, random.pick([0, 1, 1, 2])).map((kind, i) => {
      const [number = 0, successor = 0] = i === 0 ? numbers : numbers.toReversed();
      if (kind === 'handover') return handover(parts, number, successor);
      const hitsDamaged = ofNetwork.includes(kind) && random.chance(0.4);
      return this.create(kind, (hitsDamaged ? cuttable.pop() : undefined) ?? number);
    });
    await Promise.all(
      faults.map(async (fault) => {
        await sleep(random.int(0, 8_000));
        await this.strike(fault);
      }),
    );
  }

  /** Chooses the next faults, which happen at the same time. */
  private async next(): Promise<Fault[]> {
    const { cluster } = this.parts;
    const kind = this.due.shift() ?? this.random.pick(this.plainKinds);
    if (!isOfOneNode(kind)) {
      // The leader's node writes the packs, so its disk is the one to lose.
      const hitsLeader = kind === 'replace' ? this.random.chance(0.6) : ofLeader.includes(kind);
      const leader = hitsLeader ? await findLeader(cluster.nodes) : undefined;
      return [this.create(kind, leader ?? this.random.int(0, cluster.nodes.length))];
    }
    const size = cluster.nodes.length;
    const tolerated = Math.floor((size - 1) / 2);
    // Sometimes choose more nodes than may fail. Then nothing may be acknowledged, and nothing may be lost.
    const most = this.random.chance(0.15) ? size : tolerated;
    const numbers = this.random.pickSome(
      cluster.nodes.map(({ number }) => number),
      this.random.int(1, most + 1),
    );
    // Often include the leader's node, because the other nodes forward their commits to it.
    if (this.random.chance(0.4)) {
      const leader = await findLeader(cluster.nodes);
      if (leader !== undefined && !numbers.includes(leader)) numbers[0] = leader;
    }
    const others = this.options.kinds.filter(isOfOneNode);
    const faults = numbers.map((number, i) => this.create(i === 0 ? kind : this.random.pick(others), number));
    // G13 is checked on the test bed, and holds for a minority of wrong clocks.
    const surplus = faults.filter((fault) => clockKinds.includes(fault.kind)).slice(tolerated);
    return this.options.onHosts ? faults.filter((fault) => !surplus.includes(fault)) : faults;
  }

  private create(kind: PlainKind, number: number): Fault {
    const { parts } = this;
    switch (kind) {
      case 'kill':
        return kill(parts, number);
      case 'crash':
        return crash(parts, number);
      case 'pause':
        return pause(parts, number);
      case 'halt':
        return halt(parts, number);
      case 'cut':
      case 'cut-out':
      case 'cut-in':
        return cut(parts, number, kind);
      case 'block-raft':
        return blockRaft(parts, number);
      case 'outage':
        return outage(parts, number);
      case 'hold':
        return hold(parts, number);
      case 'handover':
        return handover(parts, number);
      case 'slow':
        return slow(parts, number);
      case 'clock':
        return this.options.onHosts ? clockJump(parts, number) : clock(parts, number);
      case 'clock-start':
        return clockStart(parts, number);
      case 'clock-leader':
        return clockLeader(parts, number);
      case 'restart':
        return restart(parts, number);
      case 'rolling-restart':
        return rollingRestart(parts);
      case 'replace':
        return replace(parts, number);
      case 'compact':
        return compact(parts, number);
      case 'defragment':
        return defragment(parts, number);
      case 'quota':
        return quota(parts);
    }
  }

  private async strike(fault: Fault, ofWriter = false): Promise<void> {
    const heal = await this.begin(fault, ofWriter);
    await heal();
  }

  /** Resolves when the fault is in force, to a function that holds it for a while and heals it. */
  private async begin(fault: Fault, ofWriter = false): Promise<(milliseconds?: number) => Promise<void>> {
    this.count += 1;
    const { kind, nodes, stops, recovery } = fault;
    const record = {
      type: 'fault' as const,
      id: `fault-${this.count}`,
      kind,
      nodes,
      stops,
      recovery,
      ofWriter,
    };
    await sleep(this.random.int(0, 800));
    // Some faults end before clients or nodes run into timeouts.
    const held = this.random.chance(0.4) ? this.random.int(800, 5_000) : this.random.int(5_000, 12_000);
    this.options.tell(`${kind} ${nodes.map((number) => `node${number + 1}`).join(', ')}`.trim());
    const add = (phase: FaultRecord['phase'], evidence?: string) => {
      const repair = fault.repair && { needed: fault.repair.needed, done: fault.repair.done };
      this.history.add({
        ...record,
        phase,
        ...(evidence !== undefined && { evidence }),
        ...(repair && { repair }),
      });
      if ((repair || (recovery && phase === 'end')) && evidence !== undefined)
        this.options.tell(`  ${evidence}`);
    };
    add('begin');
    try {
      add('held', await fault.begin());
    } catch (error) {
      // These faults need the store, which may have lost its majority because of another fault.
      if (kind !== 'compact' && kind !== 'defragment') throw error;
      add('end', `it could not be done: ${String(error)}`);
      return () => Promise.resolve();
    }
    return async (milliseconds = fault.lasts ?? held) => {
      await sleep(milliseconds);
      add('heal');
      add('end', await fault.heal());
    };
  }
}

function isOfDisk(kind: FaultKind): kind is DiskKind {
  return (diskKinds as readonly FaultKind[]).includes(kind);
}

function isOfOneNode(kind: FaultKind): kind is OfOneNode {
  return (ofOneNode as readonly FaultKind[]).includes(kind);
}

async function sleep(milliseconds: number): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve, milliseconds));
}
