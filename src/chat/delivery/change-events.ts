import type { KeyPart } from '../../storage/kv/key-codec.js';
import type { Change, Revision, Store } from '../../storage/kv/store.js';
import type { EventBody } from '../context/types.js';
import { read } from '../store-access/read-rows.js';
import { TableIndex } from '../tables/table-index.js';
import type { AnyTable, Table } from '../tables/table.js';
import type { FeedChange } from './feed-change.js';
import type { Subscriber } from './subscriber.js';

type Listener = Pick<Subscriber, 'caller' | 'personal'>;

/** `to`: an account, or with `isConversation` a conversation's members. Undefined: everybody. */
type Told = {
  readonly to: string | undefined;
  readonly isConversation?: boolean;
  readonly change: FeedChange;
};

/** Derives events from the `changeEvent` of each table, both for open streams and for those that resume. */
export class ChangeEvents {
  private readonly tables: TableIndex;

  constructor(all: readonly AnyTable[]) {
    this.tables = new TableIndex(all.filter(({ changeEvent }) => changeEvent));
  }

  /** What a change tells, and to whom. Throws CORRUPT. */
  of(change: Change, revision: Revision): Told | undefined {
    const table: Table<KeyPart[], unknown> | undefined = this.tables.of(change.key);
    const event = table?.changeEvent;
    if (!event || change.type === 'delete') return undefined;
    const row = table.row({ ...change, revision });
    const to = event.recipient?.(...row.parts) ?? (event.everybody ? undefined : String(row.parts[0]));
    if (!event.live) return { to, change: { type: 'list', event, row } };
    const body = event.live(row);
    if (!body) return undefined;
    const { conversationId } = body;
    return {
      to,
      isConversation: event.members === true,
      change: { type: 'personal', conversationId, body, bytes: change.value.length },
    };
  }

  /** The event for each of the subscriber's lists that has rows, with the revision of its last change. */
  async lastChanges(
    store: Pick<Store, 'read'>,
    subscriber: Listener,
  ): Promise<{ readonly body: EventBody; readonly changed: Revision }[]> {
    const { caller, personal } = subscriber;
    const ranges = this.tables.all
      .filter(({ changeEvent: event }) => event?.catchUp !== false && (personal || event?.always))
      .map((table) => table.startingWith(...(table.changeEvent?.everybody ? [] : [caller.accountId])));
    const changed = new Map<string, Revision>();
    for (const row of (await read(store, ranges)).flat()) {
      const event = row.table.changeEvent;
      if (event && event.concerns?.(caller, row) !== false)
        changed.set(event.list, Math.max(row.revision, changed.get(event.list) ?? 0));
    }
    return [...changed].map(([list, revision]) => ({
      body: { type: 'listChanged', list },
      changed: revision,
    }));
  }
}

/** One event for each of the subscriber's lists that a commit has changed. */
export function listEvents(changes: readonly FeedChange[], { caller, personal }: Listener): EventBody[] {
  const lists = changes.flatMap((change) => {
    if (change.type !== 'list' || !(personal || change.event.always)) return [];
    return change.event.concerns?.(caller, change.row) === false ? [] : change.event.list;
  });
  return [...new Set(lists)].map((list) => ({ type: 'listChanged', list }));
}
