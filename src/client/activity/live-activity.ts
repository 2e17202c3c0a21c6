import { Observable } from '../async/observable.js';
import type { ChatModel } from '../chat-model.js';
import type { ClientError } from '../client-error.js';
import { peopleInMessage } from '../people.js';
import type { ActivityClient, ActivityItem, ActivityPage } from '../rpc/activity-client.js';
import { isFor } from '../rules/group-changes.js';
import { LiveList } from '../state/live-list.js';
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
  /** Has one item: the loaded pages, joined. */
  private readonly list = new LiveList<ActivityPage>(async (signal) => [await this.reloaded(signal)]);
  private readonly view = new Observable((): ActivitySnapshot => ({
    page: this.page,
    problem: this.list.getSnapshot().error,
  }));
  readonly subscribe = this.view.subscribe;
  readonly getSnapshot = this.view.getSnapshot;

  /** `model`: needs the option `threads`. `accountId`: the user's. */
  constructor(
    private readonly model: Pick<ChatModel, 'people' | 'on' | 'subscribe' | 'getSnapshot'>,
    private readonly client: Pick<ActivityClient, 'list'>,
    private readonly accountId: string,
  ) {
    this.list.subscribe(() => this.view.changed());
  }

  start(): void {
    this.list.start(this.model, (event) => this.isChangedBy(event));
  }

  close(): void {
    this.list.close();
  }

  /** Loads at least as many items again as there are now. */
  reload(): void {
    void this.list.load();
  }

  /** Resolves when the loading has ended. If it failed, the snapshot has the reason in `problem`. */
  async loadMore(): Promise<void> {
    await this.list.loadWith(async (signal) => {
      const { page } = this;
      return [page?.nextPageToken === '' ? page : await this.extended(page, signal)];
    });
  }

  private get page(): ActivityPage | undefined {
    return this.list.getSnapshot().items?.[0];
  }

  private async reloaded(signal: AbortSignal): Promise<ActivityPage> {
    const count = this.page?.items.length ?? 0;
    let page = await this.extended(undefined, signal);
    while (page.items.length < count && page.nextPageToken !== '') page = await this.extended(page, signal);
    return page;
  }

  private async extended(before: ActivityPage | undefined, signal: AbortSignal): Promise<ActivityPage> {
    const request = { pageSize, pageToken: before?.nextPageToken ?? '' };
    const next = await this.client.list(request, { signal });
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
