import {
  ScheduledClient,
  type ScheduledChange,
  type ScheduledMessage,
  type ScheduleRequest,
} from '../../../../src/client/rpc/scheduled-client.js';
import type { LiveList } from '../../../../src/client/state/live-list.js';
import type { OpenSession } from '../../session/app.js';
import { sharedList, type ListSource } from '../../session/use-live-list.js';

/** The user's scheduled messages of all conversations, the earliest first. */
export const scheduledMessages: ListSource<ScheduledMessage> = {
  load: async (client) => ScheduledClient.of(client).list(),
  changed: 'scheduledChanged',
  isShared: true,
};

/** Changes the scheduled messages, and loads their list again. Methods throw ClientError. */
export class ScheduledList {
  private constructor(
    private readonly calls: ScheduledClient,
    private readonly list: LiveList<ScheduledMessage>,
  ) {}

  static of(open: OpenSession): ScheduledList {
    return new ScheduledList(ScheduledClient.of(open.session.client), sharedList(open, scheduledMessages));
  }

  /** `taken`: the id belongs to a message that was edited since an earlier attempt. That message stays as it is. */
  async schedule(request: ScheduleRequest): Promise<'taken' | undefined> {
    const { id, sendTime } = request;
    const stored = await this.calls.schedule(request);
    if (stored.text !== request.text) return 'taken';
    // An earlier attempt, whose answer was lost, may have had another time.
    if (stored.sendTime !== sendTime) await this.calls.update(id, { sendTime });
    void this.list.load();
    return undefined;
  }

  async update(id: string, change: ScheduledChange): Promise<void> {
    await this.calls.update(id, change);
    await this.list.load();
  }

  /** False if it was no longer scheduled. */
  async cancel(id: string): Promise<boolean> {
    const cancelled = await this.calls.cancel(id);
    await this.list.load();
    return cancelled;
  }
}
