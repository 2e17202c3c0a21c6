import { expect, it, onTestFinished } from 'vitest';
import { parseCache, type CacheStore } from '../../src/client/cache/cached-chat.js';
import { ChatModel } from '../../src/client/chat-model.js';
import { ChatSession } from '../../src/client/chat-session.js';
import { FolderClient } from '../../src/client/folders/folder-client.js';
import { watchFolders } from '../../src/client/folders/watch-folders.js';
import { MemoryOutboxStorage } from '../../src/client/outbox/outbox-storage.js';
import { conversationLines } from '../../src/terminal/navigation/conversation-lines.js';
import { clientOf, signUp } from '../testkit/client/chat-user.js';
import { startServer } from '../testkit/server/running-server.js';

it('loads the conversations of folders from later pages, and has the folders at the next start', async () => {
  const saved = await signUp([(await startServer()).address], 'ann');
  const storage = new MemoryOutboxStorage();
  const session = await ChatSession.open({ client: clientOf(saved.servers), saved, storage });
  const { client } = session;
  const oldest = await client.groups.create({ title: 'Oldest' });
  for (const title of 'ABCDE') await client.groups.create({ title });
  const cached = new Map<string, string>();
  const texts: CacheStore = {
    load: () => Promise.resolve(cached),
    save: (changed) => {
      for (const [name, text = ''] of changed) cached.set(name, text);
      return Promise.resolve(true);
    },
    clear: () => Promise.resolve(),
    isInFront: () => true,
  };
  const model = new ChatModel(session, { groups: true, pageSize: 2, texts });
  onTestFinished(async () => model.close());
  onTestFinished(watchFolders(model, client));
  model.start();
  await expect.poll(() => model.getSnapshot()).toMatchObject({ folders: [], hasMore: true });

  const folders = FolderClient.of(client);
  await folders.set(oldest.id, await folders.create('Work'));
  await expect.poll(() => parseCache(cached)?.overview.conversations.length).toBe(6);
  const next = new ChatModel(session, { groups: true, kept: parseCache(cached) });
  const [first] = conversationLines(next.getSnapshot(), { outbox: [], me: saved, open: undefined, now: 0 });
  expect(first).toMatchObject({ id: oldest.id, folder: 'Work' });
});
