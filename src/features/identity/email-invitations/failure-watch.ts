import type { Core } from '../../../chat/chat-host.js';
import type { Time } from '../../../chat/context/types.js';
import { readRowPages } from '../../../chat/store-access/read-rows.js';
import type { Background } from '../../../chat/tasks/background.js';
import { Job } from '../../../platform/jobs/job.js';
import type { ChangeBatch } from '../../../storage/kv/store.js';
import { inviteeTables } from './tables.js';

const { invitee } = inviteeTables;

/** Milliseconds between two reads while invitations are being sent, and for which a failure is reported. */
const pause = 60_000;
const reportedFor = 24 * 3_600_000;
/** Mail servers delay a first attempt to test the sender. */
const normalAttempts = 4;

/** Knows whether invitations have failed. It reads only after they have changed. */
export class FailureWatch implements Background {
  readonly ignoresMessages = true;
  private lastFailure: Time = -Infinity;
  private readonly job: Job;

  constructor(private readonly parts: Pick<Core, 'context'>) {
    this.job = new Job({
      name: 'invitation_health',
      observer: parts.context.jobObserver,
      firstDelay: 0,
      cooldown: pause,
      interval: (failures) => (failures > 0 ? pause : Infinity),
      run: async () => this.load(),
      onError: () => undefined,
    });
  }

  get isFailing(): boolean {
    return this.parts.context.now() < this.lastFailure + reportedFor;
  }

  start(): void {
    this.job.start();
  }

  take(batch: ChangeBatch | undefined): void {
    if (!batch || batch.changes.some(({ key }) => invitee.has(key))) this.job.wake();
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  async load(): Promise<void> {
    let last = -Infinity;
    for await (const page of readRowPages(this.parts.context.store, invitee.range(), 500))
      for (const { record } of page) {
        const isStuck = record.state === 'queued' && record.attempts > normalAttempts;
        if (isStuck || record.state === 'failed') last = Math.max(last, record.updateTime);
      }
    this.lastFailure = last;
  }
}
