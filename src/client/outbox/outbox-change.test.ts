import { create } from '@bufbuild/protobuf';
import { Code, ConnectError } from '@connectrpc/connect';
import { expect, it, onTestFinished } from 'vitest';
import { Script } from '../../../test/testkit/client/scripted-chat.js';
import {
  lost,
  plainRandom,
  refusal,
  transports,
  type ScriptedServer,
} from '../../../test/testkit/client/scripted-servers.js';
import { FakeClock, quiet } from '../../../test/testkit/time/fake-clock.js';
import { SubscribeResponseSchema } from '../../api/holdfast/v1/message_pb.js';
import { ChatClient } from '../chat-client.js';
import { ChatModel } from '../chat-model.js';
import { ChatSession } from '../chat-session.js';
import { MemoryOutboxStorage, type OutboxStorage } from './outbox-storage.js';

const place = { conversationId: 'c', seq: 2 };
const vote = { kind: 'react', ...place, emoji: '1️⃣', remove: false } as const;
const deletion = { kind: 'delete', conversationId: 'c', seqs: [2], forEveryone: false } as const;

/** A server with one message of the user, and a device on which tabs can be opened. */
function setUp() {
  const [script, clock, random] = [new Script(), new FakeClock(), plainRandom()];
  const storage: OutboxStorage = new MemoryOutboxStorage();
  script.event(2);
  const state = { text: 'text 2', isOffline: false, losesResponses: false };
  const edits: string[] = [];
  const done: string[] = [];
  const stored = () => ({
    ...script.message(2, state.text),
    ...(edits.length > 0 && { edited: true, editTime: { seconds: BigInt(edits.length), nanos: 0 } }),
  });
  const accept = async (method: string, what: string | number) => {
    if (state.isOffline) lost();
    await script.before[method]?.();
    done.push(`${method} ${what}`);
    return {};
  };
  const server: ScriptedServer = {
    ...script.server,
    messages: {
      ...script.server.messages,
      react: ({ emoji, remove }) => accept(remove ? 'unreact' : 'react', emoji),
      deleteMessages: ({ seqs }) => accept('delete', seqs.length),
      sendMessage: ({ text }) => accept('send', text).then(() => ({ message: stored() })),
      editMessage: async ({ text, clientEditId, base }) => {
        await accept('edit', text);
        if (!edits.includes(clientEditId)) {
          const version = base?.version.value;
          const count =
            typeof version === 'string' ? edits.indexOf(version) + 1 : Number(version?.seconds ?? 0);
          if (base && count !== edits.length) throw refusal(Code.FailedPrecondition, 'EDIT_CONFLICT');
          edits.push(clientEditId);
          state.text = text;
        }
        return state.losesResponses ? lost() : { message: stored() };
      },
    },
  };
  const editElsewhere = async (text: string) => {
    edits.push(text);
    state.text = text;
    await report();
  };
  const report = async () => {
    script.emit(
      create(SubscribeResponseSchema, { event: { case: 'messageChanged', value: { message: stored() } } })
        .event,
    );
    await quiet();
  };
  const openTab = async () => {
    const { names: servers, createTransport } = transports([server]);
    const client = ChatClient.create({ servers, createTransport, addresses: 'grpc', clock, random });
    const saved = { username: 'me', accountId: 'me', token: 'token', servers };
    const session = await ChatSession.open({ client, saved, storage, tryFor: 0 });
    const { outbox } = session;
    const model = new ChatModel(session);
    onTestFinished(() => model.close());
    model.start();
    const timeline = model.open({ conversationId: 'c' });
    await clock.until('it is loaded', () => !timeline.getSnapshot().loading);
    const shown = () => {
      const [message] = timeline.getSnapshot().messages;
      if (!message) throw new Error('no message');
      return message;
    };
    const edit = (text: string, base = outbox.baseOf(shown())) =>
      outbox.change({ kind: 'edit', ...place, text, base });
    const deliver = async () => {
      state.isOffline = false;
      state.losesResponses = false;
      await clock.until('nothing waits', () =>
        [...outbox.entries, ...outbox.changes].every((one) => one.state === 'refused'),
      );
      // Failed requests also end the events. A real server then repeats what was missed.
      await clock.until('it is connected', () => model.getSnapshot().connection.state === 'connected');
      await (edits.at(-1) === state.text ? report() : quiet());
    };
    return { model, outbox, timeline, shown, edit, deliver };
  };
  return { script, clock, storage, state, done, editElsewhere, openTab };
}

