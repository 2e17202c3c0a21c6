import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { FolderTarget } from '../../src/data/repository/folder-target.js';
import { chooseSnapshot } from '../../src/data/repository/list-snapshots.js';
import { S3Target } from '../../src/data/repository/s3-target.js';
import type { Target } from '../../src/data/repository/target.js';
import { verifySnapshot } from '../../src/data/repository/verify-snapshot.js';
import { newSource, objectPaths, snapshotText } from '../testkit/data/repository.js';
import { startMinio } from '../testkit/external/minio.js';
import { shared } from '../testkit/lifetime.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const minio = shared(startMinio);

it.each<[string, () => Promise<Target>]>([
  ['a folder', async () => new FolderTarget(join(await temporaryFolder(), 'new', 'backups'))],
  ['a bucket', async () => new S3Target({ ...(await minio().newBucket()), prefix: 'a/b' }, { pageSize: 2 })],
])('snapshots in %s are written, repaired, rotated and read', async (_, open) => {
  const [source, target] = [await newSource(), await open()];
  await expect(chooseSnapshot(target)).rejects.toThrow(`${target.location} has no snapshots`);
  await target.put('objects/foreign', Buffer.from('foreign'));
  await source.addFile(1_500_000);
  await source.addFile();
  const first = await source.write(target);
  const [path = ''] = await objectPaths(target, first.name, 'content');
  await target.remove(path);
  await target.remove(path);
  await expect(verifySnapshot(target, first.name)).rejects.toMatchObject({ code: 'MISSING' });
  const { name, repairedObjects } = await source.write(target);
  expect(repairedObjects).toBe(1);
  expect(await source.rotate(target)).toMatchObject({ removedSnapshots: [first.name], removedObjects: 1 });
  expect((await snapshotText(target, name)) === (await source.backup())).toBe(true);
  expect(String(await target.get('objects/foreign', 3))).toBe('for');
});

it('a target that cannot be used says why', async () => {
  const [source, bucket, file] = [
    await newSource(),
    await minio().newBucket(),
    join(await temporaryFolder(), 'file'),
  ];
  await writeFile(file, '');
  await expect(source.write(new FolderTarget(file))).rejects.toThrow(
    'part of the path is a file, not a folder',
  );
  await expect(source.write(new S3Target({ ...bucket, bucket: 'absent' }))).rejects.toThrow('NoSuchBucket');
  const refused = new S3Target({ ...bucket, accessKey: 'mistyped', secretKey: 'mistyped' });
  await expect(source.write(refused)).rejects.toThrow('InvalidAccessKeyId');
});
