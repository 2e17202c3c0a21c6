import { defaultPolicy } from '../../model/content/urgent.js';
import type { PendingUrgent } from '../../model/types.js';
import type { Clock } from '../async/clock.js';
import type { ChatModel } from '../chat-model.js';
import { LiveList } from '../state/live-list.js';
import type { ChatEvent, Message } from '../types.js';

const silencing = new Set<ChatEvent['type']>([
  'messageDeleted',
  'conversationLeft',
  'accountDeleted',
  'blocksChanged',
  'quietChanged',
]);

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
  /** An event has told of an urgent message since the last list. */
  private isExpecting = false;

  constructor(private readonly dependencies: UrgentNotifierDependencies) {
    this.pending = new LiveList(dependencies.list);
  }

  start(model: Pick<ChatModel, 'getSnapshot' | 'subscribe' | 'on'>): void {
    this.pending.subscribe(() => this.onLoaded());
    this.pending.start(model, (event) => this.mayChange(event));
  }

  close(): void {
    this.closing.abort();
    this.pending.close();
  }

  private mayChange(event: ChatEvent): boolean {
    if (event.type === 'message' || event.type === 'messageChanged') {
      const isUrgent = event.message.content?.type === 'urgent';
      this.isExpecting ||= isUrgent;
      return isUrgent;
    }
    if (event.type === 'resync') return true;
    // A list that is on its way may have the message.
    const mayHaveAny = this.isWaiting || this.isExpecting;
    return mayHaveAny && silencing.has(event.type);
  }

  private onLoaded(): void {
    const { items = [], error } = this.pending.getSnapshot();
    if (error || this.closing.signal.aborted) return;
    this.isExpecting = false;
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
