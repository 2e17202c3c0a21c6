// The urgent messages that a server last listed as waiting, so that a reload during an outage doesn't hide them.
import type { Message } from '../../../../src/client/types.js';
import { OfflineCache } from '../../session/storage/offline-cache.js';
import { seal, unseal } from '../../session/storage/sealed-text.js';

type Cached = { readonly time: number; readonly messages: readonly Message[] };

const key = 'pending-urgent';
/** In milliseconds. Older messages have probably been acknowledged on another device. */
const maxAge = 24 * 3_600_000;
const database = new OfflineCache();
let writing = Promise.resolve();

/** Does nothing if the browser can't store the messages, or the account has signed out. */
export function cachePending(accountId: string, messages: readonly Message[]): void {
  if (!isSecureContext) return;
  const cached: Cached = { time: Date.now(), messages };
  const write = async (): Promise<void> => {
    const text = messages.length > 0 ? await seal(JSON.stringify(cached)) : undefined;
    await database.change(async (transaction) => {
      const store = transaction.objectStore('holder');
      const holder = await store.get('holder');
      if (holder?.accountId !== accountId) return;
      await (text ? store.put({ ...holder, text }, key) : store.delete(key));
    });
  };
  writing = writing.then(write).catch(() => undefined);
}

/** Never throws. */
export async function cachedPending(accountId: string): Promise<readonly Message[]> {
  try {
    const found = await database.change(async (transaction) => transaction.objectStore('holder').get(key));
    if (!found?.text || found.accountId !== accountId) return [];
    const { time, messages } = JSON.parse(await unseal(found.text)) as Cached;
    return Date.now() - time < maxAge ? messages : [];
  } catch {
    return [];
  }
}
