import { Listeners } from '../../../src/client/async/listeners.js';
import type { CopyStore } from '../../../src/client/offline-copy/copy-store.js';
import { localStore } from '../browser/page-storage.js';
import { DatabaseCopy } from '../session/storage/database-copy.js';
import { OfflineCache } from '../session/storage/offline-cache.js';

const offKey = 'holdfast/offline-copy-off';
const database = new OfflineCache();
const listeners = new Listeners<undefined>();
let channel: BroadcastChannel | undefined;

/** Browsers offer keys and locks only over HTTPS and on localhost. */
export function canCopy(): boolean {
  return isSecureContext && 'locks' in navigator;
}

export function isCopyOn(): boolean {
  return canCopy() && localStore.getItem(offKey) === null;
}

/** For all tabs and accounts of this browser. */
export function setCopyOn(isOn: boolean): void {
  if (isOn) localStore.removeItem(offKey);
  else localStore.setItem(offKey, '');
  announce();
  if (!isOn) database.eraseCopy().catch(() => undefined);
}

export function copyStoreOf(accountId: string): CopyStore {
  return new DatabaseCopy(database, accountId, announce);
}

/** Calls the listener when any tab has changed the copy or its setting. Returns a function that removes it. */
export function onCopyChange(listener: () => void): () => void {
  otherTabs();
  return listeners.add(listener);
}

function announce(): void {
  listeners.call(undefined);
  otherTabs().postMessage(undefined);
}

function otherTabs(): BroadcastChannel {
  if (channel) return channel;
  channel = new BroadcastChannel('holdfast/offline-copy');
  channel.addEventListener('message', () => listeners.call(undefined));
  // The setting can reach this tab after the message.
  addEventListener('storage', ({ key }) => key === offKey && listeners.call(undefined));
  return channel;
}
