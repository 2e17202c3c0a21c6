import { useEffect } from 'react';
import { onReturn } from '../browser/on-return.js';
import { useChat } from './session-context.js';

/**
 * Loads a list for which servers send no events: every `interval` milliseconds while the page is visible, when the user
 * returns to it, and when the connection is lost. Undefined turns this off.
 */
export function usePolling(list: { load(): Promise<void> } | undefined, interval: number | undefined): void {
  const isLost = useChat().connection.state === 'reconnecting';
  useEffect(() => {
    if (!list || interval === undefined) return;
    const load = () => {
      if (document.visibilityState === 'visible') void list.load();
    };
    if (isLost) load();
    const timer = setInterval(load, interval);
    const stop = onReturn(load);
    return () => {
      clearInterval(timer);
      stop();
    };
  }, [list, interval, isLost]);
}
