// Each sequential quorum operation costs a round trip between sites. The tables in `*-rows.ts` state how many every
// method takes. Time stands still, so that no periodic job adds operations.
import type { TimerOptions } from 'node:timers';
import timers from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { uploadMerges } from '../../src/chat/packs/upload-merges.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import { tables } from '../../src/chat/tables/tables.js';
import { tokenIn } from '../../src/features/messaging/files/file-paths.js';
import { withReadBarrier } from '../../src/storage/kv/read-barrier.js';
import { shared } from '../testkit/lifetime.js';
import { WriterLink } from '../testkit/network/writer-link.js';
import { replaceBuiltin } from '../testkit/replace-builtin.js';
import { itLong } from '../testkit/runner/how-often.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { accountRows } from './account-rows.js';
import { adminRows } from './admin-rows.js';
import { contactRows } from './contact-rows.js';
import { conversationRows } from './conversation-rows.js';
import { startNode } from './counted-node.js';
import { CountingStore, type Round } from './counting-store.js';
import { encryptionRows } from './encryption-rows.js';
import { byId, byName, createSeed, kinds, message, startFixture, type Fixture } from './fixture.js';
import { interactionRows } from './interaction-rows.js';
import { integrationRows } from './integration-rows.js';
import { monitorRows } from './monitor-rows.js';
import { onCallRows } from './on-call-rows.js';
import { publicRoutes, routeClient, type MethodName } from './route-client.js';
import type { Row } from './row.js';

// Fake timers do not reach this module. A pause ends only when its job is stopped.
replaceBuiltin(
  timers,
  'setTimeout',
  (sleep) => (_delay: number, value: unknown, options: TimerOptions) => sleep(2 ** 31 - 1, value, options),
);
beforeAll(
  () => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] }),
);
afterAll(() => void vi.useRealTimers());

const seed = shared(createSeed);
const rows = [
  ...conversationRows,
  ...accountRows,
  ...contactRows,
  ...adminRows,
  ...interactionRows,
  ...onCallRows,
  ...integrationRows,
  ...monitorRows,
  ...encryptionRows,
];
/** These wait 100 ms for other sessions to read. */
const batchedMethods: readonly MethodName[] = ['signalPresence', 'getPresence'];

async function start(): Promise<Fixture> {
  const fixture = await startFixture(seed());
  onTestFinished(async () => {
    await fixture.node.chat.close();
    vi.clearAllTimers();
  });
  return fixture;
}

async function warmUp({ ann, group, reply }: Fixture): Promise<void> {
  await ann.react({ ...reply, emoji: '🎉' });
  await ann.listConversations({ kinds });
  for (const target of [byName('ben'), byId(group.conversationId)]) {
    await ann.listMessages({ target });
    await ann.sendMessage(message(target));
  }
}

async function measure(
  fixture: Fixture,
  { method, prepare }: Row,
  caches: 'warm' | 'cold',
): Promise<Round[]> {
  if (caches === 'warm') await warmUp(fixture);
  const prepared = prepare(fixture);
  const request = await prepared;
  if (caches === 'warm') await fixture.node.chat.sessions.authenticate(fixture.token);
  else if (prepared instanceof Promise) {
    // The preparing calls have filled caches.
    await fixture.node.chat.close();
    fixture.node = await startNode(fixture);
  }
  const call: (request: never) => Promise<unknown> = routeClient(() => fixture.node, fixture.token)[method];
  return fixture.node.counter.measure(async () =>
    Promise.all([
      call(request as never),
      batchedMethods.includes(method) && vi.advanceTimersByTimeAsync(100),
    ]),
  );
}

it('has a row for every public method', () => {
  const methods = publicRoutes.map(({ method }) => method.localName);
  expect([...new Set(rows.map(({ method }) => method))].sort()).toEqual(methods.sort());
});

