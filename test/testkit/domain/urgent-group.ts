import { expect } from 'vitest';
import type { Caller } from '../../../src/chat/context/types.js';
import type { SendRequest } from '../../../src/chat/messages/messages.js';
import { newestSchema } from '../../../src/chat/store-access/schema.js';
import {
  defaultPolicy,
  type EscalationPolicy,
  type UrgentInput,
  type UrgentTarget,
} from '../../../src/model/content/urgent.js';
import { MemoryStore } from '../store/memory-store.js';
import { setSchema } from '../store/set-schema.js';
import { groupOf } from './group-requests.js';
import { startChat } from './test-chat.js';
import { ThreadCalls } from './thread-calls.js';

export const any: UrgentInput = { type: 'urgent', mode: 'any' };
export const each: UrgentInput = { type: 'urgent', mode: 'each' };
export const step = { afterSeconds: 60, people: ['dan'], teams: [], email: false };
export const hour = 3_600_000;
/** No node runs the job, so that the tests begin each attempt. */
export const isMyTurn = () => false;

export async function expectRefusal(request: Promise<unknown>, reason: string): Promise<void> {
  await expect(request).rejects.toMatchObject({ reason });
}

/** Ben sends to Ann's group. */
export async function startUrgent(options: Parameters<typeof startChat>[0] = {}, schema = newestSchema) {
  const store = new MemoryStore();
  await setSchema(store, schema);
  const { chat, join, clock } = await startChat({ store, isMyTurn, ...options });
  const [ann, ben, cat, dan] = [await join('ann'), await join('ben'), await join('cat'), await join('dan')];
  const { id } = await chat.groups.create(ann, groupOf({ handle: 'ops', usernames: ['ben', 'cat', 'dan'] }));
  const send = (text: string, more: Partial<SendRequest> = {}, from: Caller = ben) =>
    new ThreadCalls(chat, from, id).send(text, { content: any, ...more });
  const setPolicy = (policy: Partial<EscalationPolicy>) =>
    chat.escalationPolicies.set(ann, id, { ...defaultPolicy, ...policy });
  const notified = async (target: UrgentTarget) =>
    (await chat.escalations.audience(target))?.recipients
      .map(({ username }) => username)
      .sort()
      .join();
  const summary = async (target: UrgentTarget) => (await chat.urgent.get(ben, target)).urgent;
  return { chat, store, clock, join, ann, ben, cat, dan, id, send, setPolicy, notified, summary };
}
