import { randomBytes } from 'node:crypto';
import { expect, it, onTestFinished } from 'vitest';
import { ChatHost } from '../../src/chat/chat-host.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { allTables } from '../../src/features/features.js';
import { LmdbStore } from '../../src/storage/lmdb/lmdb-store.js';
import { plainHasher, silentLogger } from '../testkit/domain/test-chat.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

it('tells a job that fails on a commit to read the store again, and still feeds the next job', async () => {
  const store = await LmdbStore.open({ folder: await temporaryFolder() });
  const clocks = { now: () => 0, elapsed: () => 0 };
  const context = { store, hasher: plainHasher, logger: silentLogger, random: randomBytes, ...clocks };
  const host = new ChatHost(context, { allTables });
  onTestFinished(async () => host.chat.close().then(async () => store.close()));
  const heard: string[] = [];
  const job = (name: string) => ({
    take(batch: unknown) {
      heard.push(`${name}: ${batch ? 'commit' : 'gap'}`);
      if (name === 'failing') throw new Error('a damaged row');
    },
  });
  const taskRunner = { run: async () => Promise.resolve(), stop: () => undefined };
  host.attach([job('failing'), job('next')], { taskRunner });
  await host.chat.start();
  await raiseSchema(store);
  await expect.poll(() => heard).toEqual(['failing: commit', 'failing: gap', 'next: commit']);
});
