// Virtual time. Each event belongs to a process. All promises settle before the next event, so a timer belongs to the
// process of the event that has set it. A crash drops a process's events, and a pause holds them back.
import { Random } from '../../robustness/random.js';
import { EventQueue } from './event-queue.js';

export type WorldEvent = {
  time: number;
  order: number;
  /** Undefined: canceled. */
  run: (() => void) | undefined;
  readonly owner: Process;
};

export class Process {
  state: 'running' | 'paused' | 'dead' = 'running';
  readonly heldEvents: WorldEvent[] = [];
}

const realImmediate = setImmediate;
const maxEvents = 5_000_000;
const eventsPerTurn = 500;

class World {
  /** Milliseconds since the run began. */
  now = 0;
  /** For the randomness that the product asks for. */
  random = new Random(0);
  /** Clients, providers, the network and the store. It never fails. */
  readonly outside = new Process();
  private current = this.outside;
  private queue = new EventQueue<WorldEvent>();

  after(delay: number, run: () => void, owner = this.current): WorldEvent {
    return this.queue.add({ time: this.now + delay, order: 0, run, owner });
  }

  sleep(delay: number, owner = this.current): Promise<void> {
    return new Promise((resolve) => void this.after(delay, resolve, owner));
  }

  resume(process: Process): void {
    if (process.state !== 'paused') return;
    process.state = 'running';
    for (const event of process.heldEvents.splice(0)) this.queue.add(event);
  }

  /** Runs `main` in a new world. What is left of the previous one never runs again. */
  async run(random: Random, main: () => Promise<void>): Promise<void> {
    [this.now, this.random, this.queue] = [0, random, new EventQueue()];
    const run = { outcome: undefined as Promise<void> | undefined, events: 0 };
    const begin = (): void => {
      const outcome = main();
      const end = (): void => void (run.outcome = outcome);
      outcome.then(end, end);
    };
    this.after(0, begin, this.outside);
    const step = (): void => {
      if (!run.outcome) this.runNext();
    };
    for (; !run.outcome; run.events += eventsPerTurn) {
      if (this.queue.isEmpty || run.events > maxEvents) throw new Error('the run never ends');
      // Node.js settles all promises between two immediates, but completes no I/O.
      for (let i = 0; i < eventsPerTurn; i += 1) realImmediate(step);
      await new Promise((resolve) => realImmediate(resolve));
      const request = process.getActiveResourcesInfo().find((name) => /Req|TCP|UDP|Process/.test(name));
      if (request) throw new Error(`the run has started real I/O (${request})`);
    }
    return run.outcome;
  }

  private runNext(): void {
    for (let event = this.queue.take(); event; event = this.queue.take()) {
      const { run, owner, time } = event;
      if (owner.state === 'paused') owner.heldEvents.push(event);
      if (!run || owner.state !== 'running') continue;
      this.now = Math.max(this.now, time);
      this.current = owner;
      return run();
    }
    return undefined;
  }
}

/** One for the process, like the globals that it replaces. */
export const world = new World();
