import { stat } from 'node:fs/promises';
import { FolderTarget } from '../../data/repository/folder-target.js';
import { S3Target } from '../../data/repository/s3-target.js';
import type { Target } from '../../data/repository/target.js';
import { ConfigError, ConfigFile } from '../../config/config-file.js';
import { readLocalConfig } from '../../config/local-config.js';
import { isEndpoint, readCredentials } from '../../config/s3-credentials-config.js';
import { CliError, exitStatus } from '../errors/cli-error.js';
import { unreadable } from './data-file-task.js';

type S3Settings = ConstructorParameters<typeof S3Target>[0];

export type LocationOptions = {
  readonly s3Endpoint?: string;
  readonly s3Region?: string;
  readonly s3VirtualHost?: boolean;
  /** A server whose `backup` settings may name the bucket. Default: the one on this machine. */
  readonly configPath?: string | undefined;
  readonly nodeId?: string | undefined;
};

/** The repository that a command's argument names; undefined for a file or a pipe. Throws CliError. */
export async function findRepository(
  source: string,
  options: LocationOptions,
  signal: AbortSignal,
): Promise<Target | undefined> {
  if (/^\w+:\/\//.test(source)) return new S3Target(bucketSettings(source, options), { signal });
  if (options.s3Endpoint ?? options.s3Region ?? options.s3VirtualHost)
    throw new CliError(exitStatus.usage, 'the --s3 options need a source such as s3://BUCKET/PREFIX');
  if (source === '-') return undefined;
  const found = await stat(source).catch((cause: unknown) => {
    throw unreadable(source, cause);
  });
  return found.isDirectory() ? new FolderTarget(source) : undefined;
}

function bucketSettings(url: string, options: LocationOptions): S3Settings {
  const [, bucket, path = ''] = /^s3:\/\/([\w.-]{3,63})(?:\/([\w./-]*))?$/.exec(url) ?? [];
  if (bucket === undefined)
    throw new CliError(
      exitStatus.usage,
      'Specify the bucket as s3://BUCKET/PREFIX, and its server with --s3-endpoint.',
    );
  const prefix = path.replace(/[^/]$/, '$&/');
  // Configured credentials go only to the configured endpoint.
  const known = configuredBucket(options);
  if (known?.bucket === bucket && (options.s3Endpoint ?? known.endpoint) === known.endpoint) {
    const pathStyle = known.pathStyle && !options.s3VirtualHost;
    return { ...known, prefix, pathStyle, region: options.s3Region ?? known.region };
  }
  const { env } = process;
  const endpoint = [options.s3Endpoint, env.AWS_ENDPOINT_URL_S3, env.AWS_ENDPOINT_URL].find(Boolean) ?? '';
  if (!isEndpoint(endpoint))
    throw new CliError(
      exitStatus.usage,
      `Specify the S3 server for ${url}, such as --s3-endpoint https://s3.example.org`,
    );
  const region = [options.s3Region, env.AWS_REGION, env.AWS_DEFAULT_REGION].find(Boolean) ?? 'us-east-1';
  const location = { endpoint, bucket, region, prefix, pathStyle: !options.s3VirtualHost };
  try {
    return { ...location, ...readCredentials(ConfigFile.read(undefined), location, env, 'backup') };
  } catch (cause) {
    if (!(cause instanceof ConfigError) || env.AWS_WEB_IDENTITY_TOKEN_FILE) throw cause;
    throw new CliError(
      exitStatus.usage,
      `${url} needs credentials. Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.`,
      { cause },
    );
  }
}

function configuredBucket({ configPath, nodeId }: LocationOptions): S3Settings | undefined {
  try {
    const target = readLocalConfig({ configPath, nodeId, env: process.env }).backup?.target;
    return target && 's3' in target ? target.s3 : undefined;
  } catch (error) {
    if (error instanceof ConfigError && configPath === undefined) return undefined;
    throw error;
  }
}
