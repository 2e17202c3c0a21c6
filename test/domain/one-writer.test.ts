import { setImmediate } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { Random } from '../../robustness/random.js';
import type { Message } from '../../src/chat/context/types.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { tables } from '../../src/chat/tables/tables.js';
import type { Store } from '../../src/storage/kv/store.js';
import { groupOf, membersOf, textsOf, write } from '../testkit/domain/group-requests.js';
import { say, startChat, type TestChat } from '../testkit/domain/test-chat.js';
import { WriterLink } from '../testkit/network/writer-link.js';
import { eachStorm } from '../testkit/runner/storms.js';
import { FaultyStore, type Fate } from '../testkit/store/faulty-store.js';
import { MemoryStore, unevenly } from '../testkit/store/memory-store.js';
import { storeOver } from '../testkit/store/store-over.js';

type Around = (store: Store, node: number) => Store;
type Nodes = Awaited<ReturnType<typeof startNodes>>;

async function turns(count: number) {
  for (let i = 0; i < count; i += 1) await setImmediate();
}

/** A writer and two nodes that forward to it, with a group of ann and ben. Its second message is ann's. */
async function startNodes({ around = (store) => store }: { around?: Around } = {}) {
  const store = new MemoryStore();
  await raiseSchema(store);
  const clock = { now: 1_700_000_000_000 };
  const start = async (node: number) => {
    const link = new WriterLink();
    const commits: string[] = [];
    const writers = { ...link.options, onCommit: (outcome: string) => commits.push(outcome) };
    return { ...(await startChat({ store: around(store, node), clock, writers })), link, commits };
  };
  const [writer, one, two] = [await start(0), await start(1), await start(2)];
  const wire = await one.link.connect(writer.chat);
  await two.link.connect(writer.chat);
  const [ann, ben, cleo] = [await writer.join('ann'), await writer.join('ben'), await writer.join('cleo')];
  const { id } = await writer.chat.groups.create(ann, groupOf({ usernames: ['ben'] }));
  const { seq } = await write(writer.chat, ann, id, 'hello');
  return { store, clock, writer, one, two, wire, ann, ben, cleo, id, message: { conversationId: id, seq } };
}

/** Makes a call whose forwarded operation or response is held back, until the node has given up and retried alone. */
async function stalled<T>(
  { one, wire }: Nodes,
  held: Parameters<Nodes['wire']['hold']>[0],
  call: () => Promise<T>,
  hasArrived = () => Promise.resolve(true),
) {
  wire.hold(held);
  const said = wire.said.length;
  const result = call();
  await eventually('it is on its way', async () => wire.said.length > said && hasArrived());
  one.link.disconnect();
  one.link.giveUp();
  return result;
}

/** Delivers what was held back, and waits until the writer has dealt with it. */
async function deliver({ wire }: Nodes) {
  wire.hold();
  wire.line.leave();
  await eventually('the stream has ended', () => wire.outcome !== undefined);
}

async function reactionsTo({ two, ann, id }: Nodes, seq: number, conversationId = id) {
  const [message] = await two.chat.changes.get(ann, { conversationId, seqs: [seq] });
  return (message?.reactions ?? []).map(({ emoji }) => emoji);
}

