import { z } from 'zod';
import type { FileLimits } from '../features/messaging/files/file-options.js';
import type { S3Settings } from '../storage/blobs/s3/s3-settings.js';
import type { ConfigFile } from './config-file.js';
import { bare, flag, section, trimmed } from './config-values.js';
import { credentialFields, isEndpoint, readCredentials, type Owner } from './s3-credentials-config.js';

/** A bucket for the content of files. */
export type S3Config = S3Settings & {
  /** The files in the bucket move back to the disks of the nodes, and new ones are stored there. */
  readonly retire: boolean;
};

export type FilesConfig = FileLimits & {
  /** Undefined: files are on the disks of the nodes. */
  readonly s3?: S3Config | undefined;
};

const mebibyte = 1_024 * 1_024;
const largest = 2_048 * mebibyte;

const bytes = (most: number) =>
  bare(
    z
      .int({ error: 'must be a whole number of bytes' })
      .min(0, { error: 'must be at least 0' })
      .max(most, { error: `must be at most ${most}` }),
  );

export const bucketFields = (owner: Owner) => ({
  endpoint: trimmed
    .refine(isEndpoint, {
      error: 'must be the URL of an S3-compatible service, such as https://s3.example',
    })
    .describe('URL of the S3 service. Using `http://` for another machine requires `"insecure": true`'),
  bucket: trimmed
    .regex(/^[A-Za-z0-9][A-Za-z0-9._-]{2,62}$/, { error: 'must be the name of a bucket' })
    .describe('name of an existing bucket'),
  region: trimmed.default('us-east-1').describe("the bucket's region"),
  ...credentialFields(owner),
  prefix: z
    .string({ error: 'must be a string' })
    .trim()
    .regex(/^([A-Za-z0-9._-]+\/?)*$/, { error: "can only contain letters, digits, '.', '_', '-' and '/'" })
    .default('')
    .describe(
      owner === 'files'
        ? 'prefix for all object names, such as `chat/`'
        : 'folder in the bucket, such as `backups/`',
    ),
  path_style: flag
    .default(true)
    .describe('use `https://s3.example/chat/…` rather than `https://chat.s3.example/…`'),
});
export const bucketForm = 'must describe a bucket, as in {"endpoint": "…", "bucket": "…", …}';

const s3Schema = section(
  {
    ...bucketFields('files'),
    retire: flag.default(false).describe("move all files from the bucket back to the nodes' disks"),
  },
  bucketForm,
);

export const filesSchema = section(
  {
    max_file_bytes: bytes(largest)
      .default(100 * mebibyte)
      .describe('maximum size of a file, up to 2 GiB'),
    max_person_bytes: bytes(Number.MAX_SAFE_INTEGER)
      .default(10_240 * mebibyte)
      .describe("maximum total size of one person's uploads"),
    s3: s3Schema
      .optional()
      .meta({ description: 'an [S3 bucket](file-storage.md#s3-storage)', fallback: "the nodes' disks" }),
  },
  'must be a JSON object',
);

type Environment = Readonly<Record<string, string | undefined>>;

/** Throws ConfigError. */
export function readFiles(
  source: ConfigFile,
  { max_file_bytes: file, max_person_bytes: person, s3 }: z.infer<typeof filesSchema>,
  env: Environment,
): FilesConfig {
  if (!s3) return { file, person };
  const { endpoint, bucket, region, prefix, path_style: pathStyle, retire } = s3;
  return {
    file,
    person,
    s3: { endpoint, bucket, region, prefix, pathStyle, retire, ...readCredentials(source, s3, env) },
  };
}
