import { systemClock } from '../../../../src/client/async/clock.js';
import { Observable } from '../../../../src/client/async/observable.js';
import { DrillNotifier } from '../../../../src/client/notifications/drill-notifier.js';
import { UrgentNotifier } from '../../../../src/client/notifications/urgent-notifier.js';
import {
  DrillClient,
  drillTag,
  isDrillTag,
  type PendingDrill,
} from '../../../../src/client/rpc/drill-client.js';
import { UrgentClient, urgentTag, type PendingUrgent } from '../../../../src/client/rpc/urgent-client.js';
import type { Message } from '../../../../src/client/types.js';
import { urgentOf } from '../../model/messages/use-urgent.js';
import { withNotifications } from '../../notifications/notifications.js';
import type { OpenSession } from '../../session/app.js';
import { cachePending, cachedPending } from './cached-pending.js';

export type PendingItem = {
  /** Unlike the tag, it changes when a message pages again. */
  readonly id: string;
  readonly tag: string;
  /** Undefined: a drill. */
  readonly message: Message | undefined;
  /** Changes with each repeat. Undefined: the item is silent. */
  readonly ring: number | undefined;
};

type Listed = Omit<PendingItem, 'id' | 'ring'> & { readonly mayRing: boolean };
type Kind = 'messages' | 'drills';

const lists = new WeakMap<OpenSession['model'], PendingList>();

/** The urgent messages that wait for the user, followed by a drill. */
export class PendingList {
  /** Loaded separately, so that a drill can't delay a message. */
  private readonly listed: Record<Kind, readonly Listed[]> = { messages: [], drills: [] };
  /** These go without waiting for the next list, and a list that was on its way cannot revive them. */
  private readonly ended = new Set<string>();
  private readonly rings = new Map<string, number>();
  private source: 'none' | 'device' | 'server' = 'none';
  private otherTabs: BroadcastChannel | undefined;
  private drillTimer: ReturnType<typeof setTimeout> | undefined;
  private readonly view = new Observable<readonly PendingItem[]>(() =>
    [...this.listed.messages, ...this.listed.drills]
      .filter(({ tag }) => !this.ended.has(tag))
      .map(({ tag, message, mayRing }) => ({
        id: `${tag} ${urgentOf(message)?.openTime ?? 0}`,
        tag,
        message,
        ring: mayRing ? this.rings.get(tag) : undefined,
      })),
  );
  readonly subscribe = this.view.subscribe;
  readonly getSnapshot = this.view.getSnapshot;

  private constructor(
    private readonly client: OpenSession['session']['client'],
    private readonly model: OpenSession['model'],
    private readonly accountId: string,
  ) {}

  static of({ model, session, saved }: OpenSession): PendingList {
    const list = lists.get(model) ?? new PendingList(session.client, model, saved.accountId);
    lists.set(model, list);
    return list;
  }

  /** Keeps the list current until the returned function is called. */
  watch(): () => void {
    const notifiers = [
      new UrgentNotifier({
        list: async (signal) => this.loadMessages(signal),
        clock: systemClock,
        ring: (message) => this.ring(urgentTag(message)),
      }),
      new DrillNotifier({
        load: async (signal) => this.loadDrill(signal),
        clock: systemClock,
        ring: (drill) => this.ring(drillTag(drill)),
      }),
    ];
    for (const notifier of notifiers) notifier.start(this.model);
    const stop = this.model.on((event) => {
      if (event.type !== 'messageChanged') return;
      const { content } = event.message;
      if (content?.type === 'urgent' && content.state !== 'open') this.end(urgentTag(event.message));
    });
    const stopWaiting = this.model.subscribe(() => void this.showCached());
    void this.showCached();
    const otherTabs = (this.otherTabs = new BroadcastChannel('holdfast/urgent'));
    otherTabs.onmessage = ({ data }: MessageEvent<string>) => this.silence(data);
    return () => {
      for (const notifier of notifiers) notifier.close();
      stop();
      stopWaiting();
      clearTimeout(this.drillTimer);
      otherTabs.close();
      this.otherTabs = undefined;
    };
  }

