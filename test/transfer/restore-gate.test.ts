import { expect, it } from 'vitest';
import { importUnfinished } from '../../src/chat/store-access/import-state.js';
import { keys } from '../../src/chat/store-keys/keys.js';
import { ImportMarker } from '../../src/data/store-io/import-marker.js';
import { RestoreGate } from '../../src/server/backup/restore-gate.js';
import { storeInFolder } from '../testkit/data/backup.js';
import { noWait } from '../testkit/data/transfer.js';

it('no job reads partial data, even before the feed has reported the restore', async () => {
  const { store } = await storeInFolder();
  const gate = new RestoreGate(store);
  expect(await gate.count(keys.tasks())).toBe(0);
  const marker = await ImportMarker.read(store, noWait);
  await marker.put({ file: 'f', run: 'r', line: 0, state: 'unfinished' });
  await expect(gate.read([keys.tasks()])).rejects.toMatchObject({ code: 'UNAVAILABLE' });
  await expect(gate.count(keys.tasks())).rejects.toMatchObject({ code: 'UNAVAILABLE' });
  expect(await importUnfinished(gate)).toBe(true);
  await marker.put({ file: 'f', run: 'r', line: 1, state: 'done' });
  expect([await gate.count(keys.tasks()), gate.mayLackData]).toEqual([0, false]);
});

it('an account counts although it was deleted on another node', async () => {
  const { store } = await storeInFolder();
  const gate = new RestoreGate(store);
  const { revision } = await gate.read([keys.accounts()]);
  expect(gate.mayLackData).toBe(true);
  const key = keys.account('ann');
  await store.commit({ checks: [], writes: [{ type: 'put', key, value: Uint8Array.of(1) }] });
  await store.commit({ checks: [], writes: [{ type: 'delete', key }] });
  for await (const { changes } of gate.changes(revision)) if (changes[0]?.type === 'delete') break;
  expect(gate.mayLackData).toBe(false);
});
