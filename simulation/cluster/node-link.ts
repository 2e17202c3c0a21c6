import { StoreError } from '../../src/storage/kv/store-error.js';
import type { StoreCall, StoreLink } from '../store/replica.js';
import { rowName } from '../store/row-name.js';
import { world, type Process } from '../world/world.js';
import type { CallFault, Environment } from './environment.js';

/** Milliseconds until a call fails, and by which a commit of unknown outcome can be late. */
const failureDelay = 150;
const maxLateness = 1_000;

export function describeCall({ kind, rows }: StoreCall): string {
  return `${kind} of ${[...new Set(rows.map((row) => rowName('key' in row ? row.key : row.start)))].join(', ')}`;
}

/** Delays and fails a node's calls to the store. */
export class NodeLink implements StoreLink {
  /** The node has no majority until then. */
  cutUntil = 0;
  lastCommitTime = -Infinity;

  constructor(
    private readonly environment: Environment,
    private readonly node: Process & { readonly name: string },
    private readonly onFeed: () => void,
  ) {}

  request<T>(call: StoreCall, execute: () => T): Promise<T> {
    const { environment, node } = this;
    const isCommit = call.kind === 'commit';
    if (isCommit) this.lastCommitTime = world.now;
    const run = environment.trace ? () => this.traced(call, execute) : execute;
    if (this.cutUntil > world.now || environment.meets('unavailable')) return this.fail(call, 'UNAVAILABLE');
    const fault = environment.onStoreCall?.(node, call) ?? (isCommit ? this.unknownOutcome() : undefined);
    if (fault && !fault.strike) {
      const lateness = environment.meets('late') ? maxLateness * environment.random.next() : 0;
      if (fault.when === 'after') world.after(lateness, run, world.outside);
      return this.fail(call, isCommit ? 'UNKNOWN_OUTCOME' : 'UNAVAILABLE');
    }
    if (fault?.when === 'before') fault.strike?.();
    return new Promise((resolve) => {
      const arrive = (): void => {
        const result = run();
        if (fault?.when === 'after') fault.strike?.();
        world.after(environment.delay(), () => resolve(result), node);
      };
      // A call that is on its way outlives its node.
      world.after(environment.delay(), arrive, node.state === 'running' ? world.outside : node);
    });
  }

  lag(): number {
    return this.environment.rates.lag * this.environment.random.next();
  }

  async follow(commitTime: number): Promise<void> {
    const { environment, node } = this;
    const arrival = commitTime + environment.delay() + this.lag() - performance.now();
    await world.sleep(Math.max(0, arrival, this.cutUntil - world.now), node);
    this.onFeed();
    if (!environment.meets('compacted')) return;
    environment.trace?.add('step', `${node.name}: the feed is compacted`);
    throw new StoreError('COMPACTED', 'simulated');
  }

  private unknownOutcome(): CallFault | undefined {
    const { environment } = this;
    return environment.meets('unknown') ? { when: environment.random.pick(['before', 'after']) } : undefined;
  }

  private async fail(call: StoreCall, code: StoreError['code']): Promise<never> {
    this.environment.trace?.add(
      call.kind === 'read' ? 'detail' : 'step',
      `${this.node.name}: ${code} for the ${describeCall(call)}`,
    );
    await world.sleep(failureDelay, this.node);
    throw new StoreError(code, 'simulated');
  }

  private traced<T>(call: StoreCall, execute: () => T): T {
    const { data, trace } = this.environment;
    const { revision } = data;
    const result = execute();
    const changes = data.log[revision]?.batch.changes;
    const rows = changes?.map(({ type, key }) => `${type === 'put' ? '+' : '-'}${rowName(key)}`);
    const values = changes?.flatMap((change) =>
      change.type === 'put' ? [change.key, change.value] : [change.key],
    );
    const { name } = this.node;
    if (rows) trace?.add('step', `  ${name} commits r${data.revision}: ${rows.join(' ')}`, values);
    else trace?.add('detail', `  ${name}: ${call.kind === 'commit' ? 'refused ' : ''}${describeCall(call)}`);
    return result;
  }
}
