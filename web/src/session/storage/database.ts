import { openDB, type DBSchema, type IDBPDatabase } from 'idb';
import type { OutboxRecord } from '../../../../src/client/outbox/outbox-storage.js';
import type { SealedText } from './sealed-text.js';

/** A login as stored in this browser. */
export type StoredSession = {
  readonly username: string;
  readonly accountId: string;
  readonly servers: readonly string[];
  readonly token: SealedText;
};

export interface HoldfastSchema extends DBSchema {
  /** The login has the key `current`, a device that is remembered for a username `remembered/USERNAME`. */
  session: { key: string; value: StoredSession };
  /**
   * Outboxes of all accounts that have used this browser. Keys are [account id, key of the record]. Those of changes and
   * urgent messages begin with 'change', and those for encrypted conversations with 'encrypted'.
   */
  outbox: { key: [string, string] | ['change' | 'encrypted', string, string]; value: OutboxRecord };
}

type Connection = IDBPDatabase<HoldfastSchema>;

/** Its name is `UnknownError`, like that of many others. */
const lostInSafari = 'Connection to Indexed Database server lost. Refresh the page to try again';

/** Whether an action failed because the connection is closed, or lost in Safari. A new connection can repeat the action. */
export function isClosed(error: unknown): boolean {
  const { name, message } = error as Error;
  return name === 'InvalidStateError' || message === lostInSafari;
}

/** How many connections in a row can be found closed before an action fails. */
const mostClosed = 5;

/** The browser's database, shared by all tabs. */
export class HoldfastDatabase {
  constructor(private connection: Promise<Connection>) {}

  /**
   * Runs an action, which begins with a transaction. Browsers close connections by themselves, above all
   * Safari while the page is in the background. The action then runs again with a new connection.
   */
  async use<T>(action: (connection: Connection) => Promise<T>): Promise<T> {
    for (let closed = 0; ; closed += 1) {
      const used = this.connection;
      try {
        return await action(await used);
      } catch (error) {
        // The next connection can be closed as well, while the browser still clears the site's data.
        if (!isClosed(error) || closed === mostClosed) throw error;
        // Calls that fail together share the new connection. If there is none, the next call tries again.
        if (this.connection === used)
          this.connection = inTime(open(), (late) => late.close()).catch(() => used);
      }
    }
  }
}

/**
 * Throws an error if the browser does not allow storage, or has not opened the database in time. `onLate`: receives the
 * database if it opens after that.
 */
export async function openDatabase(
  patience?: number,
  onLate?: (database: HoldfastDatabase) => unknown,
): Promise<HoldfastDatabase> {
  const wrapped = (connection: Connection) => new HoldfastDatabase(Promise.resolve(connection));
  // If nobody uses the connection, close it, because it would block the next tab.
  const takeLate = (late: Connection) => (onLate ? onLate(wrapped(late)) : late.close());
  return wrapped(await inTime(open(), takeLate, patience));
}

/**
 * Gives up after `patience` milliseconds. It can take longer on a busy computer, or if another tab keeps an older version
 * open. `takeLate` then receives the connection.
 */
export async function inTime<T>(
  opening: Promise<T>,
  takeLate: (late: T) => unknown,
  patience = 4_000,
): Promise<T> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error('the database of this browser does not open')), patience);
  });
  try {
    return await Promise.race([opening, late]);
  } catch (error) {
    void opening.then(takeLate).catch(() => undefined);
    throw error;
  } finally {
    clearTimeout(timer);
  }
}

async function open(): Promise<Connection> {
  return openDB<HoldfastSchema>('holdfast', 1, {
    upgrade(database) {
      database.createObjectStore('session');
      database.createObjectStore('outbox');
    },
    // Close the database if another tab needs to upgrade it.
    blocking: (_current, _blocked, event) => (event.target as IDBDatabase).close(),
  });
}
