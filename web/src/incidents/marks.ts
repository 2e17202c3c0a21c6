import { useSyncExternalStore } from 'react';
import { Observable } from '../../../src/client/async/observable.js';
import type { Message } from '../../../src/client/types.js';

export type Marks = { readonly update?: boolean; readonly inTimeline?: boolean; readonly followUp?: boolean };

type OpenIncident = {
  readonly conversationId: string;
  readonly marks: ReadonlyMap<number, Marks>;
  readonly reload: () => Promise<void>;
};

/** The marks of an incident's message that has none. */
export const unmarked: Marks = {};

let current: OpenIncident | undefined;

/** The incident whose channel is open. Its header keeps this current. */
export const openIncident = new Observable(() => current);

export function setOpenIncident(incident: OpenIncident | undefined): void {
  current = incident;
  openIncident.changed();
}

/** Undefined unless the message is in the open incident. */
export function useMarks({ conversationId, seq }: Message): Marks | undefined {
  return useSyncExternalStore(openIncident.subscribe, () =>
    current?.conversationId === conversationId ? (current.marks.get(seq) ?? unmarked) : undefined,
  );
}
