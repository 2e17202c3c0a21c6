import { setTimeout as sleep } from 'node:timers/promises';
import type { PkiFolder } from '../../cluster/certs/pki-folder.js';
import type { Engine } from '../../cluster/etcd-supervisor/engine.js';
import { handOver } from '../../cluster/etcd-supervisor/leadership.js';
import type { RestartableMember } from './authority-rotation.js';

/** Milliseconds for handing over leadership, and then for the other nodes to forward their commits elsewhere. */
const handOverTimeout = 3_000;
const drainTime = 1_000;

/** Restarts this node's etcd member, so that it reads the authorities again. */
export class MemberRestarter implements RestartableMember {
  trusted = '';
  /** Clients and leadership should go to other nodes meanwhile. */
  restarting = false;

  constructor(
    private readonly engine: Pick<Engine, 'client' | 'peers' | 'state' | 'restartMember'>,
    private readonly folder: PkiFolder,
    private readonly findUnavailable: () => Promise<readonly string[]>,
    private readonly signal: AbortSignal,
  ) {}

  async restartIf(isSafe: (down: readonly string[]) => Promise<boolean>): Promise<void> {
    const { engine, signal } = this;
    if (!(await isSafe(await this.findUnavailable()))) return;
    const trusted = await this.folder.readTrusted();
    this.restarting = true;
    try {
      await handOver(engine.client, engine.peers, handOverTimeout, signal);
      await sleep(drainTime, undefined, { signal });
      if (!(await isSafe(await this.findUnavailable()))) return;
      const before = engine.state;
      if (before.name !== 'running') return;
      engine.restartMember("the cluster's CA is being replaced");
      while (engine.state === before || engine.state.name !== 'running')
        await sleep(50, undefined, { signal });
      this.trusted = trusted;
    } finally {
      this.restarting = false;
    }
  }
}
