import type { z } from 'zod';
import type { CredentialSource, WebIdentity } from '../storage/blobs/s3/s3-settings.js';
import type { ConfigFile } from './config-file.js';
import { filled, section, trimmed } from './config-values.js';
import { findSecret } from './secret-file.js';

const webIdentity = section(
  {
    token_file: filled.optional().meta({
      description: 'file that contains the web identity token',
      fallback: '`AWS_WEB_IDENTITY_TOKEN_FILE`',
    }),
    role_arn: trimmed.optional().meta({
      description: 'the role to assume. Optional for MinIO if the token names a policy',
      fallback: '`AWS_ROLE_ARN`',
    }),
    session_name: trimmed.optional().meta({
      description: "session name shown in the S3 provider's audit log",
      fallback: '`AWS_ROLE_SESSION_NAME`, or `holdfast`',
    }),
    sts_endpoint: trimmed.optional().meta({
      description:
        'URL of the Security Token Service (STS). For MinIO, use the same URL as `endpoint`. `http://` is only allowed for this machine, or for the host of an `http://` endpoint',
      fallback:
        '`AWS_ENDPOINT_URL_STS`, then `AWS_ENDPOINT_URL`, then (on AWS) the STS endpoint for `AWS_REGION` or `region`',
    }),
  },
  'must be {"token_file": "…", "role_arn": "…", …}',
)
  .optional()
  .describe('assume a [role](file-storage.md#temporary-credentials) instead of using access keys');

/** The settings of a bucket that say where its credentials come from. */
export const credentialFields = (owner: Owner) => ({
  access_key: trimmed.optional().describe(`access key ID. Variable: \`${variableOf(owner, 'access_key')}\``),
  access_key_file: filled.optional(),
  secret_key: trimmed.optional().describe(`secret key. Variable: \`${variableOf(owner, 'secret_key')}\``),
  secret_key_file: filled.optional(),
  session_token: trimmed
    .optional()
    .describe(`session token for temporary credentials. Variable: \`${variableOf(owner, 'session_token')}\``),
  session_token_file: filled.optional(),
  web_identity: webIdentity,
});

type Settings = z.infer<z.ZodObject<ReturnType<typeof credentialFields>>> & {
  readonly endpoint: string;
  readonly region: string;
};
type Environment = Readonly<Record<string, string | undefined>>;
/** The section with the bucket. */
export type Owner = 'files' | 'backup';
type KeyName = 'access_key' | 'secret_key' | 'session_token';
/** `file`: the path, if the value is from a file. */
type Key = { readonly value: string; readonly file: string | undefined };

/**
 * Holdfast's own settings and variables come first, then the variables of the AWS SDKs. The two are never mixed, because a
 * session token belongs to one pair of keys. Throws ConfigError.
 */
export function readCredentials(
  source: ConfigFile,
  s3: Settings,
  env: Environment,
  owner: Owner = 'files',
): CredentialSource {
  const names = ['access_key', 'secret_key', 'session_token'] as const;
  const [access, secret, token] = names.map((name) => readKey(source, owner, s3, name, env));
  if (access ?? secret ?? token) {
    if (s3.web_identity)
      throw source.error(
        [owner, 's3', 'web_identity'],
        'cannot be combined with access keys or a session token',
      );
    if (!access || !secret) throw missingKey(source, owner, access ? 'secret_key' : 'access_key');
    const keys = { accessKey: access.value, secretKey: secret.value, sessionToken: token?.value };
    const keyFiles = { accessKey: access.file, secretKey: secret.file, sessionToken: token?.file };
    return Object.values(keyFiles).some((path) => path !== undefined) ? { ...keys, keyFiles } : keys;
  }
  if (!s3.web_identity) {
    const [accessKey, secretKey] = [given(env.AWS_ACCESS_KEY_ID), given(env.AWS_SECRET_ACCESS_KEY)];
    if (accessKey !== undefined && secretKey !== undefined)
      return { accessKey, secretKey, sessionToken: given(env.AWS_SESSION_TOKEN) };
    if (given(env.AWS_WEB_IDENTITY_TOKEN_FILE) === undefined) throw missingKey(source, owner, 'access_key');
  }
  return { webIdentity: readWebIdentity(source, owner, s3, env) };
}

