import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../test/testkit/temporary-folder.js';
import { readConfig } from './config.js';

/** Only parses: nothing is sent to these addresses. */
async function read(s3: object, env: Record<string, string> = {}) {
  const path = join(await temporaryFolder(), 'config.json');
  await writeFile(
    path,
    JSON.stringify({ files: { s3: { endpoint: 'https://s3.example', bucket: 'chat', ...s3 } } }),
  );
  return readConfig(path, env).files.s3;
}

const keys = { access_key: 'a', secret_key: 'b' };
const awsKeys = { AWS_ACCESS_KEY_ID: 'x', AWS_SECRET_ACCESS_KEY: 'y', AWS_SESSION_TOKEN: 'z' };
const awsRole = { AWS_WEB_IDENTITY_TOKEN_FILE: '/token', AWS_ROLE_ARN: 'role' };

it('takes a session token from the configuration, a file or the environment', async () => {
  expect(await read({ ...keys, session_token: 'c' })).toMatchObject({ sessionToken: 'c' });
  const path = join(await temporaryFolder(), 'token');
  await writeFile(path, 'd\n');
  const withFile = { ...keys, session_token_file: path };
  expect(await read(withFile)).toMatchObject({ sessionToken: 'd', keyFiles: { sessionToken: path } });
  const overridden = await read(withFile, { HOLDFAST_S3_SESSION_TOKEN: 'e' });
  expect(overridden).toMatchObject({ sessionToken: 'e' });
  expect(overridden).not.toHaveProperty('keyFiles');
});

it('uses the variables of AWS only without keys of its own', async () => {
  const env = { ...awsKeys, ...awsRole };
  expect(await read(keys, env)).toEqual(await read(keys));
  expect(await read({}, env)).toMatchObject({ accessKey: 'x', secretKey: 'y', sessionToken: 'z' });
});

it('completes a web identity from the variables of AWS', async () => {
  const env = { ...awsRole, AWS_ENDPOINT_URL_STS: 'http://127.0.0.1:9' };
  const webIdentity = {
    stsEndpoint: 'http://127.0.0.1:9',
    tokenFile: '/token',
    roleArn: 'role',
    sessionName: 'holdfast',
  };
  expect(await read({}, env)).toMatchObject({ webIdentity });
  expect(await read({ web_identity: { role_arn: 'own' } }, { ...env, ...awsKeys })).toMatchObject({
    webIdentity: { ...webIdentity, roleArn: 'own' },
  });
});

it.each([
  [{ session_token: 'c' }, 'files.s3.access_key is missing'],
  [{ ...keys, web_identity: {} }, 'web_identity cannot be combined'],
  [{ web_identity: {} }, 'token_file is missing'],
  [{ web_identity: { token_file: 't' } }, 'sts_endpoint is missing'],
  [{ web_identity: { token_file: 't', sts_endpoint: 'sts' } }, 'sts_endpoint must be a URL'],
  [{ web_identity: { token_file: 't', sts_endpoint: 'http://s3.example' } }, 'sts_endpoint is not encrypted'],
])('refuses %j', async (s3, message) => {
  await expect(read(s3)).rejects.toThrow(message);
});