it('counts parallel operations as one round, and local reads as none', async () => {
  const store = new CountingStore(new MemoryStore());
  const requests = [{ key: tables.schema.key() }];
  const rounds = await store.measure(async () => {
    await Promise.all([
      store.read(requests),
      store.read(requests, { atLeast: 0 }).then(async () => store.count(partitions.user.all())),
    ]);
    await store.commit({ checks: [], writes: [{ type: 'delete', key: tables.schema.key() }] });
  });
  expect(rounds).toEqual([['read', 'read'], ['commit']]);
});

for (const caches of ['warm', 'cold'] as const) {
  const check = caches === 'warm' ? it : itLong;
  for (const row of rows) {
    const depth = row.depth?.[caches === 'warm' ? 0 : 1];
    check(`with ${caches} caches: ${row.title}`, async () => {
      const rounds = await measure(await start(), row, caches);
      const trace = rounds.map((round) => round.join('+')).join(', ');
      if (depth === undefined) expect(trace).toMatch(/^(read)?$/);
      else {
        expect(trace).toContain('commit');
        expect(rounds.length, trace).toBeLessThanOrEqual(depth);
      }
    });
  }
}

describe('through a node that forwards, counting both nodes', () => {
  // The response leaves out the reactions of people whom the editor blocks. They are read after the commit.
  const exceptions: Readonly<Record<string, number>> = { 'editMessage: group, with reactions': 2 };
  for (const row of rows.filter(({ method }) => ['sendMessage', 'editMessage', 'react'].includes(method))) {
    it(row.title, async () => {
      const fixture = await start();
      const { chat: writer, counter } = fixture.node;
      onTestFinished(async () => writer.close());
      const link = new WriterLink();
      fixture.node = await startNode(fixture, link.options, counter);
      link.open(writer);
      await counter.idle();
      const rounds = await measure(fixture, row, 'warm');
      expect(new Set(link.outcomes)).toEqual(new Set(['done']));
      expect(rounds.length, rounds.join(' ')).toBeLessThanOrEqual(
        exceptions[row.title] ?? row.depth?.[0] ?? 1,
      );
    });
  }
});

it('makes further file links, and opens one on a node that has just started, with one read', async () => {
  const fixture = await start();
  const { chat, counter } = fixture.node;
  const { path } = await fixture.ann.createFileLink(fixture.file);
  expect(await counter.measure(async () => fixture.ann.createFileLink(fixture.file))).toEqual([['read']]);
  await chat.close();
  fixture.node = await startNode(fixture);
  const open = async () => withReadBarrier(async () => fixture.node.chat.files.openLink(tokenIn(path) ?? ''));
  expect(await fixture.node.counter.measure(open)).toEqual([['read']]);
});

it('downloads a packed file with one read, and forwards it with two more round trips', async () => {
  const fixture = await start();
  const { ann, store, file, node } = fixture;
  const forward = { forwardConversationId: file.place.conversationId, forwardSeq: file.place.seq };
  const send = async () => ann.sendMessage(message(byName('ben'), { text: '', ...forward }));
  await send();
  const unpacked = await node.counter.measure(send);
  for await (const commit of uploadMerges(store, { usedBefore: Infinity })) await store.commit(commit);
  expect(await store.count(partitions.file.of(file.place.fileId))).toBe(0);
  expect(await node.counter.measure(async () => ann.download(file))).toEqual([['read']]);
  // The first commit fails because the file is not in the store, and a read then finds its block.
  expect(await node.counter.measure(send)).toHaveLength(unpacked.length + 2);
});

it('never makes a steady sender wait for a read of the session', async () => {
  const fixture = await start();
  const { ann, clock, node } = fixture;
  await warmUp(fixture);
  for (let i = 0; i < 10; i += 1) {
    clock.now += 300;
    await vi.advanceTimersByTimeAsync(300);
    expect(await node.counter.measure(async () => ann.sendMessage(message(byName('ben'))))).toHaveLength(1);
  }
});
