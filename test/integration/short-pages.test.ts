import { expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { ChatModel } from '../../src/client/chat-model.js';
import { ChatSession } from '../../src/client/chat-session.js';
import { MemoryOutboxStorage } from '../../src/client/outbox/outbox-storage.js';
import { clientOf, signUp } from '../testkit/client/chat-user.js';
import { startNodes } from '../testkit/server/chat-nodes.js';

// A page holds four of the messages below.
vi.mock(import('../../src/model/limits.js'), async (original) => ({
  ...(await original()),
  maxPageBytes: 5_000,
}));

it('opens a timeline at the right message, and moves through it, although pages are short', async () => {
  const servers = await startNodes(1);
  const [ann, saved] = [await signUp(servers, 'ann'), await signUp(servers, 'ben')];
  const writer = clientOf(servers).as(ann.token);
  for (let i = 1; i <= 30; i += 1)
    await writer.sendMessage({
      target: { username: 'ben' },
      text: 'x'.repeat(1_000),
      clientMessageId: `m${i}`,
    });
  const session = await ChatSession.open({
    client: clientOf(servers),
    saved,
    storage: new MemoryOutboxStorage(),
  });
  const model = new ChatModel(session);
  model.start();
  onTestFinished(() => model.close());
  const timeline = model.open({ username: 'ann' });
  const seqs = () => timeline.getSnapshot().messages.map(({ seq }) => seq);
  await eventually('it is loaded', () => seqs().length > 0);
  expect(seqs()).toEqual([27, 28, 29, 30]);
  await timeline.showUnread();
  expect(seqs()).toEqual([1, 2, 3, 4]);
  await timeline.showFrom(20);
  expect(seqs()).toEqual(expect.arrayContaining([20, 21]));
  while (timeline.getSnapshot().hasOlder) await timeline.loadOlder();
  while (timeline.getSnapshot().hasNewer) await timeline.loadNewer();
  expect(seqs()).toEqual(Array.from({ length: 30 }, (_, i) => i + 1));
});
