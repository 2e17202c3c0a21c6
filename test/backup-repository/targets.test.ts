import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { FolderTarget } from '../../src/data/repository/folder-target.js';
import { chooseSnapshot } from '../../src/data/repository/list-snapshots.js';
import { RefusedDelete } from '../../src/data/repository/repository-error.js';
import { S3Target } from '../../src/data/repository/s3-target.js';
import type { Target } from '../../src/data/repository/target.js';
import { verifySnapshot } from '../../src/data/repository/verify-snapshot.js';
import { newSource, objectPaths, snapshotText } from '../testkit/data/repository.js';
import { newLockedBucket, startMinio } from '../testkit/external/minio.js';
import { shared } from '../testkit/lifetime.js';
import { HttpProxy, s3Refusal } from '../testkit/network/http-proxy.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const minio = shared(startMinio);

it.each<[string, () => Promise<Target>]>([
  ['a folder', async () => new FolderTarget(join(await temporaryFolder(), 'new', 'backups'))],
  ['a bucket', async () => new S3Target({ ...(await minio().newBucket()), prefix: 'a/b' }, { pageSize: 2 })],
  [
    'a bucket with Object Lock',
    async () => new S3Target((await newLockedBucket(await minio().newBucket())).settings),
  ],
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

it('a deletion only hides a locked object, and a refused one is told from a failure', async () => {
  const { settings, request } = await newLockedBucket(await minio().newBucket());
  const proxy = await HttpProxy.start(settings.endpoint);
  const target = new S3Target({ ...settings, endpoint: proxy.url });
  await target.put('runs/a', Buffer.from('a'));
  proxy.intercept = () => s3Refusal(403, 'AccessDenied');
  await expect(target.remove('runs/a')).rejects.toThrow(RefusedDelete);
  proxy.heal();
  await target.remove('runs/a');
  expect(await target.get('runs/a', 1)).toBeUndefined();
  const versions = await request('?versions');
  expect(versions).toContain('<DeleteMarker>');
  const [, id = ''] = /<Version>.*?<VersionId>(.*?)</s.exec(versions) ?? [];
  await expect(request(`/runs/a?versionId=${id}`, { method: 'DELETE' })).rejects.toThrow('WORM');
});
