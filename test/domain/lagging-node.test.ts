import { randomUUID } from 'node:crypto';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { ChatOptions } from '../../src/features/create-chat.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { defaultLimits } from '../../src/config/limits-config.js';
import { RequestLimits } from '../../src/rpc/limits/request-limits.js';
import type { ServerContext } from '../../src/rpc/request-context.js';
import { BarrierStore, withReadBarrier } from '../../src/storage/kv/read-barrier.js';
import { routeClient } from '../round-trips/route-client.js';
import { bytesOf, filesOnDisk, uploadTo } from '../testkit/domain/files.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { password, startChat, Subscriber } from '../testkit/domain/test-chat.js';
import { LaggingReplica } from '../testkit/store/lagging-replica.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

/** Ann writes to a group through `other`. Ben reads through `chat`, whose member lags. */
async function start(options: ChatOptions = {}) {
  const shared = new MemoryStore();
  await raiseSchema(shared);
  const { chat: other, clock, join } = await startChat({ ...options, store: shared });
  const ann = await join('ann');
  await join('ben');
  const { token } = await other.sessions.login({ username: 'ben', password, deviceName: '' });
  const ben = await other.sessions.authenticate(token);
  const { id: conversationId } = await other.groups.create(ann, groupOf({ usernames: ['ben'] }));
  const target = { conversationId };
  const replica = new LaggingReplica(shared);
  // Background jobs are left to the other node, so that they take no barriers here.
  const isMyTurn = () => false;
  const { chat } = await startChat({ ...options, store: new BarrierStore(replica), clock, isMyTurn });
  const page = { target, pageSize: 50, pageToken: '', beforeSeq: undefined, afterSeq: undefined };
  return {
    chat,
    other,
    replica,
    clock,
    ann,
    ben,
    token,
    conversationId,
    holdFeed: () => onTestFinished(replica.holdFeed()),
    send: (text: string, fileIds: string[] = []) =>
      other.messages.send(ann, { target, text, fileIds, clientMessageId: randomUUID(), knownSeq: undefined }),
    removeBen: () => other.groups.removeMember(ann, { conversationId, username: 'ben', ban: false }),
    history: () =>
      withReadBarrier(async () => {
        const { items } = await chat.messages.list(await chat.sessions.authenticate(token), page);
        return items.map(({ text }) => text);
      }),
    subscribe: (resumeToken = '') =>
      withReadBarrier(async () => {
        const request = { kinds: ['group'] as const, changes: true, resumeToken };
        return new Subscriber(chat, await chat.sessions.authenticate(token), request);
      }),
  };
}

it('shows what another node has acknowledged with one quorum read, whether the login is cached or not (G6)', async () => {
  const { replica, holdFeed, send, history } = await start();
  holdFeed();
  for (const text of ['not cached', 'cached']) {
    await send(text);
    replica.quorumReads = 0;
    expect(await history()).toContain(text);
    expect(replica.quorumReads).toBe(1);
  }
});

it('refuses a member whom another node has removed (G11)', async () => {
  const { holdFeed, removeBen, history } = await start();
  await history();
  holdFeed();
  await removeBen();
  await expect(history()).rejects.toMatchObject({ reason: 'CONVERSATION_NOT_FOUND' });
});

it('shows nothing to a cached login that another node has ended (G6)', async () => {
  const { chat, other, ben, token, conversationId, holdFeed } = await start();
  const client = routeClient(
    () => ({ chat, limits: new RequestLimits(defaultLimits, Date.now) }) as ServerContext,
    token,
  );
  const history = async () =>
    client.listMessages({ target: { case: 'conversationId', value: conversationId } });
  await history();
  holdFeed();
  await other.sessions.logout(ben);
  await expect(history()).rejects.toMatchObject({ reason: 'SESSION_ENDED' });
});

/** Timers stand still, so a request that waits for others stays unanswered. */
async function startWithTypists() {
  const world = await start();
  const { chat, other, replica, conversationId, holdFeed } = world;
  const context = { chat, limits: new RequestLimits(defaultLimits, Date.now) } as ServerContext;
  const typists = [];
  for (let i = 0; i < 4; i += 1) {
    const { token } = await other.sessions.login({ username: 'ben', password, deviceName: '' });
    const client = routeClient(() => context, token);
    typists.push({ token, client, type: async () => client.signalTyping({ conversationId }) });
  }
  holdFeed();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  await typists[0].type();
  replica.quorumReads = 0;
  return { ...world, typists };
}

it('lets people who type share a quorum read, which sees all that ended before they came (G6)', async () => {
  const { other, replica, typists } = await startWithTypists();
  const waiting = [typists[1].type(), typists[2].type()];
  await vi.advanceTimersByTimeAsync(200);
  await other.sessions.logout(await other.sessions.authenticate(typists[3].token));
  const ended = expect(typists[3].type()).rejects.toMatchObject({ reason: 'SESSION_ENDED' });
  expect(replica.quorumReads).toBe(0);
  await vi.advanceTimersByTimeAsync(50);
  await Promise.all([...waiting, ended]);
  expect(replica.quorumReads).toBe(1);
});

