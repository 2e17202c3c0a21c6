import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { newestSchema, readSchema } from '../../src/chat/store-access/schema.js';
import { LmdbStore } from '../../src/storage/lmdb/lmdb-store.js';
import { fixture, versions } from './recording.js';
import { ReleaseClient } from './release-client.js';
import { startUpgraded } from './upgraded-server.js';

it.each(versions)('the data folder of %s is migrated, and gives the same responses', async (version) => {
  const { server, folder, state } = await startUpgraded(version);
  const client = new ReleaseClient(fixture(version, 'api.binpb.gz'), server.address);
  onTestFinished(() => client.close());
  for (const { user, rpc, request, response } of state.reads)
    expect
      .soft(await client.request(rpc, request, state.tokens[user]), `${rpc} as ${user}`)
      .toEqual(response);
  await client.request('SessionService.Login', { username: 'ann', password: state.password });

  expect(await server.stop()).toBe(0);
  const store = await LmdbStore.open({ folder: join(folder, 'data') });
  onTestFinished(() => store.close());
  expect(await readSchema(store)).toBe(newestSchema);
});
