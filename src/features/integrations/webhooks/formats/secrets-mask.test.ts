import { expect, it } from 'vitest';
import { withoutSecrets } from './secrets-mask.js';

it.each([
  '{"api_key": "hunter2", "host": "db1"}',
  '{"host": "db1", "Password": "a \\"b\\" hunter2',
  '{"pass":"hunter2","host":"db1"}',
  '{"auth": {"user": "hunter2"}, "host": "db1"}',
  'db1\nAuthorization: Token hunter2',
  'db1\nCookie: a=1; sid=hunter2',
  'db1 password => hunter2',
  'mysql -h db1 --password hunter2',
  '<host>db1</host><token>hunter2</token>',
  'payload=%7B%22password%22%3A%22hunter2%22%2C%22host%22%3A%22db1',
  'postgres://ann:hunter2@db1/?sslkey=hunter2',
  'db1 wJalrXUtnFEMI/hunter2/bPxRfiCYEXAMPLEKEY',
  'db1 https://hooks.example/T0/aB3dhunter2Xy9Zq8Lm4Nn',
])('hides the secret in %s', (text) => {
  expect(withoutSecrets(text)).toContain('db1');
  expect(withoutSecrets(text)).not.toContain('hunter2');
});

it('keeps names, paths and numbers', () => {
  const text =
    '{"author": "ann", "pod": "checkout-api-production-eu-west-1", "path": "/var/lib/postgresql/16/main", "load": 12.5}';
  expect(withoutSecrets(text)).toBe(text);
});
