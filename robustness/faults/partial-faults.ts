// Faults of G19. They last longer than the cluster may take to recover, so that the recovery can be checked.
import { eventually } from '../../harness/deadline.js';
import { flipText } from '../../harness/disk-faults.js';
import { partialFaults, slowDiskFaults, type Heal } from '../../harness/partial-faults.js';
import { RepairWatch } from './disk-faults.js';
import type { Fault, FaultParts, PartialKind } from './fault.js';

/** Milliseconds within which the healthy nodes must work again. */
const recovery = { usual: 15_000, slowDisk: 60_000 };

export function partialFault(parts: FaultParts, number: number, kind: PartialKind): Fault {
  if (kind === 'live-flip') return liveFlip(parts, number);
  const node = parts.cluster.node(number);
  let heal: Heal | undefined;
  return {
    kind,
    nodes: [number],
    stops: true,
    recovery: slowDiskFaults.includes(kind) ? recovery.slowDisk : recovery.usual,
    async begin() {
      heal = await partialFaults[kind](parts.cluster, number);
      return `in force on ${node.host.name}`;
    },
    async heal() {
      const evidence = `it met ${(await heal?.()) ?? 0} operations`;
      if (node.pid !== 0) return evidence;
      // Exiting is a clean failure, after which a service manager starts the node again.
      const status = await node.ended();
      await node.start();
      return `${evidence}; ${node.id} had exited with ${status}`;
    },
  };
}

/** Flips a bit of a message in a running node's database, shortly before the message is packed. */
function liveFlip(parts: FaultParts, number: number): Fault {
  const node = parts.cluster.node(number);
  const repair = new RepairWatch([node]);
  // Otherwise, the packer usually reads the message first.
  const readsAtOnce = parts.random.chance(0.5);
  let read: (node: number) => Promise<unknown>;
  const readEverywhere = async (): Promise<unknown> =>
    Promise.all(parts.cluster.nodes.map(async (one) => read(one.number)));
  return {
    kind: 'live-flip',
    nodes: [number],
    stops: true,
    recovery: recovery.usual,
    repair,
    async begin() {
      await repair.begin();
      const message = await parts.plantMessage();
      read = message.read;
      const flip = async (): Promise<boolean> => {
        await node.freeze();
        const copies = flipText(node.dataFolder, message.text);
        node.resume();
        return copies > 0;
      };
      await eventually(`the message is in the database of ${node.id}`, flip, 30_000, 100);
      node.damages += 1;
      if (readsAtOnce) await readEverywhere();
      return `flipped a bit of "${message.text}"`;
    },
    async heal() {
      await readEverywhere();
      // A start checks the whole database. Unread damage could otherwise cause a repair during a later fault.
      await node.kill();
      await node.launch();
      return repair.end(parts);
    },
  };
}
