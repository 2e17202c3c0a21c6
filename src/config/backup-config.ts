import { join, resolve } from 'node:path';
import { z } from 'zod';
import type { S3Settings } from '../storage/blobs/s3/s3-settings.js';
import { isAgeRecipient } from './age-recipient.js';
import type { ConfigFile } from './config-file.js';
import { bare, filled, section } from './config-values.js';
import { bucketFields, bucketForm } from './files-config.js';
import { isLocalHost, readCredentials } from './s3-credentials-config.js';

/** Times are in milliseconds. */
export type BackupConfig = {
  /** A folder's path is absolute. A bucket's prefix is empty or ends with a slash. */
  readonly target: { readonly folder: string } | { readonly s3: S3Settings };
  readonly recipients: readonly string[];
  readonly interval: number;
  /** After midnight, UTC. Intervals count from it. */
  readonly timeOfDay: number;
  readonly keep: Readonly<Record<'last' | 'daily' | 'weekly' | 'monthly', number>>;
  /**
   * Only for the daily snapshots in the data folder, which have no `recipients` because they bring their own key. None
   * is taken before `firstTime`.
   */
  readonly local?: { readonly firstTime: number };
};

/** The name of the folder with the daily snapshots, in a server's own data folder. */
export const snapshotsFolder = 'daily-snapshots';

const hoursForm = { error: 'must be a number of hours from 0.001 to 168' };
const timeForm = { error: 'must be a time of day, such as "03:00"' };
// No message repeats the value, which may be a secret.
const recipientForm = { error: 'must be a complete age public key ("age1…"), as printed by age-keygen' };
const recipientsForm = {
  error: 'must be a list of 1 to 20 public keys, such as ["age1…"]. Create a key with age-keygen.',
};

function count(min: number): z.ZodType<number> {
  const form = { error: `must be a whole number from ${min} to 1000` };
  return bare(z.int(form).min(min, form).max(1_000, form));
}

const backupSection = section(
  {
    folder: filled
      .optional()
      .describe('folder for backups, created if it is missing. It must be outside `server_data`'),
    s3: section(bucketFields('backup'), bucketForm)
      .optional()
      .describe('store backups in a [bucket](scheduled-backups.md#a-bucket) instead of `folder`'),
    recipients: z
      .array(z.string(recipientForm).trim().refine(isAgeRecipient, recipientForm), recipientsForm)
      .min(1, recipientsForm)
      .max(20, recipientsForm)
      .describe(
        'age public keys to encrypt backups to. Any one of the matching private keys can decrypt them',
      ),
    interval_hours: bare(z.number(hoursForm).min(0.001, hoursForm).max(168, hoursForm))
      .default(24)
      .describe('hours between backups, from 0.001 to 168'),
    time_utc: z
      .string(timeForm)
      .regex(/^([01]?\d|2[0-3]):[0-5]\d$/, timeForm)
      .default('03:00')
      .describe('time of day that the schedule is aligned to'),
    keep: section(
      {
        last: count(1).default(3).describe('number of most recent backups to keep'),
        daily: count(0).default(7).describe('keep one backup per day (the last) for this many days'),
        weekly: count(0).default(4).describe('keep one backup per week for this many weeks'),
        monthly: count(0).default(0).describe('keep one backup per month for this many months'),
      },
      'must be an object with one or more of "last", "daily", "weekly" and "monthly"',
    )
      .prefault({})
      .meta({ description: '[which backups to keep](scheduled-backups.md#rotation)', fallback: 'see below' }),
  },
  'must be {"folder": "…", "recipients": ["age1…"]}, or false',
);

/** Whether the setting turns off the daily snapshots. */
export function isBackupOff(setting: unknown): boolean {
  return bare(z.literal(false)).safeParse(setting).success;
}

export const backupSchema = z.preprocess(
  (given) => (isBackupOff(given) ? undefined : given),
  backupSection.optional(),
);

type Written = z.infer<typeof backupSection>;
type Environment = Readonly<Record<string, string | undefined>>;
/** The rest of the file. */
type OtherKeys = {
  readonly server_data: string;
  readonly insecure: boolean;
  readonly files: { readonly s3?: Pick<S3Settings, 'endpoint' | 'bucket' | 'prefix'> | undefined };
};

/** Does not touch the target, which may hang. Throws ConfigError. */
export function readBackup(
  source: ConfigFile,
  backup: Written,
  others: OtherKeys,
  env: Environment,
): BackupConfig {
  const [hours = 0, minutes = 0] = backup.time_utc.split(':').map(Number);
  return {
    target: readTarget(source, backup, others, env),
    recipients: [...new Set(backup.recipients)],
    interval: Math.round(backup.interval_hours * 3_600_000),
    timeOfDay: (hours * 60 + minutes) * 60_000,
    keep: backup.keep,
  };
}

/** As `holdfast restore` takes it. */
export function targetName({ target }: Pick<BackupConfig, 'target'>): string {
  return 'folder' in target ? target.folder : `s3://${target.s3.bucket}/${target.s3.prefix}`;
}

function readTarget(
  source: ConfigFile,
  { folder, s3 }: Written,
  others: OtherKeys,
  env: Environment,
): BackupConfig['target'] {
  if (s3 && folder === undefined) return { s3: readBucket(source, s3, others, env) };
  if (s3 || folder === undefined) throw source.error(['backup'], 'must have either "folder" or "s3"');
  if (/^(\w+:\/\/|~)/.test(folder))
    throw source.error(
      ['backup', 'folder'],
      'must be a path, such as /var/backups/holdfast. For a bucket, use "s3" instead.',
    );
  const [own, data] = [join(resolve(folder), '/'), join(resolve(others.server_data), '/')];
  if (own.startsWith(data) || data.startsWith(own))
    throw source.error(
      ['backup', 'folder'],
      'overlaps "server_data", so the data and its backups could be lost together. Choose another folder.',
    );
  return { folder: resolve(folder) };
}

function readBucket(
  source: ConfigFile,
  s3: NonNullable<Written['s3']>,
  { files, insecure }: OtherKeys,
  env: Environment,
): S3Settings {
  const { endpoint, bucket, region, path_style: pathStyle } = s3;
  const prefix = s3.prefix.replace(/[^/]$/, '$&/');
  const { protocol, hostname, origin } = new URL(endpoint);
  if (protocol === 'http:' && !isLocalHost(hostname) && !insecure)
    throw source.error(
      ['backup', 's3', 'endpoint'],
      'is not encrypted. Use https://, or set "insecure": true to allow http://.',
    );
  // The reverse is safe: files stay in a folder with a random name below their prefix.
  if (
    files.s3?.bucket === bucket &&
    new URL(files.s3.endpoint).origin === origin &&
    files.s3.prefix.startsWith(prefix)
  )
    throw source.error(
      ['backup', 's3', 'prefix'],
      'overlaps the location in "files.s3". Choose another bucket, or a prefix such as "backups/".',
    );
  return { endpoint, bucket, region, prefix, pathStyle, ...readCredentials(source, s3, env, 'backup') };
}
