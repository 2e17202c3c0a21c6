import type { Message } from '../../../src/chat/context/types.js';
import type { Chat, ChatOptions } from '../../../src/features/create-chat.js';
import type { HeartbeatCall } from '../../../src/features/paging/monitors/heartbeat-rules.js';
import type { HeartbeatSettings } from '../../../src/model/content/monitors.js';
import type { Store } from '../../../src/storage/kv/store.js';
import { startBotWorld } from './bots.js';
import { allPages, startChat } from './test-chat.js';

/** No node runs the jobs. */
const isMyTurn = () => false;

export const stateOf = ({ content }: Message) =>
  content?.type === 'urgent' ? (content.snoozed ? 'snoozed' : content.state) : undefined;

/** Runs the jobs for monitors, windows and storms on a node, as a new leader does. */
export async function runJobs({ monitorJobs, stormJob }: Chat): Promise<void> {
  for (let i = 0; i < 2; i += 1) {
    monitorJobs.heartbeats.take(undefined);
    await monitorJobs.heartbeats.advance();
    await monitorJobs.windows.advance();
    await stormJob.advance();
  }
}

export async function callMonitor(
  { heartbeatCalls }: Chat,
  token: string,
  call: HeartbeatCall = { kind: 'alive' },
): Promise<void> {
  await heartbeatCalls.take(await heartbeatCalls.authenticate(token), call);
}

/** Ann owns a channel, in which ben is a member. Tests run the jobs by hand. */
export async function startMonitorWorld(store?: Store) {
  const cluster = { isReady: true };
  const options = { isMyTurn, isReady: () => cluster.isReady };
  const world = await startBotWorld({ ...options, ...(store && { store }) });
  const { chat, ann, clock, id: conversationId } = world;
  const nodes = [chat];
  const messages = async () => {
    const request = { target: { conversationId }, afterSeq: 0, beforeSeq: undefined, pageSize: 200 };
    const all = await allPages(async (pageToken) => chat.messages.list(ann, { ...request, pageToken }));
    return all.filter(({ event }) => !event);
  };
  /** Lets time pass while all nodes are running. */
  const pass = (milliseconds: number): void => {
    for (let left = milliseconds; left > 0; left -= 5_000) {
      clock.now += Math.min(left, 5_000);
      for (const node of nodes) node.monitorJobs.uptime.since();
    }
  };
  /** Each urgent message as its state and its first line. */
  const pages = async () =>
    (await messages()).filter(stateOf).map((one) => `${stateOf(one)} ${one.text.split('\n')[0]}`);
  return {
    ...world,
    cluster,
    conversationId,
    messages,
    pass,
    pages,
    addNode: async (own = world.store, more: ChatOptions = {}) => {
      const node = (await startChat({ ...options, ...more, store: own, clock })).chat;
      nodes.push(node);
      return node;
    },
    /** Lets time pass, runs the jobs, and returns the pages. */
    after: async (milliseconds: number, node = chat) => {
      pass(milliseconds);
      await runJobs(node);
      return pages();
    },
    /** A monitor that expects a call every hour, give or take five minutes. */
    addMonitor: async (name = 'backup', other: Partial<HeartbeatSettings> = {}) => {
      const settings = { conversationId, name, periodSeconds: 3_600, graceSeconds: 300, ...other };
      const { monitor, token } = await chat.heartbeats.create(ann, settings);
      const call = async (given: HeartbeatCall | HeartbeatCall['kind'] = 'alive', node = chat) =>
        callMonitor(node, token, typeof given === 'string' ? { kind: given } : given);
      const shown = async () => (await chat.heartbeats.list(world.ben)).find(({ id }) => id === monitor.id);
      return { target: { conversationId, id: monitor.id }, settings, token, call, shown };
    },
  };
}
