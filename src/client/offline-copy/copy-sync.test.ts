import { Code } from '@connectrpc/connect';
import { expect, it, onTestFinished } from 'vitest';
import { plainRandom, refusal } from '../../../test/testkit/client/scripted-servers.js';
import { FakeClock } from '../../../test/testkit/time/fake-clock.js';
import { Listeners } from '../async/listeners.js';
import type { ChatClient } from '../chat-client.js';
import { ClientError } from '../client-error.js';
import type { ChatSnapshot } from '../state/chat-snapshot.js';
import type { ChatEvent, Conversation, Group, Message } from '../types.js';
import { asListed, withoutExpired } from './conversation-copy.js';
import { readCheckpoint, readCopy, type CopyStore } from './copy-store.js';
import { CopySync } from './copy-sync.js';

function message(conversationId: string, seq: number, more: Partial<Message> = {}): Message {
  const sender = { senderId: 'ben', sender: 'ben', senderDeleted: false };
  const text = `text ${seq}.`;
  return {
    conversationId,
    seq,
    ...sender,
    text,
    createTime: 10_000 - Number(conversationId),
    clientMessageId: '',
    deleted: false,
    ...more,
  };
}

function conversation(id: string): Conversation {
  return {
    id,
    title: id,
    members: [],
    headSeq: 100,
    readSeq: 0,
    unreadCount: 100,
    closed: false,
    lastMessage: message(id, 100),
  };
}

/** Conversations '0', '1', …, most active first. Each has 100 messages, and the first one is pinned. */
function setUp(count: number, freeBytes = Infinity) {
  const clock = new FakeClock();
  const texts = new Map<string, string>();
  const store: CopyStore = {
    names: () => Promise.resolve([...texts.keys()]),
    read: (name) => Promise.resolve(texts.get(name)),
    claim: () => Promise.resolve(),
    clear: () => Promise.resolve(texts.clear()),
    freeBytes: () => Promise.resolve(freeBytes),
    write: (changes) => {
      for (const [name, text] of changes)
        if (text === undefined) texts.delete(name);
        else texts.set(name, text);
      return Promise.resolve();
    },
  };
  const requests: string[] = [];
  const server = { count, missed: [] as ChatEvent[], onRequest: (request: string): unknown => request };
  const respond = async <T>(request: string, response: T): Promise<T> => {
    requests.push(request);
    await server.onRequest(request);
    return response;
  };
  const client = {
    clock,
    random: plainRandom(),
    rewinds: { generation: 0 },
    extend: () => ({ listCalendars: () => Promise.resolve([]) }),
    subscribe: () => ({ events: () => server.missed }),
    listConversations: ({ pageToken = '', pageSize = 0 }) => {
      const [from, to] = [Number(pageToken), Math.min(Number(pageToken) + pageSize, server.count)];
      const items = Array.from({ length: to - from }, (_, at) => conversation(`${from + at}`));
      return respond('list', { items, nextPageToken: to < server.count ? `${to}` : '' });
    },
    getConversation: ({ conversationId: id = '' }) => respond(`get ${id}`, conversation(id)),
    listMessages: ({ target: { conversationId: id = '' } }) =>
      respond(`messages ${id}`, {
        items: Array.from({ length: 50 }, (_, at) => message(id, 100 - at)),
        nextPageToken: 'older',
      }),
    changes: {
      listPinned: (id: string) => respond(`pins ${id}`, [{ message: message(id, 1, { pinned: true }) }]),
    },
  } as unknown as ChatClient;
  const events = new Listeners<ChatEvent>();
  const model = {
    on: (listener: (event: ChatEvent) => void) => events.add(listener),
    getSnapshot: () => ({ connection: { state: 'connecting' } }) as ChatSnapshot,
    subscribe: () => () => undefined,
    position: { resumeToken: 't', delivered: {} },
    syncTime: 1,
  };
  const start = () => {
    const stop = new AbortController();
    onTestFinished(() => stop.abort());
    return {
      stop,
      running: new CopySync({ client, model, accountId: 'me', store, signal: stop.signal }).run(),
    };
  };
  const all = () => [...texts.values()].join();
  return {
    clock,
    store,
    requests,
    server,
    model,
    start,
    all,
    emit: (event: ChatEvent) => events.call(event),
  };
}

const deletion = (...seqs: number[]): ChatEvent => ({
  type: 'messageDeleted',
  conversationId: '0',
  seqs,
  forEveryone: true,
});
const mark = (seq: number, pinned: boolean): ChatEvent => ({
  type: 'messageMarked',
  conversationId: '0',
  seq,
  pinned,
  reactions: [],
  reacted: [],
});

it('fetches each part once, and follows events without requests, also after a restart', async () => {
  const { clock, store, requests, server, start, all, emit } = setUp(1);
  const first = start();
  await clock.pass(10_000);
  emit({ type: 'message', message: message('0', 101) });
  emit(mark(99, true));
  emit({ type: 'messageChanged', message: message('0', 1, { text: 'edited', pinned: true }), mentioned: [] });
  await clock.pass(2_000);
  expect((await readCopy(store, '0'))?.pins?.map(({ text }) => text)).toEqual(['text 99.', 'edited']);
  expect((await readCopy(store, '0'))?.messages).toHaveLength(50);
  first.stop.abort();
  server.missed = [{ type: 'message', message: message('0', 101) }, mark(1, false), deletion(99, 101)];
  start();
  await clock.pass(10_000);
  expect(all()).not.toMatch(/edited|text 99|text 101/);
  expect(requests).toEqual(['list', 'pins 0', 'messages 0']);
});

