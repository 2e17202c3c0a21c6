import { randomBytes } from 'node:crypto';
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { inChunks } from '../../../../test/testkit/domain/files.js';
import { IdentityProvider, clientId } from '../../../../test/testkit/external/identity-provider.js';
import { startMinio } from '../../../../test/testkit/external/minio.js';
import { shared } from '../../../../test/testkit/lifetime.js';
import { HttpProxy, s3Refusal } from '../../../../test/testkit/network/http-proxy.js';
import { temporaryFolder } from '../../../../test/testkit/temporary-folder.js';
import { newName } from '../contract/blobs-contract.js';
import { S3Blobs } from './s3-blobs.js';
import { S3Credentials } from './s3-credentials.js';
import type { S3Settings } from './s3-settings.js';
import { Spool } from './s3-spool.js';

const minute = 60_000;
const limits = { timeout: minute };

const services = shared(async () => {
  const provider = await IdentityProvider.start();
  const minio = await startMinio({
    MINIO_IDENTITY_OPENID_CONFIG_URL: `${provider.issuer}/.well-known/openid-configuration`,
    MINIO_IDENTITY_OPENID_CLIENT_ID: clientId,
  });
  return { provider, minio };
});

/** A bucket and MinIO's STS behind one proxy, and a token for an hour. */
async function setUp() {
  const { provider, minio } = services();
  const { endpoint, bucket, region, prefix, pathStyle } = await minio.newBucket();
  const proxy = await HttpProxy.start(endpoint);
  const folder = await temporaryFolder();
  const tokenFile = join(folder, 'token');
  const exp = Math.floor(Date.now() / 1_000) + 3_600;
  const token = await provider.notice({ sub: 'node', policy: 'readwrite', exp, events: undefined });
  await writeFile(tokenFile, `${token}\n`);
  const webIdentity = { stsEndpoint: proxy.url, tokenFile, roleArn: undefined, sessionName: 'holdfast' };
  const issue = async () => new S3Credentials({ webIdentity }, limits).get();
  // MinIO's STS starts after its buckets.
  await expect.poll(issue).toBeDefined();
  const location = { endpoint: proxy.url, bucket, region, prefix, pathStyle };
  return { proxy, folder, token, webIdentity, issue, location };
}

/** Returns a function that stores a chunk, and tells whether the bucket has it. */
async function writerTo(settings: S3Settings): Promise<() => Promise<boolean>> {
  const contents = new S3Blobs(settings, new Spool(await temporaryFolder()));
  return async () => contents.has(await contents.put(newName(), inChunks(randomBytes(9))));
}

it('assumes a role once for many requests, and again after ExpiredToken', async () => {
  const { proxy, webIdentity, location } = await setUp();
  const write = await writerTo({ ...location, webIdentity });
  const tokens = new Set<unknown>();
  proxy.intercept = ({ method, headers }) => {
    if (method !== 'POST') tokens.add(headers['x-amz-security-token']);
    return undefined;
  };
  expect(await Promise.all([write(), write(), write()])).toEqual([true, true, true]);
  expect(tokens.size).toBe(1);
  proxy.intercept = ({ headers }) =>
    tokens.has(headers['x-amz-security-token']) ? s3Refusal(400, 'ExpiredToken') : undefined;
  expect(await write()).toBe(true);
});

it.each([365, -365])('refreshes by monotonic time, with a clock that is %i days ahead', async (days) => {
  const { proxy, webIdentity } = await setUp();
  const clock = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + days * 1_440 * minute);
  onTestFinished(() => clock.mockRestore());
  let elapsed = 0;
  const credentials = new S3Credentials({ webIdentity }, limits, () => elapsed);
  const first = await credentials.get();
  elapsed += 40 * minute;
  expect(await credentials.get()).toBe(first);
  await expect.poll(async () => credentials.get()).not.toBe(first);
  const second = await credentials.get();
  proxy.intercept = () => ({ status: 200, body: '<html></html>' });
  elapsed += 40 * minute;
  expect(await credentials.get()).toBe(second);
  elapsed += 40 * minute;
  await expect(credentials.get()).rejects.toThrow('HTTP 200 with a response that is not from STS');
});

it('says why there are no credentials, never with the token, and takes a renewed token', async () => {
  const { proxy, webIdentity, token } = await setUp();
  let elapsed = 0;
  const credentials = new S3Credentials({ webIdentity }, limits, () => (elapsed += minute));
  proxy.intercept = () => ({ status: 400, body: `<Code>Invalid</Code><Message>bad ${token}</Message>` });
  await expect(credentials.get()).rejects.toThrow(/Invalid: bad …$/);
  proxy.heal();
  await rm(webIdentity.tokenFile);
  await expect(credentials.get()).rejects.toThrow('token cannot be read');
  await writeFile(webIdentity.tokenFile, 'nonsense');
  await expect(credentials.get()).rejects.toThrow('did not issue credentials');
  await writeFile(webIdentity.tokenFile, token);
  expect(await credentials.get()).toHaveProperty('sessionToken');
});

it('signs with a session token, and follows the rotation of key files', async () => {
  const { proxy, folder, issue, location } = await setUp();
  const keyFiles = {
    accessKey: join(folder, 'a'),
    secretKey: join(folder, 'b'),
    sessionToken: join(folder, 'c'),
  };
  const rotate = async () => {
    const keys = await issue();
    for (const name of ['accessKey', 'secretKey', 'sessionToken'] as const)
      await writeFile(keyFiles[name], keys[name] ?? '');
    return keys;
  };
  const first = await rotate();
  const write = await writerTo({ ...location, ...first, keyFiles });
  let elapsed = 0;
  const credentials = new S3Credentials({ ...first, keyFiles }, limits, () => (elapsed += minute));
  expect([await write(), await credentials.get()]).toEqual([true, first]);
  const second = await rotate();
  proxy.intercept = ({ headers }) =>
    headers['x-amz-security-token'] === first.sessionToken ? s3Refusal(400, 'ExpiredToken') : undefined;
  expect(await write()).toBe(true);
  await expect.poll(async () => credentials.get()).toEqual(second);
  await rm(keyFiles.secretKey);
  credentials.invalidate(await credentials.get());
  expect(await credentials.get()).toEqual(second);
});
