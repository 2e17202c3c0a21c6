import { Observable } from '../async/observable.js';
import type { BlockedIds } from '../cache/cached-chat.js';
import type { ChatClient } from '../chat-client.js';
import { allPages, type WholePage } from '../rpc/all-pages.js';
import { LiveList, type ListModel } from './live-list.js';

type Person = { readonly accountId: string; readonly username: string };

/** The people whom the user blocks, as last reported by a server. */
export class BlockedPeople {
  private readonly view = new Observable(() => this.ids);
  readonly subscribe = this.view.subscribe;
  /** Their account ids. The set is a new object after each change. */
  readonly getSnapshot = this.view.getSnapshot;
  private ids: ReadonlySet<string> = new Set();
  /** Their usernames, in small letters. */
  private names: ReadonlySet<string> = new Set();
  private readonly list: LiveList<Person>;

  constructor(
    private readonly client: Pick<ChatClient, 'extend'> & Partial<Pick<ChatClient, 'clock'>>,
    signal: AbortSignal,
  ) {
    const onItems = (people: readonly Person[]) => this.set(people);
    this.list = new LiveList(async (closing) => this.request(closing), {
      signal,
      clock: client.clock,
      onItems,
    });
  }

  start(model: ListModel): void {
    this.list.start(model, 'blocksChanged');
  }

  has(accountId: string): boolean {
    return this.ids.has(accountId);
  }

  hasName(username: string): boolean {
    return this.names.has(username.toLowerCase());
  }

  /** As plain data. */
  keep(): BlockedIds {
    return { ids: [...this.ids], names: [...this.names] };
  }

  /** Continues with the list that this device has kept. */
  restore({ ids, names }: BlockedIds): void {
    this.ids = new Set(ids);
    this.names = new Set(names);
  }

  /** Errors change nothing. */
  async load(): Promise<void> {
    await this.list.load();
  }

  private async request(signal: AbortSignal): Promise<readonly Person[]> {
    const list = this.client.extend(
      (calls) => async (request: WholePage) =>
        calls.repeat((services, call) => services.people.listBlocked(request, call), { signal }),
    );
    return allPages(async (request) => {
      const { people: items, nextPageToken } = await list(request);
      return { items, nextPageToken };
    });
  }

  private set(people: readonly Person[]): void {
    const ids = new Set(people.map(({ accountId }) => accountId));
    if (ids.size === this.ids.size && [...ids].every((id) => this.ids.has(id))) return;
    this.ids = ids;
    this.names = new Set(people.map(({ username }) => username.toLowerCase()));
    this.view.changed();
  }
}
