import { decodeRewind } from '../../../../src/client/transport/rewind-tracker.js';
import type { Rewind } from '../../../../src/client/types.js';
import { localStore } from '../../browser/page-storage.js';

/** All tabs share it, and it outlasts a login, so that the next one does not go to old nodes either. */
export const rewindKey = 'holdfast/rewind';

export function loadRewind(): Rewind | undefined {
  try {
    return decodeRewind(JSON.parse(localStore.getItem(rewindKey) ?? '{}') as Record<string, unknown>);
  } catch {
    return undefined;
  }
}

export function saveRewind(rewind: Rewind): void {
  if (rewind.generation <= (loadRewind()?.generation ?? 0)) return;
  localStore.setItem(rewindKey, JSON.stringify(rewind));
  // The service worker keeps the page of the new generation.
  fetch('/').catch(() => undefined);
}

/** Accepts servers with any history again, and loads their page. */
export async function forgetRewind(): Promise<void> {
  localStore.removeItem(rewindKey);
  if ('caches' in window)
    await caches
      .open('page')
      .then((cache) => cache.delete('/'))
      .catch(() => undefined);
  location.reload();
}