it('saves two edits in a row after 40 seconds offline', async () => {
  const { clock, state, openTab } = setUp();
  const { outbox, shown, edit, deliver } = await openTab();
  state.isOffline = true;
  await edit('at 6');
  await edit('at 7');
  await clock.pass(40_000);
  expect([shown().text, state.text]).toEqual(['at 7', 'text 2']);
  await deliver();
  expect([shown().text, state.text, outbox.changes]).toEqual(['at 7', 'at 7', []]);
});

it.each(['isOffline', 'losesResponses'] as const)(
  'keeps older edits beside a newer one of another device, until the user chooses: %s',
  async (fault) => {
    const { clock, state, editElsewhere, openTab } = setUp();
    const { outbox, shown, edit, deliver } = await openTab();
    state[fault] = true;
    await edit('at 6');
    await edit('at 6 sharp');
    await clock.until('it has failed', () => outbox.changes[0]?.problem !== undefined);
    await editElsewhere('cancelled');
    await deliver();
    expect([shown().text, state.text]).toEqual(['cancelled', 'cancelled']);
    const { changes } = (await openTab()).outbox;
    expect(changes).toMatchObject([{ problem: { reason: 'EDIT_CONFLICT' }, change: { text: 'at 6 sharp' } }]);
    for (const entry of changes) await outbox.retry(entry, outbox.baseOf(shown()));
    await deliver();
    expect([state.text, outbox.changes]).toEqual(['at 6 sharp', []]);
  },
);

it('does not let an open edit undo that of another device', async () => {
  const { state, editElsewhere, openTab } = setUp();
  const { outbox, timeline, shown, edit, deliver } = await openTab();
  const base = outbox.baseOf(shown());
  await editElsewhere('at 7');
  await edit('ping me', base);
  await deliver();
  await expect(timeline.edit(2, 'ping me', { base })).rejects.toMatchObject({ reason: 'EDIT_CONFLICT' });
  expect([shown().text, state.text]).toEqual(['at 7', 'at 7']);
  await timeline.edit(2, 'without a base');
  expect(shown().text).toBe('without a base');
});

it('finds the conflict of an edited entry that a server had stored without a response', async () => {
  const { state, editElsewhere, openTab } = setUp();
  const { outbox, timeline, deliver } = await openTab();
  state.isOffline = true;
  await outbox.edit((await timeline.send('text 2')).key, 'at 6');
  await editElsewhere('cancelled');
  await deliver();
  expect([state.text, outbox.changes]).toMatchObject(['cancelled', [{ change: { text: 'at 6' } }]]);
});

it('keeps a waiting vote across a reload, and everything in its order', async () => {
  const { state, done, openTab } = setUp();
  const before = await openTab();
  state.isOffline = true;
  await before.outbox.change({ ...vote, emoji: '2️⃣' });
  await before.outbox.change({ ...vote, emoji: '2️⃣', remove: true });
  await before.outbox.change(vote);
  await before.timeline.send('voted');
  await before.edit('closed');
  await before.model.close();
  const { outbox, timeline, shown, deliver } = await openTab();
  expect(shown()).toMatchObject({ text: 'closed', reactions: [{ emoji: '1️⃣', count: 1, own: true }] });
  expect(outbox.entries).toHaveLength(1);
  await outbox.change({ ...deletion, seqs: Array.from({ length: 150 }, (_, i) => i + 1) });
  expect(timeline.getSnapshot().messages).toEqual([]);
  await deliver();
  expect(done).toEqual(['unreact 2️⃣', 'react 1️⃣', 'send voted', 'edit closed', 'delete 100', 'delete 50']);
  expect(timeline.getSnapshot().messages).toEqual([]);
});