it("does not let a session's typing wait once it makes another request", async () => {
  const { chat, typists } = await startWithTypists();
  await chat.sessions.authenticate(typists[1].token, { current: true });
  const typing = typists[1].type();
  await vi.advanceTimersByTimeAsync(1);
  await chat.sessions.authenticate(typists[1].token);
  await expect(typing).resolves.toBeDefined();
  await expect(typists[1].type()).resolves.toBeDefined();
});

it('lets only the first of several read marks wait for a commit, and none that the user waits for', async () => {
  const { replica, typists, conversationId, send } = await startWithTypists();
  const commit = vi.spyOn(replica, 'commit');
  const mark = async (typist: number, atOnce = false) => {
    const { seq } = await send('hello');
    return typists[typist].client.markRead({ conversationId, seq: BigInt(seq), atOnce });
  };
  const first = mark(1);
  await vi.advanceTimersByTimeAsync(300);
  await first;
  await mark(1);
  await mark(2, true);
  expect(commit.mock.calls.map(([{ canWait }]) => canWait === true)).toEqual([true, false, false]);
});

it("reads a sender's login from the replica, but only for a second after a quorum read", async () => {
  const { chat, other, replica, clock, history, holdFeed } = await start();
  const logIn = async () => (await other.sessions.login({ username: 'ann', password, deviceName: '' })).token;
  const authenticate = async (token: string) =>
    withReadBarrier(async () => chat.sessions.authenticate(token));
  const [used, unused] = [await logIn(), await logIn()];
  holdFeed();
  await history();
  replica.quorumReads = 0;
  clock.now += 300;
  await authenticate(used);
  expect(replica.quorumReads).toBe(0);
  for (const token of [used, unused]) await other.sessions.logout(await other.sessions.authenticate(token));
  clock.now += 700;
  for (const token of [unused, used])
    await expect(authenticate(token)).rejects.toMatchObject({ reason: 'SESSION_ENDED' });
  await history();
  await expect(authenticate(await logIn())).resolves.toBeDefined();
});

it('refuses on a node that is cut off, although the login is cached (G9)', async () => {
  const { replica, history } = await start();
  await history();
  replica.isCutOff = true;
  await expect(history()).rejects.toMatchObject({ code: 'UNAVAILABLE' });
});

it('refuses an ended login when a call with an older barrier sends the shared read', async () => {
  const { chat, other, ben, token, holdFeed } = await start();
  const second = await other.sessions.login({ username: 'ann', password, deviceName: '' });
  holdFeed();
  await withReadBarrier(async () => {
    await chat.sessions.list(ben);
    await other.sessions.logout(ben);
    const later = withReadBarrier(() => chat.sessions.authenticate(token, { patient: true }));
    await Promise.all([
      chat.sessions.authenticate(second.token),
      expect(later).rejects.toMatchObject({ reason: 'SESSION_ENDED' }),
    ]);
  });
});

it('opens no subscription for a cached login that another node has ended', async () => {
  const { other, ben, holdFeed, history, subscribe } = await start();
  await history();
  holdFeed();
  await other.sessions.logout(ben);
  await expect((await subscribe()).next()).rejects.toMatchObject({ reason: 'SESSION_ENDED' });
});

it('authenticates, catches up and delivers with one quorum read in all', async () => {
  const { other, replica, ann, ben, conversationId, send, subscribe } = await start();
  const release = replica.holdFeed();
  onTestFinished(release);
  await send('seen');
  const { resumeToken } = await new Subscriber(other, ben, { kinds: ['group'], changes: true }).caughtUp();
  await send('missed');
  replica.quorumReads = 0;
  const subscriber = await subscribe(resumeToken);
  await subscriber.caughtUp();
  expect(subscriber.texts()).toEqual(['missed']);
  release();
  await other.groups.setRole(ann, { conversationId, username: 'ben', role: 'moderator' });
  const { body } = await subscriber.until((event) => event.body.type === 'conversation');
  expect(body).toMatchObject({ conversation: { group: { role: 'moderator' } } });
  await send('live');
  await subscriber.message('live');
  expect(replica.quorumReads).toBe(1);
});

it.each(['logged out', 'cut off'])('ends a subscription at the next heartbeat when %s', async (fault) => {
  const { other, replica, ben, holdFeed, subscribe } = await start({ heartbeat: 5 });
  const subscriber = await subscribe();
  await subscriber.caughtUp();
  holdFeed();
  if (fault === 'cut off') replica.isCutOff = true;
  else await other.sessions.logout(ben);
  await expect(subscriber.next()).rejects.toMatchObject(
    fault === 'cut off' ? { code: 'UNAVAILABLE' } : { reason: 'SESSION_ENDED' },
  );
});

it('ends the download of a member whom another node has removed since it began', async () => {
  const files = await filesOnDisk();
  const { chat, other, ann, ben, conversationId, holdFeed, send, removeBen } = await start({ files });
  const { id: fileId, size } = await uploadTo(other, ann, Buffer.alloc(9_000_000), 'large.bin');
  const { seq } = await send('', [fileId]);
  holdFeed();
  await withReadBarrier(async () => {
    const opened = await chat.files.open(ben, { fileId, message: { conversationId, seq } });
    await removeBen();
    const download = bytesOf(opened.read(0, size)).then(({ length }) => length);
    await expect(download).rejects.toMatchObject({ reason: 'FILE_NOT_FOUND' });
  });
});