it('applies a deletion that overtakes a response', async () => {
  const { clock, server, start, all, emit } = setUp(1);
  server.onRequest = (request) => request === 'messages 0' && emit(deletion(70));
  start();
  await clock.until('it is stored', () => all().includes('text 71.'));
  expect(all()).not.toContain('text 70.');
});

it('stays within half of the free space, pins first, and does not fetch what it has evicted', async () => {
  const { clock, store, requests, start, all } = setUp(10, 56_000);
  start();
  await clock.pass(30_000);
  const copies = await Promise.all(Array.from({ length: 10 }, (_, id) => readCopy(store, `${id}`)));
  expect(copies.map((copy) => copy?.pins?.length)).toEqual(Array(10).fill(1));
  expect(copies.flatMap((copy) => (copy?.messages ? copy.conversation.id : []))).toEqual(['0', '1']);
  expect(all().length).toBeLessThan(28_000);
  expect(requests).toEqual([...new Set(requests)]);
});

it('paces the requests for 2,000 conversations', async () => {
  const { clock, requests, start } = setUp(2_000);
  start();
  await clock.pass(20_000);
  expect(requests.filter((one) => one === 'list')).toHaveLength(10);
  expect(requests.length).toBeLessThan(30);
  expect(requests).toContain('pins 0');
});

it('backs off, and goes on with the others if one conversation fails', async () => {
  const { clock, requests, server, start } = setUp(2);
  server.onRequest = (request) => request === 'pins 0' && Promise.reject(ClientError.lost());
  start();
  await clock.pass(60_000);
  expect(requests).toContain('messages 1');
  expect(requests.length).toBeLessThan(12);
});

it('keeps its time, and requests nothing, without a connection', async () => {
  const { clock, store, requests, model, start, emit } = setUp(1);
  start();
  await clock.pass(10_000);
  emit(mark(2, true));
  Object.assign(model, { position: undefined, syncTime: 2 });
  await clock.pass(30_000);
  expect([requests.length, (await readCheckpoint(store))?.time]).toEqual([3, 1]);
});

it('erases everything at once after a resync, and fetches what the servers have now', async () => {
  const { clock, store, server, start, all, emit } = setUp(2);
  start();
  await clock.pass(10_000);
  server.count = 1;
  emit({ type: 'resync', conversationId: undefined });
  const at = clock.now();
  await clock.until('it is erased', () => !all().includes('text'));
  expect(clock.now()).toBe(at);
  await clock.until('it is replaced', () => all().includes('text 70.'));
  expect(await readCopy(store, '1')).toBeUndefined();
});

it('takes the edit or the deletion from a message that a catch-up sends again', async () => {
  const { clock, server, start, all } = setUp(1);
  const first = start();
  await clock.pass(10_000);
  first.stop.abort();
  const again = [
    message('0', 98, { text: 'edited', editTime: 5 }),
    message('0', 98),
    message('0', 99, { text: '', deleted: true }),
  ];
  server.missed = again.map((one) => ({ type: 'message', message: one }));
  start();
  await clock.pass(10_000);
  expect(all()).toContain('edited');
  expect(all()).not.toMatch(/text 98|text 99/);
});

it('fetches the recent messages while a pin cannot be read, and the pins afterwards', async () => {
  const { clock, store, server, model, start } = setUp(1);
  const unreadable = ClientError.from(refusal(Code.Unavailable, 'FILES_UNAVAILABLE'));
  server.onRequest = (request) => request === 'pins 0' && Promise.reject(unreadable);
  start();
  await clock.pass(10_000);
  const copy = await readCopy(store, '0');
  expect([copy?.messages?.length, copy?.pins]).toEqual([50, undefined]);
  server.onRequest = () => undefined;
  for (let heartbeat = 0; heartbeat < 3; heartbeat += 1) {
    model.syncTime += 1;
    await clock.pass(25_000);
  }
  expect((await readCopy(store, '0'))?.pins).toHaveLength(1);
});

it('erases the copy if a deletion cannot be written', async () => {
  const { clock, store, start, all, emit } = setUp(1);
  const { running } = start();
  await clock.pass(10_000);
  store.write = () => Promise.reject(new Error('full'));
  emit(deletion(1));
  await expect(clock.run(running)).rejects.toThrow('full');
  expect(all()).toBe('');
});

it("applies a group's retention period without a server", () => {
  const listed = asListed({ ...conversation('0'), group: { retentionDays: 1 } as Group }, 'me');
  const [old, young] = [message('0', 1), message('0', 2, { createTime: 86_400_000 })];
  const copy = withoutExpired({ conversation: listed, pins: [old], messages: [old, young] }, 100_000_000);
  expect(copy).toMatchObject({ pins: [], messages: [young], conversation: { lastMessage: undefined } });
});
