import { z } from 'zod';
import type { FileLimits } from '../features/messaging/files/file-options.js';
import type { S3Settings } from '../storage/blobs/s3/s3-settings.js';
import type { ConfigFile } from './config-file.js';
import { bare, filled, section } from './config-values.js';
import { credentialFields, isEndpoint, readCredentials } from './s3-credentials-config.js';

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

const flag = bare(z.boolean({ error: 'must be true or false' }));

export const bucketFields = {
  endpoint: filled.trim().refine(isEndpoint, {
    error: 'must be the URL of an S3-compatible service, such as https://s3.example',
  }),
  bucket: filled.trim().regex(/^[A-Za-z0-9][A-Za-z0-9._-]{2,62}$/, { error: 'must be the name of a bucket' }),
  region: filled.trim().default('us-east-1'),
  ...credentialFields,
  prefix: z
    .string({ error: 'must be a string' })
    .trim()
    .regex(/^([A-Za-z0-9._-]+\/?)*$/, { error: "can only contain letters, digits, '.', '_', '-' and '/'" })
    .default(''),
  path_style: flag.default(true),
};
export const bucketForm = 'must describe a bucket, as in {"endpoint": "…", "bucket": "…", …}';

const s3Schema = section({ ...bucketFields, retire: flag.default(false) }, bucketForm);

export const filesSchema = section(
  {
    max_file_bytes: bytes(largest).default(100 * mebibyte),
    max_person_bytes: bytes(Number.MAX_SAFE_INTEGER).default(10_240 * mebibyte),
    s3: s3Schema.optional(),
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
    ...{ file, person },
    s3: { endpoint, bucket, region, prefix, pathStyle, retire, ...readCredentials(source, s3, env) },
  };
}
