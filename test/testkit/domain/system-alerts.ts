import type { Message } from '../../../src/chat/context/types.js';
import { newestSchema } from '../../../src/chat/store-access/schema.js';
import type { ChatOptions } from '../../../src/features/create-chat.js';
import type { Condition } from '../../../src/features/paging/system-alerts/health.js';
import type { Store } from '../../../src/storage/kv/store.js';
import { MemoryStore } from '../store/memory-store.js';
import { setSchema } from '../store/set-schema.js';
import { joinAs } from './admin.js';
import { allPages, startChat, type TestClock } from './test-chat.js';

export const minute = 60_000;

export function warning(id: string, nodeId = ''): Condition {
  return { id, nodeId, severity: 'warning', message: `${id}${nodeId} is wrong.`, remedy: 'Fix it.' };
}

export function critical(id: string, nodeId = ''): Condition {
  return { ...warning(id, nodeId), severity: 'critical' };
}

/** A node whose conditions the test sets. It runs no job unless `options` say so. */
export async function startAlertNode(store: Store, clock?: TestClock, options: ChatOptions = {}) {
  const conditions = { all: [] as Condition[], announced: [] as Condition[], isSettled: true };
  const health = { nodeId: 'n1', conditions };
  const node = await startChat({ store, isMyTurn: () => false, health, ...(clock && { clock }), ...options });
  const round = async (): Promise<void> => node.chat.systemAlerts.job?.round();
  const set = (...list: Condition[]) => Object.assign(conditions, { all: list, announced: list });
  const announce = async (...list: Condition[]): Promise<void> => {
    set(...list);
    await round();
  };
  return { ...node, conditions, round, set, announce };
}

/** Olga owns the workspace, Adam is an admin, and Ben is a member. */
export async function startAlerts({
  schema = newestSchema,
  options = {},
}: { schema?: number; options?: ChatOptions } = {}) {
  const store = new MemoryStore();
  await setSchema(store, schema);
  const node = await startAlertNode(store, undefined, options);
  const { chat } = node;
  const olga = await joinAs(node, 'olga', 'owner');
  const adam = await joinAs(node, 'adam', 'administrator');
  const ben = await node.join('ben');
  const channelId = async (): Promise<string> => (await chat.systemAlerts.find()) ?? '';
  const messages = async (): Promise<Message[]> => {
    const conversationId = await channelId();
    if (conversationId === '') return [];
    const request = { target: { conversationId }, afterSeq: 0, beforeSeq: undefined, pageSize: 200 };
    const all = await allPages(async (pageToken) => chat.messages.list(olga, { ...request, pageToken }));
    return all.filter(({ event, deleted }) => !event && !deleted);
  };
  /** The first line of each message, after the state of its page. */
  const lines = async (): Promise<string[]> =>
    (await messages()).map(
      ({ text, content }) =>
        `${content?.type === 'urgent' ? `[${content.state}] ` : ''}${text.split('\n')[0]}`,
    );
  const members = async (): Promise<string[]> => {
    const request = { conversationId: await channelId(), pattern: '*', banned: false, pageSize: 200 };
    const { items } = await chat.groups.listMembers(olga, { ...request, pageToken: '' });
    return items.map(({ username, role }) => `${username} ${role}`);
  };
  return { ...node, olga, adam, ben, channelId, messages, lines, members };
}
