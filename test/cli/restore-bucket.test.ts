import { expect, it } from 'vitest';
import { S3Target } from '../../src/data/repository/s3-target.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { backedUpServer } from '../testkit/data/backed-up-server.js';
import { startMinio } from '../testkit/external/minio.js';

it('a restore from a bucket needs nothing of the old configuration', async () => {
  const { at, shell, key, recipient, newConfig, snapshot } = await backedUpServer();
  const settings = await (await startMinio()).newBucket();
  const { endpoint, bucket, accessKey, secretKey } = settings;
  const name = await snapshot(new S3Target({ ...settings, prefix: 'chat/' }), 1);
  const source = `s3://${bucket}/chat`;
  const withoutEndpoint = ['restore', source, await newConfig('fresh'), '--identity', key];
  const restore = [...withoutEndpoint, '--s3-endpoint', endpoint];
  const withSecret = (secret: string): CommandLine =>
    new CommandLine(at('home'), '', { AWS_ACCESS_KEY_ID: accessKey, AWS_SECRET_ACCESS_KEY: secret });

  expect((await shell.run(withoutEndpoint)).err).toContain('--s3-endpoint');
  expect((await shell.run(restore)).err).toContain('AWS_ACCESS_KEY_ID');
  expect((await withSecret('wrong').run(restore)).err).toContain('SignatureDoesNotMatch');
  expect((await withSecret(secretKey).run(restore)).out).toContain('Restored 2 accounts');

  const s3 = { endpoint, bucket, access_key: accessKey, secret_key: secretKey };
  const configured = await newConfig('other', { backup: { s3, recipients: [recipient] } });
  expect((await shell.run(['backup', '--list', source, configured])).out).toContain(name);
}, 120_000);
