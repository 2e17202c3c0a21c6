import { randomBytes } from 'node:crypto';
import type { Logger } from 'pino';
import type { ChatContext } from '../../src/chat/context/chat-context.js';
import type { PasswordHasher } from '../../src/chat/context/password-hasher.js';
import { ChatError } from '../../src/chat/errors/chat-error.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { createChat, type Chat, type ChatOptions } from '../../src/features/create-chat.js';
import { Rest } from '../../src/platform/jobs/rest.js';
import { ServiceClock } from '../../src/node/clock/service-clock.js';
import { defaultLimits } from '../../src/config/limits-config.js';
import { Conditions } from '../../src/node/conditions/conditions.js';
import { clusterRequestTimeout } from '../../src/rpc/limits/request-deadline.js';
import { RequestLimits } from '../../src/rpc/limits/request-limits.js';
import type { ServerContext } from '../../src/rpc/request-context.js';
import type { Cluster } from '../../src/node/status/cluster.js';
import { CachedStore } from '../../src/storage/kv/cached-store.js';
import { BarrierStore } from '../../src/storage/kv/read-barrier.js';
import { Replica } from '../store/replica.js';
import { Process, world } from '../world/world.js';
import type { Environment } from './environment.js';
import { NodeLink } from './node-link.js';

export const publicUrl = 'https://chat.example';

/** A salt, and the password itself. */
const hasher: PasswordHasher = {
  hash: async (password) => world.sleep(30).then(() => `${randomBytes(4).toString('hex')}${password}`),
  verify: async (hash, password) => world.sleep(30).then(() => hash?.slice(8) === password),
};

/** One life of a node, from its start to its crash. It stands in for `HoldfastServer`. */
export class SimulatedNode extends Process implements ServerContext<Chat> {
  readonly name: string;
  readonly link: NodeLink;
  readonly logger: Logger;
  readonly context: ChatContext;
  readonly cluster: Cluster;
  readonly addresses = { url: publicUrl, servers: [], webServers: [publicUrl] };
  readonly requestTimeout: number | undefined;
  /** All accounts are created from one address. */
  readonly limits = new RequestLimits({ ...defaultLimits, accountCreations: undefined }, Date.now);
  /** A crash calls these, to reset the node's connections. */
  readonly onCrash = new Set<() => void>();
  serving: Chat | undefined;
  private readonly rest = new Rest();

  /** `leader`: the index of the leader, as far as this node knows. */
  constructor(
    readonly environment: Environment,
    readonly index: number,
    public leader: number,
    alone: boolean,
  ) {
    super();
    const id = `node${index + 1}`;
    const { rest } = this;
    const link = new NodeLink(environment, this, () => rest.interrupt());
    const replica = new Replica(environment.data, link);
    // Small enough for evictions.
    const cache = { capacity: 32 * 1_024, isServing: () => this.cluster.ready };
    const elapsed = (): number => performance.now();
    [this.name, this.link, this.logger] = [id, link, loggerOf(environment, id)];
    this.requestTimeout = alone ? undefined : clusterRequestTimeout;
    this.context = {
      store: alone ? replica : new BarrierStore(new CachedStore(replica, cache)),
      hasher,
      now: Date.now,
      elapsed,
      random: randomBytes,
      logger: this.logger,
      alone,
      jobObserver: {
        rest,
        onStart: () => undefined,
        onRun(name, _, duration) {
          if (duration > 0 && link.lastCommitTime >= world.now - duration) environment.writingJobs.add(name);
        },
      },
    };
    this.cluster = {
      status: () =>
        Promise.resolve({ nodeId: id, nodes: [{ id }], faultsToleratedNow: 0, faultsToleratedMax: 0 }),
      node: () => Promise.resolve({ id }),
      get ready() {
        return link.cutUntil <= world.now;
      },
      clock: new ServiceClock({ wall: Date.now, monotonic: elapsed }, true),
      conditions: new Conditions(this.logger, undefined, { rest }),
      reports: { unindexedMessages: 0 },
      quotaBytes: 0,
      leaderChanges: 0,
    };
  }

  get chat(): Chat {
    if (!this.serving) throw new ChatError('STORE_UNAVAILABLE');
    return this.serving;
  }

  get isHealthy(): boolean {
    return this.state === 'running' && this.serving !== undefined && this.cluster.ready;
  }

  readonly isMyTurn = (): boolean => this.leader === this.index && this.cluster.ready;

  /** Call it in an event of this node. */
  async start(options: ChatOptions): Promise<void> {
    const { context, isMyTurn } = this;
    await raiseSchema(context.store);
    const pages = (): string[] => [publicUrl];
    const chat = createChat(context, {
      isMyTurn,
      isReady: () => this.cluster.ready,
      pages,
      cacheScale: 0.01,
      ...options,
    });
    await chat.start();
    this.serving = chat;
    setInterval(() => this.rest.noteCalm(), 1_000);
  }

  follow(leader: number): void {
    this.leader = leader;
    this.rest.interrupt();
  }
}

function loggerOf(environment: Environment, name: string): Logger {
  const ignore = (): void => undefined;
  const log = ({ err }: { err?: Error }, message: string): void => {
    environment.trace?.add('step', `${name} logs: ${message} (${err?.message})`);
    for (const cause of [err, err?.cause])
      if (cause instanceof TypeError || cause instanceof RangeError)
        environment.report(`a node logs "${message}: ${cause.message}"`, cause);
  };
  return {
    debug: ignore,
    info: ignore,
    warn: log,
    error: log,
    isLevelEnabled: () => false,
  } as unknown as Logger;
}