it('shows a deletion for everyone only when it is done, and a message again whose deletion is refused', async () => {
  const { script, state, openTab } = setUp();
  const { outbox, shown, deliver } = await openTab();
  script.before = { delete: () => Promise.reject(refusal(Code.NotFound, 'MESSAGE_NOT_FOUND')) };
  await outbox.change(deletion);
  await deliver();
  script.before = {};
  state.isOffline = true;
  await outbox.change({ ...deletion, forEveryone: true });
  expect(shown().deleted).toBe(false);
  await deliver();
  expect([shown().deleted, outbox.changes]).toMatchObject([true, [{ state: 'refused' }]]);
});

it('keeps a change waiting behind a proxy that answers 404, but not for a server without the method', async () => {
  const { script, clock, state, openTab } = setUp();
  const { outbox, edit, deliver } = await openTab();
  script.before = { edit: () => Promise.reject(new ConnectError('HTTP 404', Code.Unimplemented)) };
  await edit('at 7');
  await clock.until('it has failed', () => outbox.changes[0]?.problem !== undefined);
  script.before = { react: () => Promise.reject(refusal(Code.Unimplemented, 'METHOD_UNKNOWN')) };
  await outbox.change(vote);
  await deliver();
  expect([state.text, outbox.changes]).toMatchObject(['at 7', [{ state: 'refused', change: vote }]]);
});

it('sends a change once if two tabs share a lock', async () => {
  const { storage, state, done, openTab } = setUp();
  let last: Promise<unknown> = Promise.resolve();
  storage.withLock = (_key, _signal, send) => {
    const sent = last.then(send);
    last = sent.catch(() => undefined);
    return sent;
  };
  const first = await openTab();
  state.isOffline = true;
  await first.outbox.change(vote);
  const tabs = [first, await openTab()];
  await quiet();
  state.isOffline = false;
  for (const { outbox } of tabs) outbox.wake();
  for (const { deliver } of tabs) await deliver();
  expect(done).toEqual(['react 1️⃣']);
});

it('lets a deletion pass what waits for space on the servers', async () => {
  const { script, clock, done, openTab } = setUp();
  const { outbox, timeline } = await openTab();
  const full = () => Promise.reject(refusal(Code.ResourceExhausted, 'STORE_FULL'));
  script.before = { send: full, react: full };
  await timeline.send('more');
  await outbox.change(vote);
  await outbox.change(deletion);
  await clock.pass(1_000);
  expect(done).toEqual(['delete 1']);
});

it('does not bring a reaction back with a response that is older than the events', async () => {
  const { script, openTab } = setUp();
  const { outbox, shown } = await openTab();
  script.before.react = async () => {
    for (const removed of [false, true]) {
      const { emoji } = vote;
      const marks = {
        reactions: removed ? [] : [{ emoji, count: 1 }],
        reacted: [{ emoji, accountId: 'me', removed }],
      };
      const value = { conversationId: 'c', seq: 2n, ...marks };
      script.emit(create(SubscribeResponseSchema, { event: { case: 'messageMarked', value } }).event);
    }
    await quiet();
  };
  await outbox.change(vote);
  await expect.poll(() => outbox.changes).toEqual([]);
  expect(shown().reactions).toBeUndefined();
});

it('sends the edited text of a waiting poll, and not its earlier content', async () => {
  const { state, done, openTab } = setUp();
  const { outbox, timeline, deliver } = await openTab();
  state.isOffline = true;
  const content = {
    type: 'poll',
    question: 'When?',
    single: false,
    options: [{ text: 'Now' }, { text: 'Later' }],
  } as const;
  const entry = await timeline.send('', { content });
  expect(entry).toMatchObject({ text: '📊 When?\n1️⃣ Now\n2️⃣ Later', content });
  state.text = entry.text.replace('When', 'Lunch');
  expect(await outbox.edit(entry.key, state.text)).toMatchObject({ content: { question: 'Lunch?' } });
  await deliver();
  expect(done).toEqual([`send ${state.text}`]);
});