  async acknowledge(message: Message): Promise<void> {
    await this.settle(urgentTag(message), async () => UrgentClient.of(this.client).acknowledge(message));
  }

  async snooze(message: Message, seconds: number): Promise<void> {
    await this.settle(urgentTag(message), async () => UrgentClient.of(this.client).snooze(message, seconds));
  }

  async acknowledgeDrill(tag: string): Promise<void> {
    await this.settle(tag, async () => DrillClient.of(this.client).answer());
  }

  /** All tabs fall silent at once, also without a server. If the request fails, the next repeat rings again. */
  private async settle(tag: string, request: () => Promise<unknown>): Promise<void> {
    this.silence(tag);
    this.otherTabs?.postMessage(tag);
    const opening = this.openingOf(tag);
    await request();
    // A late response must not hide a message that has opened again since.
    if (this.openingOf(tag) === opening) this.end(tag);
  }

  private openingOf(tag: string): number | undefined {
    return urgentOf(this.listed.messages.find((one) => one.tag === tag)?.message)?.openTime;
  }

  private async loadMessages(signal: AbortSignal): Promise<readonly PendingUrgent[]> {
    const replace = this.beginLoad('messages');
    const pending = await UrgentClient.of(this.client).listPending({ signal });
    this.source = 'server';
    replace(pending.map((one) => ({ ...one, tag: urgentTag(one.message) })));
    this.cache();
    return pending;
  }

  /** Shows the last known list if no server can be reached. It's silent, because it may be out of date. */
  private async showCached(): Promise<void> {
    if (this.source !== 'none' || this.model.getSnapshot().connection.state !== 'reconnecting') return;
    this.source = 'device';
    const messages = await cachedPending(this.accountId);
    if (this.hasServerList()) return;
    this.listed.messages = messages.map((message) => ({ tag: urgentTag(message), message, mayRing: false }));
    this.view.changed();
  }

  private hasServerList(): boolean {
    return this.source === 'server';
  }

  private cache(): void {
    if (!this.hasServerList()) return;
    cachePending(
      this.accountId,
      this.getSnapshot().flatMap(({ message }) => message ?? []),
    );
  }

  private async loadDrill(signal: AbortSignal): Promise<PendingDrill | undefined> {
    const replace = this.beginLoad('drills');
    const drill = await DrillClient.of(this.client).pending({ signal });
    replace(drill ? [{ tag: drillTag(drill), message: undefined, mayRing: drill.ringSeconds > 0 }] : []);
    // The ringing ends on time even if no server can be reached by then.
    clearTimeout(this.drillTimer);
    if (drill) this.drillTimer = setTimeout(() => this.silence(drillTag(drill)), drill.ringSeconds * 1_000);
    return drill;
  }

  /** Returns the function that takes the loaded list. */
  private beginLoad(kind: Kind): (items: readonly Listed[]) => void {
    const startTime = Date.now();
    const isOfKind = (tag: string) => isDrillTag(tag) === (kind === 'drills');
    const endedBefore = [...this.ended].filter(isOfKind);
    return (items) => {
      this.listed[kind] = items;
      // A restore can open a message again, or give its number to another.
      for (const tag of endedBefore) this.ended.delete(tag);
      this.view.changed();
      const isOver = (tag: string) => isOfKind(tag) && !items.some((item) => item.tag === tag);
      withNotifications(({ withdrawUrgent }) => withdrawUrgent(isOver, startTime));
    };
  }

  private ring(tag: string): void {
    this.rings.set(tag, systemClock.now());
    this.view.changed();
  }

  private silence(tag: string): void {
    this.rings.delete(tag);
    this.view.changed();
  }

  private end(tag: string): void {
    this.ended.add(tag);
    this.silence(tag);
    this.cache();
  }
}
