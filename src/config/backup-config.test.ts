import { resolve } from 'node:path';
import { generateHybridIdentity, generateIdentity, identityToRecipient } from 'age-encryption';
import { expect, it } from 'vitest';
import { ConfigFile } from './config-file.js';
import { parseConfig } from './config.js';
import { pickJoinSettings } from './join-settings.js';

const identity = await generateIdentity();
const recipient = await identityToRecipient(identity);
const folder = '/backups';
const bucket = { endpoint: 'https://s3.example', bucket: 'chat' };
const s3 = { ...bucket, access_key: 'a', secret_key: 'b' };

function read(backup: object, env = {}) {
  const file = { server_data: '/srv/data', files: { s3 }, backup: { recipients: [recipient], ...backup } };
  return parseConfig(ConfigFile.parse('c.json', JSON.stringify(file)), env).backup;
}

it('needs only a target and a recipient, which can be post-quantum', async () => {
  const recipients = [recipient, await identityToRecipient(await generateHybridIdentity())];
  expect(read({ folder: '/srv/data-backups', recipients })).toEqual({
    target: { folder: '/srv/data-backups' },
    recipients,
    interval: 86_400_000,
    timeOfDay: 10_800_000,
    keep: { last: 3, daily: 7, weekly: 4, monthly: 0 },
  });
});

it.each<[string, object]>([
  ['either "folder" or "s3"', {}],
  ['either "folder" or "s3"', { folder, s3 }],
  ['overlaps "server_data"', { folder: '/srv/data/backups' }],
  ['overlaps "server_data"', { folder: '/srv' }],
  ['For a bucket, use "s3"', { folder: 's3://chat' }],
  ['overlaps the location in "files.s3"', { s3 }],
  ['is not encrypted', { s3: { ...s3, endpoint: 'http://s3.example' } }],
  ['HOLDFAST_BACKUP_S3_ACCESS_KEY', { s3: { ...bucket, prefix: 'b' } }],
  ['1 to 20 public keys', { folder, recipients: [] }],
  [
    'complete age public key',
    { folder, recipients: [recipient.replace(/.$/, (end) => (end === 'q' ? 'p' : 'q'))] },
  ],
  [
    'as printed by age-keygen',
    { folder, recipients: ['age1tag1qgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqydpmt7j'] },
  ],
  ['time of day', { folder, time_utc: '24:00' }],
  ['keep.last', { folder, keep: { last: 0 } }],
])('refuses with: %s', (message, backup) => {
  expect(() => read(backup)).toThrow(message);
});

it('never repeats a private key, even in a syntax error', () => {
  for (const text of [`{"backup":{"recipients":["${identity}"]}}`, `{"backup": ${identity}}`])
    expect(() => ConfigFile.parse('c.json', text)).toThrow(/^(?!.*AGE-SECRET).*contains a private key/);
});

it('has its own variables for a bucket', () => {
  const env = { HOLDFAST_S3_ACCESS_KEY: 'files', HOLDFAST_BACKUP_S3_SECRET_KEY: 'own' };
  expect(read({ s3: { ...s3, prefix: 'b' } }, env)?.target).toMatchObject({
    s3: { prefix: 'b/', accessKey: 'a', secretKey: 'own' },
  });
});

it('can be turned off, also for a node that joins', () => {
  const text = JSON.stringify(pickJoinSettings({ backup: false }));
  expect(parseConfig(ConfigFile.parse('c.json', text), {})).toMatchObject({
    backup: undefined,
    backupOff: true,
  });
  expect(() => parseConfig(ConfigFile.parse('c.json', '{"backup":true}'), {})).toThrow('or false');
});

it('goes to a node that joins', () => {
  expect(pickJoinSettings({ backup: { folder: 'b' } })).toEqual({ backup: { folder: resolve('b') } });
});
