import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { machineMemory } from '../../platform/machine-memory.js';
import { errorMessage } from '../../platform/text/error-message.js';
import type { MemberRoute } from '../names/name-fallback.js';
import type { EngineLogger } from './engine-logger.js';
import { MemberLog } from './member-log.js';
import { spawnTied } from './spawn-tied.js';

/** Milliseconds within which SIGKILL normally ends a process. */
const killTime = 2_000;
/** Go collects garbage more often as etcd's heap nears this part of the machine's memory. The heap can still grow past it. */
const heapShare = 0.4;
/** Percent by which the heap grows between two collections. Go's default is 100. */
const heapGrowth = 60;

/** How a process ended. */
export type MemberExit = {
  /** Null if a signal ended it, or if it could not be started. */
  readonly status: number | null;
  readonly signal: string | null;
  /** The reason that the process itself has printed. May be empty. */
  readonly reason: string;
};

/** One line of text. */
export function describeExit({ status, signal, reason }: MemberExit): string {
  const how =
    signal !== null ? `signal ${signal}` : status !== null ? `exit status ${status}` : 'not started';
  return reason === '' ? how : `${how}: ${reason}`;
}

/** An etcd process. */
export class MemberProcess {
  readonly log: MemberLog;
  private readonly exit: Promise<MemberExit>;
  private ended = false;

  private constructor(
    private readonly child: ChildProcess,
    logger: EngineLogger,
  ) {
    this.log = new MemberLog(logger);
    for (const stream of [child.stdout, child.stderr]) {
      stream?.setEncoding('utf8');
      stream?.on('data', (chunk: string) => this.log.push(chunk));
    }
    this.exit = this.waitForExit();
  }

  /** Starts etcd with `folder` as its working directory. It is killed when the node ends: see `spawnTied`. */
  static start(
    program: string,
    args: readonly string[],
    folder: string,
    logger: EngineLogger,
    route?: Pick<MemberRoute, 'proxy' | 'flags'>,
  ): MemberProcess {
    const child = spawnTied(program, [...args, ...(route?.flags ?? [])], 'KILL', {
      cwd: folder,
      env: {
        ...heapVariables(),
        ...environment(),
        ...proxyVariables(route?.proxy),
      },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    return new MemberProcess(child, logger);
  }

  get pid(): number | undefined {
    return this.child.pid;
  }

  hasEnded(): boolean {
    return this.ended;
  }

  /** Resolves when the process has ended. */
  async wait(): Promise<MemberExit> {
    return this.exit;
  }

  /**
   * Ends the process with SIGTERM, and after `patience` milliseconds with SIGKILL. Returns whether it has
   * ended: the kernel can't end a process that waits for a hanging disk.
   */
  async stop(patience: number): Promise<boolean> {
    if (this.ended) return true;
    this.log.ending = true;
    const { child } = this;
    child.kill('SIGTERM');
    if (await this.endsWithin(patience)) return true;
    child.kill('SIGKILL');
    if (await this.endsWithin(killTime)) return true;
    // This program can then exit before the process does.
    child.unref();
    for (const stream of [child.stdout, child.stderr]) stream?.destroy();
    return false;
  }

  private async endsWithin(limit: number): Promise<boolean> {
    const late = new AbortController();
    const timer = sleep(limit, false, { signal: late.signal }).catch(() => false);
    const ended = await Promise.race([this.exit.then(() => true), timer]);
    late.abort();
    return ended;
  }

  kill(): void {
    this.child.kill('SIGKILL');
  }

  private async waitForExit(): Promise<MemberExit> {
    try {
      await once(this.child, 'close');
      this.log.end();
      const { exitCode, signalCode } = this.child;
      return { status: exitCode, signal: signalCode, reason: this.log.reason(signalCode !== null) };
    } catch (error) {
      return { status: null, signal: null, reason: errorMessage(error) };
    } finally {
      this.ended = true;
    }
  }
}

function heapVariables(): NodeJS.ProcessEnv {
  return { GOGC: String(heapGrowth), GOMEMLIMIT: String(Math.floor(machineMemory() * heapShare)) };
}

/** IP addresses need no proxy. */
function proxyVariables(proxy: string | undefined): NodeJS.ProcessEnv {
  return proxy === undefined ? {} : { HTTPS_PROXY: proxy, HTTP_PROXY: proxy, NO_PROXY: '0.0.0.0/0,::/0' };
}

/** etcd would read flags from variables named ETCD_…, and notify a service manager in place of the node. */
function environment(): NodeJS.ProcessEnv {
  const kept = ([name]: [string, unknown]) => /^(PATH|HOME|TMPDIR|TZ|GO[A-Z]+)$/.test(name);
  return Object.fromEntries(Object.entries(process.env).filter(kept));
}
