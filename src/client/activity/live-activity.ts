import { LoadQueue } from '../async/load-queue.js';
import { Observable } from '../async/observable.js';
import type { ChatModel } from '../chat-model.js';
import type { ClientError } from '../client-error.js';
import { peopleInMessage } from '../people.js';
import type { ActivityClient, ActivityItem, ActivityPage } from '../rpc/activity-client.js';
import { isFor } from '../rules/group-changes.js';
import type { ChatEvent } from '../types.js';

export type ActivitySnapshot = {
  /** All that is loaded. Undefined before the first answer. */
  readonly page: ActivityPage | undefined;
  /** Why the last loading failed. */
  readonly problem: ClientError | undefined;
};

const pageSize = 50;

/**
 * The user's activity, kept up to date from `start` to `close`. Only the servers decide what belongs into it, so it is
 * loaded again after each event that may change it.
 */
export class LiveActivity {
  private readonly view = new Observable((): ActivitySnapshot => ({
    page: this.page,
    problem: this.queue.problem,
  }));
  readonly subscribe = this.view.subscribe;
  readonly getSnapshot = this.view.getSnapshot;
  private page: ActivityPage | undefined;
  /** A reload waits for its turn. */
  private isDue = false;
  private readonly stop = new AbortController();
  private readonly queue: LoadQueue = new LoadQueue({
    connected: Promise.resolve(),
    signal: this.stop.signal,
    onChange: () => this.view.changed(),
  });

  /** `model`: needs the option `threads`. `accountId`: the user's. */
  constructor(
    private readonly model: Pick<ChatModel, 'people' | 'on' | 'subscribe' | 'getSnapshot'>,
    private readonly client: Pick<ActivityClient, 'list'>,
    private readonly accountId: string,
  ) {}

  start(): void {
    const { model } = this;
    let wasConnected = false;
    const onModel = (): void => {
      const isConnected = model.getSnapshot().connection.state === 'connected';
      if (isConnected && !wasConnected) this.reload();
      wasConnected = isConnected;
    };
    // An event during a request is compared with that request's answer.
    const onEvent = (event: ChatEvent): void =>
      this.queue.apply(() => {
        if (this.isChangedBy(event)) this.reload();
      });
    for (const end of [model.subscribe(onModel), model.on(onEvent)])
      this.stop.signal.addEventListener('abort', end);
    onModel();
  }

  close(): void {
    this.stop.abort();
  }

  /** Loads at least as many items again as there are now. */
  reload(): void {
    if (this.isDue) return;
    this.isDue = true;
    void this.queue.load('start', async () => {
      this.isDue = false;
      const count = this.page?.items.length ?? 0;
      let page = await this.extended(undefined);
      while (page.items.length < count && page.nextPageToken !== '') page = await this.extended(page);
      this.page = page;
    });
  }

  /** Resolves when the loading has ended. If it failed, the snapshot has the reason in `problem`. */
  async loadMore(): Promise<void> {
    await this.queue.load('older', async () => {
      if (this.page?.nextPageToken) this.page = await this.extended(this.page);
    });
  }

  private async extended(before: ActivityPage | undefined): Promise<ActivityPage> {
    const request = { pageSize, pageToken: before?.nextPageToken ?? '' };
    const next = await this.client.list(request, { signal: this.stop.signal });
    await this.model.people.with(Promise.resolve(next), ({ message }: ActivityItem) =>
      peopleInMessage(message),
    );
    if (!before) return next;
    return {
      ...next,
      items: [...before.items, ...next.items],
      incomplete: before.incomplete || next.incomplete,
    };
  }

  private isChangedBy(event: ChatEvent): boolean {
    const itemsIn = (id: string): readonly ActivityItem[] =>
      this.page?.items.filter(({ message }) => message.conversationId === id) ?? [];
    if (event.type === 'message') {
      const { message, keywordHit = false } = event;
      // An urgent message does not tell whom it addresses.
      return keywordHit || message.content?.type === 'urgent' || isFor(message, this.accountId);
    }
    if (event.type === 'threadChanged') return event.news !== undefined;
    if (event.type === 'read') return itemsIn(event.conversationId).some(({ unread }) => unread);
    if (event.type === 'messageDeleted')
      return itemsIn(event.conversationId).some(({ message }) => event.seqs.includes(message.seq));
    return broadChanges.includes(event.type);
  }
}

/** Events that do not tell whether they change the list. */
const broadChanges: readonly ChatEvent['type'][] = [
  'messageChanged',
  'conversation',
  'threadsStale',
  'conversationLeft',
  'accountDeleted',
  'blocksChanged',
  'keywordsChanged',
  'resync',
];
