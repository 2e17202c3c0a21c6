import { rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { exists } from '../../platform/folder/exists.js';
import { syncFolder } from '../../platform/folder/sync-folder.js';
import { backOffDelay } from '../../platform/retry/back-off.js';
import { errorMessage } from '../../platform/text/error-message.js';
import type { MemberRoute } from '../names/name-fallback.js';
import type { Compactions } from './compactions.js';
import { dataLost, portTaken, EngineError } from './engine-error.js';
import type { EngineLogger } from './engine-logger.js';
import { discardDamaged } from './made-certificate.js';
import { etcdFolder } from './member-flags.js';
import { describeExit, MemberProcess, type MemberExit } from './member-process.js';
import { socketName } from './socket-address.js';

/**
 * The life of a member, from its `start`:
 *
 *     stopped → starting → running ⇄ restarting
 *                  ↓          ↓          ↓
 *               stopped ←  stopping  ←───┘
 */
export type MemberState =
  /** There is no process. None was started yet, or no other one will be. `failure`: why. */
  | { readonly name: 'stopped'; readonly failure?: EngineError }
  /** The first process does not answer yet. If it ends now, the start has failed. */
  | { readonly name: 'starting' }
  /** The process has loaded its data and takes part in the cluster. It may not know a leader. */
  | { readonly name: 'running'; readonly pid: number }
  /** The process has ended. The next one has not started yet, or does not answer yet. `isPlanned`: see `restart`. */
  | {
      readonly name: 'restarting';
      readonly reason: string;
      readonly attempt: number;
      readonly isPlanned: boolean;
    }
  /** The process was told to end. */
  | { readonly name: 'stopping' };

export type MemberOptions = {
  readonly program: string;
  readonly flags: readonly string[];
  /** The node's folder. The caller holds its lock. */
  readonly folder: string;
  readonly logger: EngineLogger;
  /** Called before each start. Default: etcd uses DNS. */
  readonly route?: () => Promise<MemberRoute>;
  /** Whether the member answers on its Raft port. */
  readonly isUp: (signal: AbortSignal) => Promise<boolean>;
  /** Whether the cluster has removed the member. */
  readonly isRemoved: (signal: AbortSignal) => Promise<boolean>;
  /** As in `DataGuard`. */
  readonly inspect?: (exit: MemberExit, isFirstStart: boolean) => Promise<EngineError | undefined>;
  /** Is told what the log says. */
  readonly compactions?: Compactions;
  /** Called for each entry of the log. */
  readonly onLog?: () => void;
  /** Called before the process is told to end. */
  readonly beforeStop: () => void;
  readonly timing?: Partial<MemberTiming>;
};

/** All in milliseconds. */
export type MemberTiming = {
  /** Maximum time for the first start. A database of many GiB takes minutes on a slow disk. */
  readonly start: number;
  /** Delay before the first restart. It doubles with each further failure. */
  readonly firstDelay: number;
  readonly longestDelay: number;
  /** After running for this long, a process counts as healthy, and the delay starts again at `firstDelay`. */
  readonly steady: number;
  /** Time between SIGTERM and SIGKILL. */
  readonly stop: number;
};

const defaultTiming: MemberTiming = {
  start: 300_000,
  firstDelay: 250,
  longestDelay: 15_000,
  steady: 30_000,
  stop: 10_000,
};

/**
 * The first entry that etcd logs after each rename of a database file. It doesn't always sync the folder, so the node does
 * (docs/development/design/cluster.md#syncs-that-etcd-leaves-out).
 */
const renameMessages = new Set([
  'finished defragmenting directory',
  // The same in etcd 3.4.
  'defragmented',
  // The leader's copy of the database has arrived, and then has replaced the member's own.
  'saved database snapshot to disk',
  'opened backend db',
]);

/** Supervises the etcd process of a node, and restarts it whenever it ends unexpectedly. */
export class Member {
  /** Milliseconds that the last process needed to load its data. */
  startDuration = 0;
  private current: MemberState = { name: 'stopped' };
  private readonly listeners = new Set<(state: MemberState) => void>();
  private readonly timing: MemberTiming;
  private readonly end = new AbortController();
  private process: MemberProcess | undefined;
  /** Starts the process, then supervises it. Never rejects. */
  private work: Promise<unknown> = Promise.resolve();
  private closing: Promise<void> | undefined;
  private flags: readonly string[];
  /** Set while the process is being replaced: the reason for this. */
  private changing: string | undefined;

  constructor(private readonly options: MemberOptions) {
    this.flags = options.flags;
    this.timing = { ...defaultTiming, ...options.timing };
  }

  get state(): MemberState {
    return this.current;
  }

  /** Calls the listener with each new state. Returns a function that stops this. */
  onState(listener: (state: MemberState) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /**
   * Resolves when the member takes part in the cluster, which needs no majority. But etcd only answers on its
   * socket once it has reached one. Throws EngineError PORT_TAKEN, START_FAILED, REMOVED, CLOSED, and then
   * leaves no process behind.
   */
  async start(): Promise<void> {
    if (this.closing) throw closed();
    this.enter({ name: 'starting' });
    const first = this.startFirst();
    this.work = first.then(
      (process) => this.supervise(process),
      () => undefined,
    );
    await first;
  }

  /** Resolves when the process has ended. Idempotent. */
  async close(): Promise<void> {
    this.closing ??= this.stop();
    await this.closing;
  }

  /** Like `close`, but the process gets no time to send anything. */
  async kill(): Promise<void> {
    this.process?.kill();
    await this.close();
  }

  /** Kills the process, and starts the next one with these flags. `reason` is logged. */
  restart(flags: readonly string[], reason: string): void {
    this.flags = flags;
    this.changing = reason;
    this.process?.kill();
  }

  /** Makes etcd's renames durable. A failure ends the process, as a failed sync of its own does, and is thrown. */
  async syncRenames(): Promise<void> {
    const { process } = this;
    const { folder, logger } = this.options;
    try {
      await syncDatabaseFolder(folder);
    } catch (err) {
      logger.error(
        { err },
        "etcd must restart because its database folder could not be synced. Check this machine's disk.",
      );
      process?.kill();
      throw err;
    }
  }

  private async stop(): Promise<void> {
    const { name } = this.current;
    if (name !== 'stopped') this.enter({ name: 'stopping' });
    this.options.beforeStop();
    this.end.abort();
    if ((await this.process?.stop(this.timing.stop)) ?? true) await this.work;
    else
      this.options.logger.error(
        {},
        'etcd cannot be stopped because its disk is not responding. The node is exiting without waiting for it.',
      );
    if (name !== 'stopped') this.enter({ name: 'stopped' });
  }

  private async startFirst(): Promise<MemberProcess> {
    const { signal } = this.end;
    const patience = performance.now() + this.timing.start;
    for (;;) {
      let late = false;
      const timer = setTimeout(() => {
        late = true;
        this.process?.kill();
      }, patience - performance.now());
      const exit = await this.run();
      clearTimeout(timer);
      if (exit instanceof MemberProcess) return exit;
      if (isPassing(exit) && !signal.aborted && performance.now() < patience) {
        await sleep(this.timing.firstDelay, undefined, { signal }).catch(() => undefined);
        continue;
      }
      const failure = signal.aborted ? closed() : await this.explain(exit, late);
      this.enter({ name: 'stopped', failure });
      throw failure;
    }
  }

  private async supervise(first: MemberProcess): Promise<void> {
    let began = performance.now();
    let exit = await first.wait();
    for (let attempt = 1; !this.closing; attempt += 1) {
      const ended = performance.now();
      const failure = (await this.removal(exit)) ?? (await this.inspect(exit, false));
      if (failure) {
        if (failure.code !== 'DAMAGED') this.options.logger.error({}, failure.message);
        this.enter({ name: 'stopped', failure });
        return;
      }
      if (this.changing !== undefined || performance.now() - began > this.timing.steady) attempt = 1;
      const delay = backOffDelay(attempt - 1, {
        first: this.timing.firstDelay,
        longest: this.timing.longestDelay,
      });
      const reason = this.changing ?? describeExit(exit);
      const isPlanned = this.changing !== undefined;
      this.enter({ name: 'restarting', reason, attempt, isPlanned });
      if (!isPlanned)
        this.options.logger.warn({ attempt, delay }, `etcd has ended (${reason}) and will be restarted`);
      this.changing = undefined;
      // The time for checking the files is part of the delay.
      const rest = Math.max(0, ended + delay - performance.now());
      await sleep(rest, undefined, { signal: this.end.signal }).catch(() => undefined);
      if (this.end.signal.aborted) return;
      began = performance.now();
      const outcome = await this.run();
      exit = outcome instanceof MemberProcess ? await outcome.wait() : outcome;
    }
  }

  /** Runs one process until it takes part in the cluster or has ended. */
  private async run(): Promise<MemberProcess | MemberExit> {
    try {
      const process = await this.launch();
      return (await this.readyOrEnded(process)) ?? process;
    } catch (error) {
      return { status: null, signal: null, reason: errorMessage(error) };
    }
  }

  private async launch(): Promise<MemberProcess> {
    const { program, folder, logger } = this.options;
    // If the file exists again later, this process has created it, and not an older one.
    await rm(join(folder, socketName), { force: true });
    await discardDamaged(folder);
    // The last process, or its node, may have ended between a rename and the sync.
    await syncDatabaseFolder(folder);
    const route = await this.options.route?.();
    const process = MemberProcess.start(program, this.flags, folder, logger, route);
    this.process = process;
    const { compactions, onLog } = this.options;
    compactions?.interrupt();
    process.log.onEntry = (message, fields) => {
      if (renameMessages.has(message)) this.syncRenames().catch(() => undefined);
      onLog?.();
      compactions?.take(message, fields);
      route?.onEntry(message, fields);
    };
    if (this.end.signal.aborted) process.kill();
    return process;
  }

  /** Returns undefined when the member takes part in the cluster. */
  private async readyOrEnded(process: MemberProcess): Promise<MemberExit | undefined> {
    const { folder, isUp } = this.options;
    const socket = join(folder, socketName);
    const began = performance.now();
    while (!process.hasEnded()) {
      if ((await exists(socket)) && (await isUp(this.end.signal)) && !process.hasEnded()) {
        this.startDuration = performance.now() - began;
        if (!this.closing) this.enter({ name: 'running', pid: process.pid ?? 0 });
        return undefined;
      }
      await Promise.race([process.wait(), sleep(20)]);
    }
    return process.wait();
  }

  private async explain(exit: MemberExit, late: boolean): Promise<EngineError> {
    const { folder } = this.options;
    const removed = await this.removal(exit);
    if (removed) return removed;
    const [, taken] = /listen tcp (\S+): bind: address already in use/.exec(exit.reason) ?? [];
    if (taken !== undefined) return portTaken(taken);
    // The cluster knows that this node had data. The members that were asked before the start did not know
    // it, for example because they had only just returned.
    if (exit.reason.includes('has already been bootstrapped')) return dataLost(basename(folder));
    const damage = await this.inspect(exit, true);
    if (damage) return damage;
    const what = late ? `did not start within ${this.timing.start / 1_000} s` : 'failed to start';
    const message = `etcd in ${folder} ${what} (${describeExit(exit)}). If its data is damaged, run "holdfast node repair" and start the node again.`;
    return new EngineError('START_FAILED', message);
  }

  /** A verdict that cannot be reached or stored stops the member too, because etcd might drop the evidence. */
  private async inspect(exit: MemberExit, isFirstStart: boolean): Promise<EngineError | undefined> {
    return this.options.inspect?.(exit, isFirstStart).catch((cause: unknown) => {
      const message = `etcd exited (${describeExit(exit)}), and its files could not be checked: ${String(cause)}`;
      return new EngineError('START_FAILED', message, { cause });
    });
  }

  /** etcd exits with status 0 if its member was removed from the cluster. The cluster confirms this. */
  private async removal(exit: MemberExit): Promise<EngineError | undefined> {
    if (exit.status !== 0 || !(await this.options.isRemoved(this.end.signal))) return undefined;
    return removed(this.options.folder);
  }

  private enter(state: MemberState): void {
    this.current = state;
    for (const listener of this.listeners) listener(state);
  }
}

export function removed(folder: string): EngineError {
  return new EngineError(
    'REMOVED',
    `this node was removed from its cluster. Delete ${folder}, which still contains a copy of the data. To use this machine again, add it as a new node.`,
  );
}

/** Does nothing for a member without data. Throws errors of the file system. */
async function syncDatabaseFolder(nodeFolder: string): Promise<void> {
  await syncFolder(join(nodeFolder, etcdFolder, 'member', 'snap')).catch((error: unknown) => {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  });
}

/** etcd ends like this if it reaches a new cluster that has not agreed on its version yet. */
function isPassing({ reason }: MemberExit): boolean {
  return reason.includes('incompatible with current running cluster');
}

function closed(): EngineError {
  return new EngineError('CLOSED', 'the node was stopped during startup');
}
