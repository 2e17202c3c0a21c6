import { useEffect } from 'react';
import {
  IncidentClient,
  type Incident,
  type IncidentEntry,
} from '../../../src/client/incidents/incident-client.js';
import type { ChatEvent, Message } from '../../../src/client/types.js';
import { isUnreadable } from '../../../src/model/content/encryption.js';
import type { OpenSession } from '../session/app.js';
import { useSession } from '../session/session-context.js';
import { useLiveList, type ListSource } from '../session/use-live-list.js';
import { usePolling } from '../session/use-polling.js';

export type IncidentState = { readonly incident: Incident; readonly entries: readonly IncidentEntry[] };

type LiveIncident = {
  /** Undefined while it loads, and for an ordinary channel. */
  readonly state: IncidentState | undefined;
  /** Why the state is missing or outdated. Empty if nothing has failed. */
  readonly problem: string;
  readonly reload: () => Promise<void>;
};

/** Milliseconds between loads while no event reports changes: for somebody who hasn't joined, or waits for keys. */
const interval = 15_000;

const sources = new WeakMap<OpenSession['model'], Map<string, ListSource<IncidentState>>>();

/** An incident with its timeline, kept current. It stays cached, so that its header is there when the user returns. */
export function useIncident(conversationId: string): LiveIncident {
  const { model } = useSession();
  const known = sources.get(model) ?? new Map<string, ListSource<IncidentState>>();
  sources.set(model, known);
  const source = known.get(conversationId) ?? sourceOf(conversationId);
  known.set(conversationId, source);
  const { items: [state] = [], problem, list } = useLiveList(source);
  const isPreview = state?.incident.joined === false;
  const lacksKeys =
    state !== undefined && messagesIn(state).some(({ encryption }) => isUnreadable(encryption));
  usePolling(list, isPreview || lacksKeys ? interval : undefined);
  useEffect(() => {
    if (isPreview) list?.refresh();
  }, [list, isPreview]);
  return { state, problem, reload: async () => list?.load() };
}

function sourceOf(id: string): ListSource<IncidentState> {
  let last: IncidentState | 'ordinary' | undefined;
  let declarations = 0;
  return {
    isShared: true,
    load: async (client, signal) => {
      // Without this, each reconnect would ask again about every channel that the user has opened.
      if (last === 'ordinary') return [];
      const before = declarations;
      const incidents = IncidentClient.of(client);
      const incident = await incidents.get(id, { signal });
      if (!incident) {
        if (before === declarations) last = 'ordinary';
        return [];
      }
      last = { incident, entries: await incidents.timeline(id, { signal }) };
      return [last];
    },
    changed: (event) => {
      if (event.type !== 'incidentChanged') return typeof last === 'object' && concerns(event, last);
      if (event.conversationId !== id) return false;
      // An encrypted channel exists for a moment before its incident does.
      declarations += 1;
      if (last === 'ordinary') last = undefined;
      return true;
    },
  };
}

function messagesIn({ incident, entries }: IncidentState): readonly Message[] {
  return [
    incident.latestUpdate,
    ...entries.map((one) => (one.type === 'change' ? undefined : one.message)),
  ].filter((one) => one !== undefined);
}

function concerns(event: ChatEvent, state: IncidentState): boolean {
  const id = state.incident.conversationId;
  const isShown = (conversationId: string | undefined, seqs?: readonly number[]): boolean =>
    messagesIn(state).some(
      (one) => one.conversationId === conversationId && (seqs?.includes(one.seq) ?? true),
    );
  const isPage = ({ conversationId, content }: Message): boolean =>
    conversationId === id && content?.type === 'urgent';
  if (event.type === 'message')
    return (
      isPage(event.message) || (event.message.conversationId === id && event.message.event !== undefined)
    );
  if (event.type === 'messageChanged')
    return isPage(event.message) || isShown(event.message.conversationId, [event.message.seq]);
  if (event.type === 'messageDeleted') return isShown(event.conversationId, event.seqs);
  if (event.type === 'conversation') return event.conversation.id === id;
  if (event.type === 'resync' || event.type === 'conversationLeft' || event.type === 'accountDeleted')
    return event.conversationId === id || isShown(event.conversationId);
  return false;
}
