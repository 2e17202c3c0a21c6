import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { AwsClient } from 'aws4fetch';
import { eventually } from '../../../harness/deadline.js';
import { freePorts } from '../../../harness/free-port.js';
import type { S3Keys, S3Location } from '../../../src/storage/blobs/s3/s3-settings.js';
import { lifetime } from '../lifetime.js';
import { temporaryFolder } from '../temporary-folder.js';

/** An S3-compatible store on this machine, as its users see it. */
export type Minio = {
  /** For a new bucket. */
  readonly newBucket: () => Promise<S3Location & S3Keys>;
  /** Where MinIO keeps the buckets, as folders. */
  readonly folder: string;
};

let buckets = 0;

/** Starts MinIO on a free port of 127.0.0.1. It ends as what `lifetime` tells. */
export async function startMinio(env: Readonly<Record<string, string>> = {}): Promise<Minio> {
  const ends = lifetime();
  const folder = await temporaryFolder();
  const [port = 0] = await freePorts(1);
  const [accessKey, secretKey] = ['holdfast', 'a secret of the tests'];
  const address = `127.0.0.1:${port}`;
  const child = spawn(findMinio(), ['server', '--quiet', '--address', address, folder], {
    stdio: ['ignore', 'pipe', 'pipe'],
    env: {
      PATH: process.env.PATH,
      HOME: folder,
      MINIO_ROOT_USER: accessKey,
      MINIO_ROOT_PASSWORD: secretKey,
      // It talks to nobody but the tests.
      MINIO_BROWSER: 'off',
      MINIO_UPDATE: 'off',
      MINIO_CALLHOME_ENABLE: 'off',
      ...env,
    },
  });
  await once(child, 'spawn').catch((cause: unknown) => {
    throw new Error('MinIO is missing: npm test -- FILE fetches it', { cause });
  });
  let log = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (log += String(chunk)));
  const ended = once(child, 'exit');
  ends(async () => {
    child.kill();
    await ended;
  });
  await eventually('MinIO answers', async () => {
    if (child.exitCode !== null) throw new Error(`MinIO has ended:\n${log}`);
    const answer = await fetch(`http://${address}/minio/health/ready`).catch(() => undefined);
    // While it starts, the status is 200, too, and only this header says "offline".
    return answer?.ok === true && !answer.headers.has('x-minio-server-status');
  });
  return {
    folder,
    newBucket: async () => {
      buckets += 1;
      const bucket = `bucket${buckets}`;
      // A folder is a bucket without any objects.
      await mkdir(join(folder, bucket));
      const settings = { bucket, accessKey, secretKey, endpoint: `http://${address}` };
      return { ...settings, region: 'us-east-1', prefix: '', pathStyle: true };
    },
  };
}

/** Creates a bucket beside this one, whose objects stay locked for a day. `request`: signed, below the bucket's URL. */
export async function newLockedBucket(beside: S3Location & S3Keys) {
  const settings = { ...beside, bucket: `${beside.bucket}-locked` };
  const { accessKey: accessKeyId, secretKey: secretAccessKey, region } = settings;
  const client = new AwsClient({ accessKeyId, secretAccessKey, region, service: 's3', retries: 0 });
  const request = async (path: string, init?: RequestInit): Promise<string> => {
    const response = await client.fetch(`${settings.endpoint}/${settings.bucket}${path}`, init);
    const text = await response.text();
    if (!response.ok) throw new Error(text);
    return text;
  };
  await request('', { method: 'PUT', headers: { 'x-amz-bucket-object-lock-enabled': 'true' } });
  const rule = '<Rule><DefaultRetention><Mode>COMPLIANCE</Mode><Days>1</Days></DefaultRetention></Rule>';
  const body = `<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled>${rule}</ObjectLockConfiguration>`;
  const headers = { 'content-md5': createHash('md5').update(body).digest('base64') };
  await request('?object-lock', { method: 'PUT', body, headers });
  return { settings, request };
}

function findMinio(): string {
  const fetched = fileURLToPath(new URL('../../../.setup/minio/bin/minio', import.meta.url));
  return existsSync(fetched) ? fetched : 'minio';
}
