import { defaultPolicy } from '../../model/content/urgent.js';
import type { PendingUrgent } from '../../model/content/urgent.js';
import type { Clock } from '../async/clock.js';
import type { ChatModel } from '../chat-model.js';
import { LiveList } from '../state/live-list.js';
import type { ChatEvent, Message } from '../types.js';

export type UrgentNotifierDependencies = {
  /** `UrgentClient.listPending`. */
  readonly list: (signal: AbortSignal) => Promise<readonly PendingUrgent[]>;
  readonly clock: Pick<Clock, 'wait'>;
  readonly ring: (message: Message) => void;
};

/**
 * Rings for each urgent message that waits for the user, also in muted conversations: at once, and then every two
 * minutes while a server confirms that it still waits.
 */
export class UrgentNotifier {
  private readonly pending: LiveList<PendingUrgent>;
  private readonly closing = new AbortController();
  /** The messages that have rung since the last repeat. */
  private readonly rung = new Set<string>();
  private isWaiting = false;

  constructor(private readonly dependencies: UrgentNotifierDependencies) {
    this.pending = new LiveList(dependencies.list);
  }

  start(model: Pick<ChatModel, 'getSnapshot' | 'subscribe' | 'on'>): void {
    this.pending.subscribe(() => this.onLoaded());
    this.pending.start(model, (event) => this.mayAdd(event));
  }

  close(): void {
    this.closing.abort();
    this.pending.close();
  }

  private mayAdd(event: ChatEvent): boolean {
    if (event.type === 'message' || event.type === 'messageChanged')
      return event.message.content?.type === 'urgent';
    return event.type === 'resync' || (event.type === 'quietChanged' && this.isWaiting);
  }

  private onLoaded(): void {
    const { items = [], error } = this.pending.getSnapshot();
    if (error || this.closing.signal.aborted) return;
    for (const { message, mayRing } of items) {
      const key = `${message.conversationId} ${message.seq}`;
      if (!mayRing || this.rung.has(key)) continue;
      this.rung.add(key);
      this.dependencies.ring(message);
    }
    if (items.length > 0 && !this.isWaiting) void this.repeat();
  }

  private async repeat(): Promise<void> {
    const { signal } = this.closing;
    this.isWaiting = true;
    await this.dependencies.clock.wait(defaultPolicy.repeatSeconds * 1_000, signal);
    this.isWaiting = false;
    this.rung.clear();
    if (!signal.aborted) await this.pending.load();
  }
}
