// A recovery key can't be shown twice. So it waits here, outside of any dialog or page, until the user has saved it.
import { useSyncExternalStore } from 'react';
import { Observable } from '../../../src/client/async/observable.js';
import { ClientError } from '../../../src/client/client-error.js';
import { askBeforeLeaving } from '../browser/ask-before-leaving.js';
import { localStore } from '../browser/page-storage.js';
import { useSession } from '../session/session-context.js';
import { accountKeys } from '../session/storage/account-keys.js';

/** `key`: undefined while it is being created. */
type NewKey = { readonly key?: string; readonly stopAsking: () => void };

const byAccount = new Map<string, NewKey>();
const changes = new Observable(() => undefined);

/** The key itself is never stored. A mark outlasts the page, because phones close pages without asking. */
const markOf = (accountId: string): string => accountKeys(accountId).unsavedRecoveryKey;

/** Runs `create`, and has `EncryptionNotes` show the recovery key that it returns. */
export async function showRecoveryKey(accountId: string, create: () => Promise<string>): Promise<void> {
  if (byAccount.has(accountId)) return;
  const wasMarked = localStore.getItem(markOf(accountId)) !== null;
  const stopAsking = askBeforeLeaving();
  localStore.setItem(markOf(accountId), '');
  byAccount.set(accountId, { stopAsking });
  changes.changed();
  try {
    byAccount.set(accountId, { key: await create(), stopAsking });
  } catch (error) {
    // If the outcome is unknown, the servers may have a key that nobody has seen.
    const isUnchanged = error instanceof ClientError && error.final;
    if (isUnchanged && !wasMarked) localStore.removeItem(markOf(accountId));
    byAccount.delete(accountId);
    stopAsking();
    throw error;
  } finally {
    changes.changed();
  }
}

/** The user has the current recovery key. */
export function noteRecoveryKeySaved(accountId: string): void {
  byAccount.get(accountId)?.stopAsking();
  byAccount.delete(accountId);
  localStore.removeItem(markOf(accountId));
  changes.changed();
}

export function useNewRecoveryKey(): {
  readonly isCreating: boolean;
  readonly key: string | undefined;
  /** A key was created, and this page doesn't have it. */
  readonly isUnsaved: boolean;
} {
  const { accountId } = useSession().saved;
  const current = useSyncExternalStore(subscribe, () => byAccount.get(accountId));
  const isMarked = useSyncExternalStore(subscribe, () => localStore.getItem(markOf(accountId)) !== null);
  return { isCreating: !!current && !current.key, key: current?.key, isUnsaved: isMarked && !current };
}

function subscribe(listener: () => void): () => void {
  const stop = changes.subscribe(listener);
  addEventListener('storage', listener);
  return () => {
    stop();
    removeEventListener('storage', listener);
  };
}
