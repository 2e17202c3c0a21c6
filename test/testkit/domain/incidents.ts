import { randomUUID } from 'node:crypto';
import type { Caller } from '../../../src/chat/context/types.js';
import type { SendRequest } from '../../../src/chat/messages/messages.js';
import type { Chat } from '../../../src/features/create-chat.js';
import type { DeclareRequest } from '../../../src/features/paging/incidents/declarations.js';
import type { ChangeRequest } from '../../../src/features/paging/incidents/incident-changes.js';
import type { IncidentQuery } from '../../../src/features/paging/incidents/incident-list.js';
import type { Store } from '../../../src/storage/kv/store.js';
import { allPages, startChat } from './test-chat.js';
import { ThreadCalls } from './thread-calls.js';
import { isMyTurn, startUrgent } from './urgent-group.js';

export const firstPage = { pageSize: 0, pageToken: '' };

/** The calls of one node. Lists are read in small pages. */
export function incidentCalls(chat: Chat) {
  return {
    declare: async (caller: Caller, request: Partial<DeclareRequest> = {}) => {
      const { incident, existing } = await chat.declarations.declare(caller, {
        title: 'Checkout down',
        clientRequestId: randomUUID(),
        ...request,
      });
      return { ...incident, id: incident.conversationId, existing };
    },
    change: async (caller: Caller, conversationId: string, request: Partial<ChangeRequest>) =>
      chat.incidentChanges.change(caller, { conversationId, clientRequestId: randomUUID(), ...request }),
    say: async (caller: Caller, id: string, text: string, more: Partial<SendRequest> = {}) =>
      new ThreadCalls(chat, caller, id).send(text, more),
    listed: async (caller: Caller, query: Partial<IncidentQuery> = {}) =>
      (
        await allPages(async (pageToken) =>
          chat.incidentList.page(caller, { pageSize: 2, pageToken, ...query }),
        )
      ).map(({ conversationId }) => conversationId),
    timeline: async (caller: Caller, id: string, pageSize = 2) =>
      allPages(async (pageToken) => chat.incidentTimeline.page(caller, id, { pageSize, pageToken })),
  };
}

/** Ben has sent an alert to Ann's private channel `ops`, which has Cat and Dan too. Eve isn't in it. No job runs. */
export async function startIncidents(options: Parameters<typeof startUrgent>[0] = {}) {
  const { id: ops, ...world } = await startUrgent(options);
  const { seq } = await world.send('Checkout is down @cat');
  world.clock.now += 1_000;
  const addNode = async (store: Store = world.store) => {
    const { chat } = await startChat({ store, clock: world.clock, isMyTurn });
    return { chat, ...incidentCalls(chat) };
  };
  const eve = await world.join('eve');
  return { ...world, ...incidentCalls(world.chat), ops, eve, alert: { conversationId: ops, seq }, addNode };
}