describe('in a healthy cluster', () => {
  it('one node commits everything that happens in a busy group, and no check of the head fails', async () => {
    const { writer, one, two, ann, ben, id, message } = await startNodes();
    const group = { conversationId: id };
    const talk = async ({ chat }: TestChat, node: number) => {
      for (let i = 0; i < 10; i += 1) {
        const own = { ...group, seq: (await write(chat, ben, id, `${node} ${i}`)).seq };
        await chat.changes.react(ann, { ...own, emoji: '👍', remove: false });
        const edited = await chat.changes.edit(ben, { ...own, text: '\ufeffedited', clientEditId: 'e' });
        expect(edited).toMatchObject({ text: '\ufeffedited', reactions: [{ emoji: '👍', count: 1 }] });
        await chat.changes.pin(ann, { ...own, remove: false });
        await chat.messages.delete(ben, { ...group, seqs: [own.seq], forEveryone: true });
      }
    };
    const manage = async () => {
      for (let i = 0; i < 5; i += 1) {
        await one.chat.groups.addMembers(ann, { ...group, usernames: ['cleo'], allHistory: false });
        await two.chat.groups.setRole(ann, { ...group, username: 'cleo', role: 'moderator' });
        await one.chat.groups.removeMember(ann, { ...group, username: 'cleo', ban: false });
        await two.chat.threads.follow(ben, { ...group, threadSeq: message.seq, leave: i % 2 === 1 });
      }
    };
    await Promise.all([...[writer, one, two].map(talk), manage()]);
    expect([one.commits, two.commits]).toEqual([[], []]);
    expect(new Set(writer.commits)).toEqual(new Set(['applied']));
    expect(writer.commits.length).toBeLessThan(170);
    expect(await textsOf(two.chat, ann, id)).toHaveLength(message.seq + 30 + 15);
  });

  it('a forwarded send is one commit and no quorum read, also the second one to a person', async () => {
    const quorum: string[] = [];
    const around: Around = (store) =>
      storeOver(store, {
        read: async (requests, options) => {
          if (options?.atLeast === undefined) quorum.push('read');
          return store.read(requests, options);
        },
        commit: async (commit) => {
          quorum.push('commit');
          return store.commit(commit);
        },
      });
    const { one, ben, id } = await startNodes({ around });
    await say(one.chat, ben, 'ann', 'first');
    await write(one.chat, ben, id, 'first');
    await turns(20);
    quorum.length = 0;
    await say(one.chat, ben, 'ann', 'second');
    await write(one.chat, ben, id, 'second');
    expect(quorum).toEqual(['commit', 'commit']);
  });

  it('a node that forwards is ready to recognize retries in a busy conversation, without reading its messages', async () => {
    const seqs = new Set<number>();
    const around: Around = (store, node) =>
      storeOver(store, {
        read: async (requests, options) => {
          const snapshot = await store.read(requests, options);
          for (const { key } of node === 1 ? snapshot.results.flat() : [])
            if (tables.message.has(key)) seqs.add(tables.message.partsOf(key)[1]);
          return snapshot;
        },
      });
    const { writer, one, ben, id } = await startNodes({ around });
    const target = { conversationId: id };
    const send = async ({ chat }: TestChat, text: string) =>
      chat.messages.send(ben, { target, text, clientMessageId: text, knownSeq: undefined });
    for (let i = 0; i < 220; i += 1) await send(writer, `message-${i}`);
    await eventually('it has read the earlier messages', () => seqs.has(1) && seqs.has(90));
    // The feed has brought the later ones.
    expect(seqs.has(210)).toBe(false);
    seqs.clear();
    one.link.disconnect();
    expect((await send(one, 'new')).seq).toBe(223);
    expect([...seqs].filter((seq) => seq <= 210)).toEqual([]);
    expect((await send(one, 'message-0')).seq).toBe(3);
    expect((await send(one, 'message-219')).seq).toBe(222);
  });

  it('a node that has missed messages of a busy conversation still recognizes their retries', async () => {
    let isDeaf = false;
    const around: Around = (store, node) =>
      storeOver(store, {
        async *changes(after, options) {
          for await (const batch of store.changes(after, options)) if (node !== 1 || !isDeaf) yield batch;
        },
      });
    const { writer, one, ben, id } = await startNodes({ around });
    const target = { conversationId: id };
    const send = async ({ chat }: TestChat, text: string) =>
      chat.messages.send(ben, { target, text, clientMessageId: text, knownSeq: undefined });
    for (let i = 0; i < 150; i += 1) {
      isDeaf = i >= 120 && i < 130;
      await send(writer, `message-${i}`);
      await turns(2);
    }
    one.link.disconnect();
    for (const i of [149, 125, 110, 0]) expect((await send(one, `message-${i}`)).seq).toBe(i + 3);
  });

  it("a refusal reaches the caller in the writer's words", async () => {
    const { writer, one, ann, ben, cleo, id } = await startNodes();
    await writer.chat.groups.removeMember(ann, { conversationId: id, username: 'cleo', ban: true });
    await expect(write(one.chat, cleo, id, 'x')).rejects.toMatchObject({ reason: 'CONVERSATION_NOT_FOUND' });
    await expect(
      one.chat.groups.addMembers(ben, { conversationId: id, usernames: ['cleo'], allHistory: false }),
    ).rejects.toMatchObject({ reason: 'MEMBER_BANNED', message: expect.stringMatching(/^cleo: /) as string });
    expect(one.link.outcomes).toEqual(['refused', 'refused']);
  });

  it("forwarded operations do not use up the queue of the writer's own clients", async () => {
    let held = Promise.resolve();
    const around: Around = (store) =>
      storeOver(store, {
        commit: async (commit) => held.then(async () => store.commit(commit)),
      });
    const { writer, one, two, ann, ben, id } = await startNodes({ around });
    let release = (): void => undefined;
    held = new Promise((resolve) => (release = resolve));
    const sends = [one, two].flatMap(({ chat }) =>
      Array.from({ length: 700 }, async () => write(chat, ben, id, 'x')),
    );
    await eventually('all are on their way', () => one.link.inFlight.size + two.link.inFlight.size === 1_400);
    await turns(10);
    sends.push(write(writer.chat, ann, id, 'own'));
    await turns(10);
    release();
    expect(new Set((await Promise.all(sends)).map(({ seq }) => seq)).size).toBe(1_401);
  });
});

