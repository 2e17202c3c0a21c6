import { useEffect, useSyncExternalStore } from 'react';
import { backOff } from '../../../src/client/async/back-off.js';
import type { ListedConversation } from '../../../src/client/conversations/conversation-list.js';
import { withoutExpired } from '../../../src/client/offline-copy/conversation-copy.js';
import {
  isOfGeneration,
  readCheckpoint,
  readCopy,
  readIndex,
} from '../../../src/client/offline-copy/copy-store.js';
import { CopySync } from '../../../src/client/offline-copy/copy-sync.js';
import { useTrouble } from '../connection/connection-line.js';
import type { OpenSession } from '../session/app.js';
import { copyStoreOf, isCopyOn, onCopyChange } from './page-copy.js';

const lockName = 'holdfast/offline-copy';
/** Milliseconds between looks at the tab that writes, and by which its copy may lag before a visible tab takes over. */
const [checkInterval, maxLag] = [20_000, 150_000];
/** Milliseconds after the storage has failed. */
const pauses = { first: 600_000, longest: 24 * 3_600_000 };

/** Keeps the offline copy up to date, in one tab of the browser. In an outage, completes the list of conversations from it. */
export function useCopySync(open: OpenSession): void {
  const isOn = useSyncExternalStore(onCopyChange, isCopyOn);
  const isCutOff = useTrouble() !== undefined;
  useEffect(() => (isOn ? start((signal) => takeTurns(open, signal)) : undefined), [open, isOn]);
  useEffect(
    () => (isOn && isCutOff ? start((signal) => completeList(open, signal)) : undefined),
    [open, isOn, isCutOff],
  );
}

/** Returns a function that stops the task. A browser that refuses storage or locks has no copy. */
function start(task: (signal: AbortSignal) => Promise<void>): () => void {
  const stop = new AbortController();
  task(stop.signal).catch(() => undefined);
  return () => stop.abort();
}

async function takeTurns(open: OpenSession, signal: AbortSignal): Promise<void> {
  let steal = false;
  while (!signal.aborted) steal = await takeTurn(open, steal, signal);
}

/** Waits for the lock, and writes until it is lost. Returns true if it has given up waiting for a suspended tab. */
async function takeTurn(open: OpenSession, steal: boolean, signal: AbortSignal): Promise<boolean> {
  const turn = new AbortController();
  signal.addEventListener('abort', () => turn.abort(), { signal: turn.signal });
  let isWaiting = true;
  const check = async (): Promise<void> => {
    if ((await isWriterSuspended(open)) && isWaiting) turn.abort();
  };
  const timer = setInterval(() => void check(), checkInterval);
  try {
    await navigator.locks.request(lockName, steal ? { steal } : { signal: turn.signal }, async () => {
      clearInterval(timer);
      isWaiting = false;
      await sync(open, turn.signal);
    });
  } catch (error) {
    // This tab has stopped waiting, or another one has taken the lock.
    if ((error as Error).name !== 'AbortError') throw error;
  } finally {
    clearInterval(timer);
    turn.abort();
  }
  return isWaiting;
}

/** Phones suspend hidden tabs, which keep their locks. */
async function isWriterSuspended({ model, saved }: OpenSession): Promise<boolean> {
  if (document.visibilityState !== 'visible' || !model.position) return false;
  const checkpoint = await readCheckpoint(copyStoreOf(saved.accountId)).catch(() => undefined);
  return checkpoint !== undefined && (model.syncTime ?? 0) - checkpoint.time > maxLag;
}

async function sync(
  { session, model, saved: { accountId } }: OpenSession,
  signal: AbortSignal,
): Promise<void> {
  const { client } = session;
  for (let failures = 0; !signal.aborted; failures += 1) {
    const store = copyStoreOf(accountId);
    await new CopySync({ client, model, accountId, store, signal }).run().catch(() => undefined);
    await client.clock.wait(backOff(failures, pauses, client.random), signal);
  }
}

async function completeList({ session, model, saved }: OpenSession, signal: AbortSignal): Promise<void> {
  const store = copyStoreOf(saved.accountId);
  if (!isOfGeneration(await readCheckpoint(store), session.client.rewinds.generation)) return;
  const listed = new Set(model.getSnapshot().conversations.map(({ id }) => id));
  const found: ListedConversation[] = [];
  for (const { id } of (await readIndex(store))?.entries ?? []) {
    const copy = listed.has(id) ? undefined : await readCopy(store, id);
    if (signal.aborted) return;
    if (copy) found.push(withoutExpired(copy, Date.now()).conversation);
  }
  model.listOffline(found);
}
