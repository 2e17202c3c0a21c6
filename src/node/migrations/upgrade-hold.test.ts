import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pino } from 'pino';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../../test/testkit/temporary-folder.js';
import { newestSchema } from '../../chat/store-access/schema.js';
import type { Hold } from '../peers/node-directory.js';
import { holdFileName, readHold, writeHold } from './hold-file.js';
import { UpgradeHold } from './upgrade-hold.js';

const older = newestSchema - 1;
const week = 7 * 86_400_000;

async function setUp() {
  const serverData = await temporaryFolder();
  const world = { schema: older, now: 0, announced: [] as Hold[] };
  const hold = new UpgradeHold({
    serverData,
    logger: pino({ level: 'silent' }),
    readSchema: async () => Promise.resolve(world.schema),
    announced: () => world.announced,
    now: () => world.now,
  });
  return { serverData, world, hold, file: join(serverData, holdFileName) };
}

it('warns about a hold after a week', async () => {
  const { serverData, world, hold } = await setUp();
  await writeHold(serverData, { schema: older, time: 0 });
  await hold.check();
  world.now = week - 1;
  expect(hold.conditions).toEqual([]);
  world.now = week;
  expect(hold.conditions).toMatchObject([{ id: 'UPGRADE_HELD', severity: 'warning' }]);
});

it("saves another node's hold, so that the hold outlives that node", async () => {
  const { serverData, world, hold } = await setUp();
  world.announced = [{ schema: older, time: 5 }];
  await hold.check();
  world.announced = [];
  await hold.check();
  expect(hold.current).toEqual({ schema: older, time: 5 });
  expect(await readHold(serverData)).toEqual(hold.current);
});

it('drops every hold once the schema is above it', async () => {
  const { serverData, world, hold, file } = await setUp();
  world.announced = [{ schema: older, time: 5 }];
  await writeHold(serverData, { schema: older, time: 5 });
  world.schema = newestSchema;
  await hold.check();
  expect([hold.current, existsSync(file)]).toEqual([undefined, false]);
});

it('leaves a hold for the next version in place', async () => {
  const { world, hold, file } = await setUp();
  await writeFile(file, `{"schema": ${newestSchema}}`);
  world.schema = newestSchema;
  await hold.check();
  expect([hold.current, existsSync(file)]).toEqual([undefined, true]);
});

it('takes an unreadable file for a hold', async () => {
  const { hold, file } = await setUp();
  await writeFile(file, '{"sch');
  await hold.check();
  expect(hold.current?.schema).toBe(older);
});