describe('an operation that reaches the writer late', () => {
  it.each(['a group', 'a direct conversation'])('does not bring back a reaction in %s', async (kind) => {
    const nodes = await startNodes();
    const { writer, one, two, ann, ben } = nodes;
    const { conversationId, seq } =
      kind === 'a group' ? nodes.message : await say(writer.chat, ann, 'ben', 'hi');
    const react = async ({ chat }: TestChat, remove: boolean) =>
      chat.changes.react(ben, { conversationId, seq, emoji: '👍', remove });
    await stalled(nodes, { requests: true }, async () => react(one, false));
    expect(await reactionsTo(nodes, seq, conversationId)).toEqual(['👍']);
    await react(two, true);
    expect(two.link.outcomes).toEqual(['fenced', 'done']);
    await deliver(nodes);
    expect(await reactionsTo(nodes, seq, conversationId)).toEqual([]);
  });

  it('is also fenced by a retry that had nothing to change', async () => {
    const nodes = await startNodes();
    const { writer, one, ben, message } = nodes;
    const react = async ({ chat }: TestChat, remove: boolean) =>
      chat.changes.react(ben, { ...message, emoji: '👍', remove });
    await stalled(nodes, { requests: true }, async () => react(one, true));
    await react(writer, false);
    await deliver(nodes);
    expect(await reactionsTo(nodes, message.seq)).toEqual(['👍']);
  });

  it('does not remove a member again, although the writer has not seen the new head', async () => {
    const nodes = await startNodes();
    const { one, ann, id } = nodes;
    const removal = { conversationId: id, username: 'ben', ban: false };
    await stalled(nodes, { requests: true }, async () => one.chat.groups.removeMember(ann, removal));
    await one.chat.groups.addMembers(ann, { conversationId: id, usernames: ['ben'], allHistory: false });
    await deliver(nodes);
    expect(await membersOf(one.chat, ann, id)).toEqual(['ann owner', 'ben member']);
  });

  it('is declined after its time, and its node commits it', async () => {
    const { one, ben, id } = await startNodes();
    one.link.lifetime = -1;
    await write(one.chat, ben, id, 'late');
    expect([one.link.outcomes, one.commits]).toEqual([['declined'], ['applied']]);
  });
});

