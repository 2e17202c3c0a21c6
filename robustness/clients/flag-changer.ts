import { setTimeout as sleep } from 'node:timers/promises';
import type { Random } from '../random.js';
import type { Flag } from './busy-caller.js';
import type { Way } from './caller.js';
import { NodeChoice } from './node-choice.js';

/** Average milliseconds between two changes. */
const pause = 400;
/** Milliseconds from which a change may have taken two paths to the store. */
const slow = 1_000;
const readTimeout = 1_500;

/**
 * Turns a flag on and off, and after each change reads it at once through another node. A slow change may have a copy
 * that is still under way. The changer undoes such a change and goes on with a new flag, so that the effect of the copy
 * stays for the final reads. It also gives up a flag after an unknown outcome, which would excuse every later state.
 */
export class FlagChanger {
  /** All flags so far. */
  readonly flags: Flag[] = [];
  private readonly nodes: NodeChoice;

  /** `create`: returns a flag that is off; undefined if that fails. */
  constructor(
    private readonly create: (way: Way) => Promise<Flag | undefined>,
    nodeCount: number,
    private readonly random: Random,
    private readonly slowdown: number,
  ) {
    this.nodes = new NodeChoice(random, nodeCount);
  }

  async run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      this.nodes.move();
      const flag = await this.create(this.nodes.patient());
      if (flag) {
        this.flags.push(flag);
        await this.change(flag, signal);
      } else await sleep(pause);
    }
  }

  private async change(flag: Flag, signal: AbortSignal): Promise<void> {
    const { nodes, random } = this;
    for (let on = true; !signal.aborted; await sleep(2 * pause * this.slowdown * random.next())) {
      if (random.chance(0.3)) nodes.move();
      const [way, begin] = [nodes.patient(), performance.now()];
      const elsewhere = {
        node: (way.node + random.int(1, nodes.count)) % nodes.count,
        deadline: readTimeout,
      };
      // Fills the other node's caches. A node that has to look up the session catches up by that alone.
      const warming = flag.read(elsewhere);
      const { outcome } = await flag.set(way, on);
      const isSlow = performance.now() - begin > slow;
      if (outcome === 'ok') on = !on;
      else nodes.failed();
      if (outcome === 'ok' && isSlow) await flag.set(way, on);
      await Promise.all([warming, flag.read(elsewhere)]);
      if (isSlow || outcome === 'unknown') return;
    }
  }
}
