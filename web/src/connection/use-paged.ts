// What the urgent banner shows, for the parts of the page that load before it.
import { useLayoutEffect, useSyncExternalStore } from 'react';
import { Observable } from '../../../src/client/async/observable.js';

export type Paged = {
  /** A critical health condition waits there. The health banner then stays away, so that the problem is shown once. */
  readonly hasCondition: boolean;
  /** The conversations in which an urgent message waits for the user. */
  readonly conversationIds: readonly string[];
};

const nothing: Paged = { hasCondition: false, conversationIds: [] };
let paged = nothing;
const view = new Observable(() => paged);

/** For the urgent banner. Memoize `value`. */
export function usePublishPaged(value: Paged): void {
  useLayoutEffect(() => {
    publish(value);
    return () => publish(nothing);
  }, [value]);
}

export function usePaged(): Paged {
  return useSyncExternalStore(view.subscribe, view.getSnapshot);
}

function publish(value: Paged): void {
  paged = value;
  view.changed();
}
