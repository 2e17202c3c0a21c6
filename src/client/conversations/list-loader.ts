import { backOff } from '../async/back-off.js';
import type { ChatClient } from '../chat-client.js';
import { ClientError } from '../client-error.js';
import type { ConversationKind } from '../types.js';
import type { ConversationList } from './conversation-list.js';

const pauses = { first: 500, longest: 15_000 };
/** Milliseconds between two passes. */
const pauseBetween = 200;
/** Milliseconds after which estimated counts are requested again. */
const estimateLifetime = 60_000;

export type ListLoaderDependencies = {
  readonly client: Pick<ChatClient, 'listConversations' | 'clock' | 'random'>;
  readonly list: ConversationList;
  readonly pageSize: number;
  /** The conversations in the list. */
  readonly kinds: readonly ConversationKind[];
  readonly signal: AbortSignal;
  readonly onChange: () => void;
  /** Called if a server refuses for good, or the session is over. */
  readonly onRefused: (error: ClientError) => void;
};

/**
 * Loads the list of conversations. If events leave a conversation missing or outdated, it loads the list again from its top
 * down to that conversation.
 */
export class ListLoader {
  /** The first page has been loaded. */
  loaded = false;
  /** The part of the list that is not loaded has archived conversations. */
  moreArchived = false;
  private pass: Promise<void> | undefined;
  /** End of the loaded part of the list; empty if there is no more. */
  private nextPageToken = '';
  private pages = 0;
  /** Number of calls of `reset`. Pages that were requested before the last one are ignored. */
  private resets = 0;
  private awaitsExactCounts = false;

  constructor(private readonly parts: ListLoaderDependencies) {}

  get hasMore(): boolean {
    return this.nextPageToken !== '';
  }

  /** Loads the next page. Throws ClientError. */
  async loadMore(): Promise<void> {
    const { client, list, pageSize, kinds, onChange } = this.parts;
    await this.pass;
    const { nextPageToken: pageToken } = this;
    if (pageToken === '') return;
    const { lastMark } = list;
    const page = await client.listConversations({ pageToken, pageSize, kinds, pinnedFirst: true });
    if (this.nextPageToken !== pageToken) return;
    list.merge(page.items, lastMark);
    this.nextPageToken = page.nextPageToken;
    this.moreArchived = page.moreArchived ?? false;
    this.pages += 1;
    onChange();
    this.loadMissing();
  }

  /** Starts to load whatever is missing or outdated, if anything is. */
  loadMissing(): void {
    void this.replaceEstimates();
    if (this.loaded && !this.parts.list.stale) return;
    this.pass ??= this.loadUntilComplete();
  }

  /** Loads a conversation that is not in the list. */
  find(id: string): void {
    if (!this.parts.list.has(id)) this.reload(id);
  }

  /** Loads a conversation again, together with what precedes it in the list. */
  reload(id: string): void {
    this.parts.list.want(id);
    if (this.loaded) this.loadMissing();
  }

  /** The list is out of date; `loadMissing` loads it again. */
  reset(): void {
    this.parts.list.age();
    this.loaded = false;
    this.nextPageToken = '';
    this.pages = 0;
    this.resets += 1;
  }

  /** Resolves once nothing is being loaded. */
  async settled(): Promise<void> {
    while (this.pass) await this.pass;
  }

  private async loadUntilComplete(): Promise<void> {
    const { client, list, signal, onRefused } = this.parts;
    let failures = 0;
    try {
      while (!this.loaded || list.stale) {
        try {
          await this.loadPages();
          // While messages keep arriving, the list can be outdated again at once.
          if (list.stale) await client.clock.wait(pauseBetween, signal);
        } catch (error) {
          if (signal.aborted) return;
          if (!(error instanceof ClientError)) throw error;
          if (error.final || error.sessionOver) {
            onRefused(error);
            return;
          }
          await client.clock.wait(backOff(failures, pauses, client.random), signal);
          failures += 1;
        }
      }
    } finally {
      // In the same turn as the last check above, so that no call of `loadMissing` is lost in between.
      this.pass = undefined;
    }
    void this.replaceEstimates();
  }

  /** No event tells that a server can count again. */
  private async replaceEstimates(): Promise<void> {
    const { client, list, signal } = this.parts;
    if (this.awaitsExactCounts || list.estimated.size === 0) return;
    this.awaitsExactCounts = true;
    await client.clock.wait(estimateLifetime, signal);
    if (signal.aborted) return;
    this.awaitsExactCounts = false;
    for (const id of list.estimated) list.want(id);
    this.loadMissing();
  }

  private async loadPages(): Promise<void> {
    const { client, list, pageSize, kinds, signal, onChange } = this.parts;
    const { resets } = this;
    const { lastMark: first } = list;
    let pageToken = '';
    for (let count = 1; ; count += 1) {
      const { lastMark } = list;
      const page = await client.listConversations(
        { pageToken, pageSize, kinds, pinnedFirst: true },
        { signal },
      );
      if (resets !== this.resets) return;
      list.merge(page.items, lastMark);
      if (!this.loaded) list.dropOld();
      this.loaded = true;
      if (count > this.pages) {
        this.pages = count;
        this.nextPageToken = page.nextPageToken;
        this.moreArchived = page.moreArchived ?? false;
      }
      onChange();
      pageToken = page.nextPageToken;
      // Leave conversations that have become outdated since then to the next pass.
      if (!list.isStaleSince(first)) return;
      if (pageToken === '') {
        list.giveUp(first);
        return;
      }
    }
  }
}
