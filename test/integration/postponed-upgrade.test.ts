import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { cp, readdir } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { newestSchema, oldestServedSchema, readSchema } from '../../src/chat/store-access/schema.js';
import { DiskBlobs } from '../../src/storage/blobs/disk-blobs.js';
import { LmdbStore } from '../../src/storage/lmdb/lmdb-store.js';
import { connect, join as joinAs } from '../testkit/client/api-client.js';
import { storeInFolder } from '../testkit/data/backup.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { packing, sendMany } from '../testkit/domain/packs.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { setSchema } from '../testkit/store/set-schema.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const warning = 'the data upgrade is postponed';

/** A data folder with the previous release's schema, and a folder with its packs. */
async function oldData() {
  const [{ store, folder }, packs] = [await storeInFolder(), await temporaryFolder()];
  await setSchema(store, oldestServedSchema);
  const { chat, join: joinChat } = await startChat({
    store,
    ...packing(await DiskBlobs.open(packs, { reserve: 0 }), { keep: 64 }),
  });
  const ann = await joinChat('ann');
  await sendMany(chat, [ann], (await chat.groups.create(ann, groupOf())).id, 300);
  await chat.packer.survey();
  await chat.close();
  await store.close();
  return { folder, restorePacks: async () => cp(packs, join(folder, 'files'), { recursive: true }) };
}

async function conditionsOf({ address }: ServerProcess): Promise<string[]> {
  const client = connect(address);
  const { nodes } = await client.cluster.getStatus({}, await joinAs(client, `u${randomInt(1e9)}`));
  return nodes.flatMap(({ conditions }) => conditions.map(({ id }) => id));
}

it('serves the previous schema while its packs are in a bucket that is down, and upgrades at a later start', async () => {
  const { folder, restorePacks } = await oldData();
  const bucket = createServer((request) => request.socket.destroy()).listen(0, '127.0.0.1');
  onTestFinished(() => void bucket.close());
  await once(bucket, 'listening');
  const endpoint = `http://127.0.0.1:${(bucket.address() as AddressInfo).port}`;
  const s3 = { endpoint, bucket: 'chat', access_key: 'key', secret_key: 'secret' };
  const run = async () => {
    const server = await ServerProcess.start(await temporaryFolder(), {
      config: { server_data: folder, files: { s3 } },
    });
    const conditions = await conditionsOf(server);
    await server.stop();
    const store = await LmdbStore.open({ folder });
    const schema = await readSchema(store);
    await store.close();
    const backups = (await readdir(folder)).filter((name) => name.includes('.backup')).length;
    return { schema, backups, warns: server.log.includes(warning), conditions };
  };
  expect(await run()).toEqual({
    schema: oldestServedSchema,
    backups: 0,
    warns: true,
    conditions: ['UPGRADE_POSTPONED'],
  });
  await restorePacks();
  expect(await run()).toEqual({ schema: newestSchema, backups: 1, warns: false, conditions: [] });
});

it('serves the previous schema on a disk without space for the backup', async () => {
  const { folder, restorePacks } = await oldData();
  await restorePacks();
  const disk = await temporaryFolder();
  const mount = `mount -t tmpfs -o size=20m tmpfs "$0" && cp -r ${folder} "$0/data" && { cat /dev/zero 2>&- >"$0/filler"; exec "$@"; }`;
  const wrapper = ['unshare', '--map-root-user', '--mount', 'sh', '-c', mount, disk];
  const server = await ServerProcess.start(await temporaryFolder(), {
    config: { server_data: join(disk, 'data') },
    wrapper,
  });
  expect(server.log).toContain(warning);
  expect(server.log).toContain('ENOSPC');
});
