import { writeFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { SessionReads } from '../../src/chat/auth/sessions/session-reads.js';
import { allowPacking } from '../../src/chat/packs/packable-import.js';
import { tables } from '../../src/chat/tables/tables.js';
import { importUnfinished } from '../../src/chat/store-access/import-state.js';
import { ImportMarker } from '../../src/data/store-io/import-marker.js';
import { finishRestore } from '../../src/operations/backup/finish-restore.js';
import { pendingPaths } from '../../src/operations/backup/pending-restore.js';
import { RestoreGate } from '../../src/operations/backup/restore-gate.js';
import { readConfig } from '../../src/config/config.js';
import { storeInFolder } from '../testkit/data/backup.js';
import { noWait } from '../testkit/data/transfer.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { markRewound } from '../testkit/store/mark-rewound.js';

it('no job reads partial data, even before the feed has reported the restore', async () => {
  const { store } = await storeInFolder();
  const gate = new RestoreGate(store);
  expect(await gate.count(tables.task.range())).toBe(0);
  const marker = await ImportMarker.read(store, noWait);
  await marker.put({ file: 'f', run: 'r', line: 0, state: 'unfinished' });
  await expect(gate.read([tables.task.range()])).rejects.toMatchObject({ code: 'UNAVAILABLE' });
  await expect(gate.count(tables.task.range())).rejects.toMatchObject({ code: 'UNAVAILABLE' });
  expect(await importUnfinished(gate)).toBe(true);
  await markRewound(store, 5);
  await marker.put({ file: 'f', run: 'r', line: 1, state: 'done' });
  expect([await gate.count(tables.task.range()), gate.mayLackData]).toEqual([0, false]);
  expect(gate.rewind).toMatchObject({ keptUntil: 5 });
});

it('only the packer reads partial data, and only that of a large import', async () => {
  const { store } = await storeInFolder();
  const gate = new RestoreGate(store);
  const forPacker = gate.forPacker();
  await (await ImportMarker.read(store, noWait)).put({ file: 'f', run: 'r', line: 0, state: 'unfinished' });
  expect(await importUnfinished(forPacker)).toBe(true);
  await expect(forPacker.read([tables.task.range()])).rejects.toMatchObject({ code: 'UNAVAILABLE' });
  await allowPacking(store, 'f');
  expect(await forPacker.count(tables.task.range())).toBe(0);
  await expect(gate.read([tables.task.range()])).rejects.toMatchObject({ code: 'UNAVAILABLE' });
});

it('an account counts although it was deleted on another node', async () => {
  const { store } = await storeInFolder();
  const gate = new RestoreGate(store);
  const { revision } = await gate.read([tables.account.range()]);
  expect(gate.mayLackData).toBe(true);
  const key = tables.account.key('ann');
  await store.commit({ checks: [], writes: [{ type: 'put', key, value: Uint8Array.of(1) }] });
  await store.commit({ checks: [], writes: [{ type: 'delete', key }] });
  for await (const { changes } of gate.changes(revision)) if (changes[0]?.type === 'delete') break;
  expect(gate.mayLackData).toBe(false);
});

it('sessions are read without a quorum again once a restore is done', async () => {
  const { store } = await storeInFolder();
  const { join } = await startChat({ store });
  const { accountId, sessionId } = await join('ann');
  const key = tables.session.key(accountId, sessionId);
  const marker = await ImportMarker.read(store, noWait);
  await marker.put({ file: 'f', run: 'r', line: 0, state: 'unfinished' });
  expect(await new SessionReads(store).local(key)).toBeUndefined();
  await marker.put({ file: 'f', run: 'r', line: 1, state: 'done' });
  expect(await new SessionReads(store).local(key)).toBeDefined();
});

it('a pending restore that fails after its claim names a way out', async () => {
  const { store, folder } = await storeInFolder();
  await writeFile(pendingPaths(folder).backup, 'damaged');
  const config = { ...readConfig(undefined, {}, undefined), serverData: folder };
  const pending = { nodeId: 'node1', sha256: 'f', withoutSessions: false };
  await expect(finishRestore(store, config, pending, { info: () => undefined })).rejects.toThrow(
    'empty the data folders on all nodes',
  );
});
