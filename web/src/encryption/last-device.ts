import { localStore } from '../browser/page-storage.js';

/** Stored, so that signing out warns also while no server can be reached. */
const storageKey = 'holdfast/last-device-with-keys';

/** Whether no other device had the user's keys when a server last said. */
export function isLastDevice(): boolean {
  return localStore.getItem(storageKey) !== null;
}

export function noteLastDevice(isLast: boolean): void {
  if (isLast) localStore.setItem(storageKey, '');
  else localStore.removeItem(storageKey);
}
