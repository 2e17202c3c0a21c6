// The calls that are going on, for the sidebar. It is on the first page, so this file imports nothing else of calls.
import { useSyncExternalStore } from 'react';

export type LiveCall = {
  /** In the order of joining, with the user. */
  readonly usernames: readonly string[];
  /** The number of its message. Undefined until a device has told it. */
  readonly seq: number | undefined;
  /** When the earliest of its devices joined. */
  readonly since: number;
};

let calls: ReadonlyMap<string, LiveCall> = new Map();
const listeners = new Set<() => void>();

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** By conversation id. Signals repeat every few seconds, but only a real change reaches the rows. */
export function setLiveCalls(next: ReadonlyMap<string, LiveCall>): void {
  if (JSON.stringify([...next]) === JSON.stringify([...calls])) return;
  calls = next;
  for (const listener of listeners) listener();
}

export function useLiveCall(conversationId: string | undefined): LiveCall | undefined {
  return useSyncExternalStore(subscribe, () => calls.get(conversationId ?? ''));
}

/** By conversation id. */
export function useLiveCalls(): ReadonlyMap<string, LiveCall> {
  return useSyncExternalStore(subscribe, () => calls);
}