describe('when the response of the writer is lost', () => {
  it('the message is stored once', async () => {
    const nodes = await startNodes();
    const { one, two, ben, id, message } = nodes;
    const copies = async () => (await textsOf(two.chat, ben, id)).filter((text) => text === 'once').length;
    const send = async () => write(one.chat, ben, id, 'once');
    const { seq } = await stalled(nodes, { answers: true }, send, async () => (await copies()) > 0);
    expect([seq, await copies()]).toEqual([message.seq + 1, 1]);
  });

  it("a reaction is not repeated after its sender's removal of it", async () => {
    const nodes = await startNodes();
    const { one, wire, ben, message } = nodes;
    wire.hold({ answers: true });
    const calls = [false, true].map(async (remove) =>
      one.chat.changes.react(ben, { ...message, emoji: '👍', remove }),
    );
    await eventually('both are on their way', () => one.link.inFlight.size === 2);
    [...one.link.inFlight][0]?.abort();
    wire.hold();
    expect(await Promise.allSettled(calls)).toMatchObject([
      { reason: { reason: 'OUTCOME_UNKNOWN' } },
      { status: 'fulfilled' },
    ]);
    expect(await reactionsTo(nodes, message.seq)).toEqual([]);
  });

  it('a removal is not refused because the member is gone', async () => {
    const nodes = await startNodes();
    const { one, two, ann, id } = nodes;
    const remove = async () =>
      one.chat.groups.removeMember(ann, { conversationId: id, username: 'ben', ban: false });
    const isGone = async () => (await membersOf(two.chat, ann, id)).length === 1;
    await stalled(nodes, { answers: true }, remove, isGone);
    expect((await textsOf(two.chat, ann, id)).filter((text) => text === 'ann removed')).toHaveLength(1);
  });
});

it('a writer that never rests yields to a node that commits by itself', async () => {
  // The writer is nearer to the majority, and wins every race.
  const around: Around = (store, node) =>
    storeOver(store, {
      commit: async (commit) => turns(node === 0 ? 2 : 12).then(async () => store.commit(commit)),
    });
  const { writer, one, two, ann, ben, id } = await startNodes({ around });
  const stop = new AbortController();
  const busy = [1, 2, 3].map(async () => {
    while (!stop.signal.aborted) await write(writer.chat, ann, id, 'busy');
  });
  try {
    await one.chat.groups.createInvitation(ann, {
      conversationId: id,
      expireTime: undefined,
      maxUses: 0,
      allHistory: false,
    });
    two.link.disconnect();
    await write(two.chat, ben, id, 'without a link');
  } finally {
    stop.abort();
    await Promise.all(busy);
  }
  for (const { commits } of [one, two]) expect([commits[0], commits.at(-1)]).toEqual(['conflict', 'applied']);
});

it("keeps a sender's messages in order and stores each once, while paths change and fail", async () =>
  eachStorm(async (seed) => {
    const random = new Random(seed);
    let storming = false;
    const fate = (): Fate =>
      storming && random.chance(0.15)
        ? random.pick<Fate>(['lost', 'applied', 'late', 'unavailable'])
        : 'done';
    const around: Around = (store, node) =>
      unevenly(node === 1 ? store : new FaultyStore(store, fate), () => random.next());
    const { writer, one, two, wire, ben, id } = await startNodes({ around });
    const wires = [wire];
    const faults = [
      () => wires.push(one.link.open(random.pick([writer, two]).chat)),
      () => wires.push(one.link.open(writer.chat)),
      () => one.link.disconnect(),
      () => one.link.giveUp(),
      () => wires.at(-1)?.hold(random.pick([{ requests: true }, { answers: true }])),
      () => wires.at(-1)?.cut(),
    ];
    storming = true;
    const sends: Promise<Message>[] = [];
    for (let i = 0; i < 40; i += 1) {
      const turn = one.chat.messages.takeTurn('session');
      const request = { target: { conversationId: id }, text: `m${i}`, clientMessageId: `m${i}`, turn };
      sends.push(one.chat.messages.send(ben, { ...request, knownSeq: undefined }));
      if (random.chance(0.2)) random.pick(faults)();
      await turns(random.int(0, 6));
    }
    for (const each of wires) each.hold();
    const texts = (await Promise.all(sends)).map(({ text }) => text);
    await Promise.all(wires.map(async (each) => each.taker.finish()));
    expect((await textsOf(one.chat, ben, id)).filter((text) => /^m\d/.test(text))).toEqual(texts);
  }));
