import { existsSync } from 'node:fs';
import fs from 'node:fs/promises';
import { pino } from 'pino';
import { expect, it, onTestFinished } from 'vitest';
import { FolderTarget } from '../../src/data/repository/folder-target.js';
import { manifestPath } from '../../src/data/repository/layout.js';
import { manifestNames } from '../../src/data/repository/list-snapshots.js';
import { localKeyFile } from '../../src/data/repository/local-folder.js';
import { provideLocalKey } from '../../src/data/repository/local-key.js';
import { putMarker } from '../../src/data/repository/run-marker.js';
import type { Target } from '../../src/data/repository/target.js';
import { verifySnapshot } from '../../src/data/repository/verify-snapshot.js';
import { ConfigFile } from '../../src/config/config-file.js';
import { parseConfig } from '../../src/config/config.js';
import { snapshotsPath } from '../../src/operations/scheduled-backups/daily-snapshots.js';
import { SnapshotExpiry } from '../../src/operations/scheduled-backups/snapshot-expiry.js';
import {
  NoRoom,
  requireRoomForContent,
  withinRoom,
} from '../../src/operations/scheduled-backups/snapshot-room.js';
import { day } from '../../src/platform/time/durations.js';
import { newSource, objectPaths } from '../testkit/data/repository.js';
import { replaceBuiltin } from '../testkit/replace-builtin.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const disk = { free: undefined as number | undefined };
replaceBuiltin(
  fs,
  'statfs',
  (statfs) => async (path: string) =>
    disk.free === undefined ? statfs(path) : { bavail: disk.free, bsize: 1 },
);

const configWith = (settings: object) => parseConfig(ConfigFile.parse('test', JSON.stringify(settings)), {});

async function filesIn(target: Target): Promise<string[]> {
  const names: string[] = [];
  for (const folder of ['objects', 'runs'])
    for await (const { name } of target.list(folder)) names.push(name);
  return names.sort();
}

/** A snapshot on each of three days, each with a file that was deleted afterwards. */
async function threeDays() {
  const config = configWith({ server_data: await temporaryFolder() });
  const [source, target] = [await newSource(), new FolderTarget(snapshotsPath(config))];
  await provideLocalKey(target);
  const names: string[] = [];
  for (let i = 0; i < 3; i += 1) {
    source.clock.time += day;
    const file = await source.addFile();
    names.push((await source.write(target)).name);
    await file.delete();
  }
  const world = { confirmed: true, wanted: true, roomFor: Infinity };
  const expiry = new SnapshotExpiry({
    config,
    nodeId: 'a',
    logger: pino({ level: 'silent' }),
    areWanted: () => world.wanted,
    clock: {
      now: () => source.clock.time,
      confirmedNow: () => (world.confirmed ? source.clock.time : undefined),
    },
    spareBytes: async () => world.roomFor - (await manifestNames(target)).length,
  });
  const left = async () => {
    await expiry.check();
    return manifestNames(target);
  };
  return { config, source, target, names, world, expiry, left };
}

it('snapshots expire without a new one, even beside a killed run and a damaged manifest', async () => {
  const { source, target, names, left } = await threeDays();
  const [, damaged = '', newest = ''] = names;
  source.clock.time += day;
  expect(await left()).toEqual(names);
  await putMarker(
    target,
    { series: (await verifySnapshot(target, newest)).series, sequence: 9, name: damaged },
    'started',
  );
  await target.put(manifestPath(damaged), Buffer.from('damaged'));
  source.clock.time += day / 2;
  expect(await left()).toEqual([newest]);
  expect(await filesIn(target)).toEqual((await objectPaths(target, newest)).sort());
  source.clock.time += 2 * day;
  expect(await left()).toEqual([]);
  expect(existsSync(target.location)).toBe(false);
});

it('an unconfirmed clock removes nothing, and says so', async () => {
  const { source, names, world, expiry, left } = await threeDays();
  source.clock.time += 10 * day;
  world.confirmed = false;
  expect(await left()).toEqual(names);
  expect(expiry.conditions).toMatchObject([{ id: 'SNAPSHOTS_NOT_ERASED', nodeId: 'a' }]);
  world.confirmed = true;
  expect([await left(), expiry.conditions]).toEqual([[], []]);
});

it('snapshots make way for the data, oldest first, and all go when they are turned off', async () => {
  const { target, names, world, left } = await threeDays();
  world.roomFor = 2;
  expect(await left()).toEqual(names.slice(1));
  for (const name of names.slice(1)) await verifySnapshot(target, name);
  world.wanted = false;
  await left();
  expect(existsSync(target.location)).toBe(false);
});

it("an operator's own backups in the folder are never removed", async () => {
  const { target, names, world, left } = await threeDays();
  world.wanted = false;
  await target.put('monday.backup', Buffer.from('mine'));
  await target.remove(localKeyFile);
  expect(await left()).toEqual(names);
  await provideLocalKey(target);
  expect([await left(), await filesIn(target)]).toEqual([[], []]);
  expect(String(await target.get('monday.backup', 10))).toBe('mine');
});

it('a snapshot that does not fit is given up, and leaves nothing behind', async () => {
  const { config, source, target } = await threeDays();
  const before = await filesIn(target);
  await source.addFile(1_000_000);
  onTestFinished(() => void (disk.free = undefined));
  disk.free = 1_536 * 2 ** 20 + 500_000;
  await expect(requireRoomForContent(config, source.store, target)).rejects.toThrow(NoRoom);
  await expect(source.write(withinRoom(config, target))).rejects.toThrow(NoRoom);
  expect(await filesIn(target)).toEqual(before);
  disk.free += 1_000_000;
  await requireRoomForContent(config, source.store, target);
  await source.write(withinRoom(config, target));
});
