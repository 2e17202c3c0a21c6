import { randomBytes } from 'node:crypto';
import { expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { BlobReconciler } from '../../src/chat/blob-replication/blob-reconciler.js';
import { LmdbMoment } from '../../src/storage/lmdb/lmdb-moment.js';
import { backupText, restoreText, storeInFolder } from '../testkit/data/backup.js';
import { filesOnDisk, uploadTo } from '../testkit/domain/files.js';
import { silentLogger, startChat } from '../testkit/domain/test-chat.js';

it('a node copies the files of a restore through another node at once, not in its next hourly round', async () => {
  const [{ store, folder }, files] = [await storeInFolder(), await filesOnDisk()];
  const { chat, join } = await startChat({ store, files });
  const { id } = await uploadTo(chat, await join('ann'));
  const moment = await LmdbMoment.open(folder);
  const text = await backupText(moment, { contents: files.contents });
  await moment.close();

  const [fresh, here, there] = [await storeInFolder(), await filesOnDisk(), await filesOnDisk()];
  const repair = vi.spyOn(here.contents, 'repair').mockResolvedValue(true);
  const context = {
    store: fresh.store,
    now: () => 0,
    elapsed: () => 0,
    logger: silentLogger,
    random: (count: number) => randomBytes(count),
    hasher: { hash: async () => Promise.resolve(''), verify: async () => Promise.resolve(false) },
  };
  const reconciler = new BlobReconciler(context, here.contents, { first: 5 });
  const round = vi.spyOn(reconciler, 'round');
  reconciler.start();
  onTestFinished(() => reconciler.close());
  await eventually('it has seen the empty store', () => round.mock.settledResults[0]?.type === 'fulfilled');
  await restoreText(fresh.store, text, { contents: there.contents });
  await eventually('it copies', () => repair.mock.calls.length > 0);
  expect(repair.mock.calls[0]?.[0].name).toContain(id);
});
