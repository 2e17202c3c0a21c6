import { systemClock } from '../../../../src/client/async/clock.js';
import { Observable } from '../../../../src/client/async/observable.js';
import { UrgentNotifier } from '../../../../src/client/notifications/urgent-notifier.js';
import { UrgentClient, urgentTag } from '../../../../src/client/rpc/urgent-client.js';
import type { PendingUrgent } from '../../../../src/client/rpc/urgent-client.js';
import type { Message } from '../../../../src/client/types.js';
import { withNotifications } from '../../notifications/notifications.js';
import type { OpenSession } from '../../session/app.js';

/** `ring` changes with each repeat. Undefined: the message is silent. */
export type PendingItem = { readonly message: Message; readonly ring: number | undefined };

const lists = new WeakMap<OpenSession['model'], PendingList>();

/** The urgent messages that wait for the user. */
export class PendingList {
  private items: readonly PendingUrgent[] = [];
  /** These go without waiting for the next list, and a list that was on its way cannot revive them. */
  private readonly ended = new Set<string>();
  private readonly rings = new Map<string, number>();
  private otherTabs: BroadcastChannel | undefined;
  private readonly view = new Observable<readonly PendingItem[]>(() =>
    this.items
      .filter(({ message }) => !this.ended.has(urgentTag(message)))
      .map(({ message, mayRing }) => ({
        message,
        ring: mayRing ? this.rings.get(urgentTag(message)) : undefined,
      })),
  );
  readonly subscribe = this.view.subscribe;
  readonly getSnapshot = this.view.getSnapshot;

  private constructor(
    private readonly client: UrgentClient,
    private readonly model: OpenSession['model'],
  ) {}

  static of({ model, session }: OpenSession): PendingList {
    const list = lists.get(model) ?? new PendingList(UrgentClient.of(session.client), model);
    lists.set(model, list);
    return list;
  }

  /** Keeps the list current until the returned function is called. */
  watch(): () => void {
    const notifier = new UrgentNotifier({
      list: async (signal) => this.load(signal),
      clock: systemClock,
      ring: (message) => {
        this.rings.set(urgentTag(message), systemClock.now());
        this.view.changed();
      },
    });
    notifier.start(this.model);
    const stop = this.model.on((event) => {
      if (event.type !== 'messageChanged') return;
      const { content } = event.message;
      if (content?.type === 'urgent' && content.state !== 'open') this.end(event.message);
    });
    const otherTabs = (this.otherTabs = new BroadcastChannel('holdfast/urgent'));
    otherTabs.onmessage = ({ data }: MessageEvent<string>) => this.silence(data);
    return () => {
      notifier.close();
      stop();
      otherTabs.close();
      this.otherTabs = undefined;
    };
  }

  /** All tabs fall silent at once, also without a server. If the call fails, the next repeat rings again. */
  async acknowledge(message: Message): Promise<void> {
    this.silence(urgentTag(message));
    this.otherTabs?.postMessage(urgentTag(message));
    await this.client.acknowledge(message);
    this.end(message);
  }

  private async load(signal: AbortSignal): Promise<readonly PendingUrgent[]> {
    const startTime = Date.now();
    const endedBefore = [...this.ended];
    this.items = await this.client.listPending({ signal });
    // A restore can open a message again, or give its number to another.
    for (const tag of endedBefore) this.ended.delete(tag);
    this.view.changed();
    const tags = this.items.map(({ message }) => urgentTag(message));
    withNotifications(({ withdrawUrgent }) => withdrawUrgent(tags, startTime));
    return this.items;
  }

  private silence(tag: string): void {
    this.rings.delete(tag);
    this.view.changed();
  }

  private end(message: Message): void {
    this.ended.add(urgentTag(message));
    this.silence(urgentTag(message));
  }
}
