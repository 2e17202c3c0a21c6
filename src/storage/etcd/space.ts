import { AlarmRequest_AlarmAction, AlarmType } from '../../cluster/etcd-client/api/etcdserverpb/rpc_pb.js';
import type { EtcdClient } from '../../cluster/etcd-client/etcd-client.js';
import { StoreError } from '../kv/store-error.js';
import type { Commit } from '../kv/store.js';
import { budgets } from './budgets.js';
import { hasPuts } from './txn-codec.js';

/**
 * Refuses commits when there is too little space, before they are sent. So it is certain that nothing was
 * written.
 */
export class Space {
  /** Whether etcd has raised its space alarm. It then accepts no puts. */
  private alarmed = false;
  private looked = 0;
  private looking: Promise<void> | undefined;

  constructor(
    private readonly client: EtcdClient,
    private readonly full: () => boolean,
    private readonly reserveUsed: () => number = () => 0,
  ) {}

  /** Call this when etcd reports that its space is used up. */
  onFull(): void {
    this.alarmed = true;
    this.looked = performance.now();
  }

  /** Throws OUT_OF_SPACE. */
  require(commit: Commit): void {
    const share = Number(commit.reserve ?? 0);
    if (share < 1 && this.full() && this.reserveUsed() >= share)
      throw outOfSpace('the remaining space is reserved');
    if (this.alarmed && hasPuts(commit)) throw outOfSpace('the cluster has used up its quota');
  }

  /** Whether to call `look` before refusing the commit. */
  isLookDue(commit: Commit): boolean {
    return this.alarmed && hasPuts(commit) && performance.now() - this.looked >= budgets.spaceCheck;
  }

  /** Checks whether etcd's space alarm has ended. */
  async look(): Promise<void> {
    this.looking ??= this.ask();
    await this.looking;
  }

  private async ask(): Promise<void> {
    try {
      const { alarms } = await this.client.alarm(
        { action: AlarmRequest_AlarmAction.GET },
        { deadline: budgets.spaceCheck },
      );
      this.alarmed = alarms.some(({ alarm }) => alarm === AlarmType.NOSPACE);
    } catch {
      // Assume that the alarm is still on.
    }
    this.looked = performance.now();
    this.looking = undefined;
  }
}

function outOfSpace(reason: string): StoreError {
  return new StoreError('OUT_OF_SPACE', `the replicated store is full: ${reason}`);
}