function readKey(
  source: ConfigFile,
  owner: Owner,
  s3: Settings,
  name: KeyName,
  env: Environment,
): Key | undefined {
  const [environment, written, path] = [given(env[variableOf(owner, name)]), s3[name], s3[`${name}_file`]];
  const value = findSecret(source, { environment, written, path, at: [owner, 's3', `${name}_file`] });
  if (value === undefined) return undefined;
  return { value, file: (environment ?? written) === undefined ? path : undefined };
}

function missingKey(source: ConfigFile, owner: Owner, name: KeyName): Error {
  return source.error(
    [owner, 's3', name],
    `is missing. Set it here, in a file named by ${name}_file, or in the environment variable ${variableOf(owner, name)}.`,
  );
}

function variableOf(owner: Owner, name: KeyName): string {
  return `HOLDFAST_${owner === 'backup' ? 'BACKUP_' : ''}S3_${name.toUpperCase()}`;
}

function readWebIdentity(source: ConfigFile, owner: Owner, s3: Settings, env: Environment): WebIdentity {
  const { web_identity: written = {} } = s3;
  const wrong = (key: string, message: string): Error =>
    source.error([owner, 's3', 'web_identity', key], message);
  const missing = (key: string, variable: string): Error =>
    wrong(key, `is missing. Set it here, or in the environment variable ${variable}.`);
  const tokenFile = written.token_file ?? given(env.AWS_WEB_IDENTITY_TOKEN_FILE);
  if (tokenFile === undefined) throw missing('token_file', 'AWS_WEB_IDENTITY_TOKEN_FILE');
  const store = new URL(s3.endpoint);
  // Only a bucket at AWS has a default, so that no token goes to somebody for whom it is not meant.
  const aws = /\.(amazonaws\.com(?:\.cn)?)$/.exec(store.hostname)?.[1];
  const regional = aws && `https://sts.${given(env.AWS_REGION) ?? s3.region}.${aws}`;
  const stsEndpoint =
    written.sts_endpoint ?? given(env.AWS_ENDPOINT_URL_STS) ?? given(env.AWS_ENDPOINT_URL) ?? regional;
  if (stsEndpoint === undefined) throw missing('sts_endpoint', 'AWS_ENDPOINT_URL_STS');
  if (!isEndpoint(stsEndpoint)) throw wrong('sts_endpoint', 'must be a URL, such as https://sts.example');
  if (!isSafe(new URL(stsEndpoint), store))
    throw wrong(
      'sts_endpoint',
      'is not encrypted, so others on the network could read the credentials. Use https://',
    );
  const roleArn = written.role_arn ?? given(env.AWS_ROLE_ARN);
  if (roleArn === undefined && aws !== undefined) throw missing('role_arn', 'AWS_ROLE_ARN');
  const sessionName = written.session_name ?? given(env.AWS_ROLE_SESSION_NAME) ?? 'holdfast';
  return { stsEndpoint, tokenFile, roleArn, sessionName };
}

/** Plain text may go to this machine, or where the files go in plain text, which needs `insecure`. */
function isSafe({ protocol, hostname }: URL, store: URL): boolean {
  if (protocol === 'https:' || isLocalHost(hostname)) return true;
  return store.protocol === 'http:' && hostname === store.hostname;
}

export function isLocalHost(hostname: string): boolean {
  return /^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname);
}

/** An empty variable counts as unset. */
function given(variable = ''): string | undefined {
  return variable.trim() === '' ? undefined : variable.trim();
}

export function isEndpoint(text: string): boolean {
  if (!/^https?:\/\/./.test(text) || !URL.canParse(text)) return false;
  const { username, password, search, hash } = new URL(text);
  return `${username}${password}${search}${hash}` === '';
}
