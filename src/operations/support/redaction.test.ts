import { pino } from 'pino';
import { expect, it } from 'vitest';
import { redactLogLine } from './redact-log.js';
import { redactSettings } from './redact-settings.js';
import { Scrubber } from './scrubber.js';

it('shows only the settings on the allowlist', () => {
  const { settings } = redactSettings(
    {
      port: 8_888,
      peers: { a: 'a.example:9888' },
      future_key: 'MARK',
      future_section: { MARK: 1 },
      heartbeat_url: 'https://MARK.example/ping',
      host: { nested: 'MARK' },
      mail: { host: 'user:MARK@smtp.example', password: 1_234, tls: 'none' },
      files: { s3: { endpoint: 'https://id:MARK@s3.example/MARK?x=MARK', secret_key: 'MARK' } },
      sign_in: { providers: [{ id: 'idp', client_secret: 'MARK', parameters: { MARK: 'MARK' } }] },
    },
    {},
  );
  expect(JSON.stringify(settings)).not.toMatch(/MARK|1234/);
  expect(settings).toMatchObject({
    port: 8_888,
    peers: { a: 'a.example:9888' },
    mail: { tls: 'none' },
    files: { s3: { endpoint: 'https://s3.example/[redacted]' } },
    sign_in: { providers: [{ id: 'idp' }] },
  });
});

it('removes the redacted settings and secret variables from other texts', () => {
  const config = { mail: { password: 'a!MARK@b.cd' }, heartbeat_url: 'https://mark.example/ping' };
  const { secrets, variables } = redactSettings(config, { HOLDFAST_TURN_SECRET: 'MARK2', HOME: '/home' });
  expect(variables).toEqual(['HOLDFAST_TURN_SECRET']);
  expect(new Scrubber(secrets).text('a!MARK@b.cd, MARK2, ENOTFOUND mark.example')).toBe(
    '[redacted], [redacted], ENOTFOUND [redacted]',
  );
});

it.each([
  'GET https://hooks.example/T1/MARK failed',
  'https://hooks.example?token=MARK',
  'https://chat.example/#/signup/MARK',
  'smtp://user:MARK@mail.example',
  'https://MARK:pass/MARK@mail.example',
  'rejected MARK@example.org',
  'Authorization: Bearer MARK',
  'token MARK0123456789abcdefghijklmnopqrstuvwxyz',
  'config.json is not valid JSON: line 3: MARK is not a valid key or value.',
  'config.json: line 2: url must be a URL such as http://HOST:PORT, not "MARK"',
])('scrubs %s', (text) => {
  expect(new Scrubber([]).text(text)).not.toContain('MARK');
});

it('leaves ordinary diagnoses as they are', () => {
  const text =
    'holdfast@a.service: https://a.example:8080 is down (docs/admin/failures.md), at file:///a/b.js:1:2';
  expect(new Scrubber([]).text(text)).toBe(text);
});

it('shows only the log fields and error messages on the allowlists', () => {
  const lines: string[] = [];
  const logger = pino({}, { write: (line: string) => void lines.push(line) });
  const quoting = new SyntaxError('MARK\n    at MARK (/a/b.js:1:2)', { cause: new Error('MARK') });
  logger.error(
    { err: Object.assign(quoting, { body: 'MARK' }), method: 'Send', text: 'MARK' },
    'a call failed',
  );
  logger.error({ err: new Error('MARK', { cause: new Error('MARK') }), reason: { nested: 'MARK' } });
  logger.warn(
    { err: Object.assign(new Error('ENOSPC: disk full'), { syscall: 'write', code: 'ENOSPC' }) },
    'full',
  );
  const entries = lines.map(redactLogLine);
  expect(JSON.stringify(entries)).not.toContain('MARK');
  expect(JSON.stringify(entries)).toContain('redaction.test.ts');
  expect(entries).toMatchObject([
    { msg: 'a call failed', method: 'Send', err: { type: 'SyntaxError' } },
    {},
    { err: { code: 'ENOSPC', message: 'ENOSPC: disk full' } },
  ]);
});

it("leaves out the server's other output, except for the reason why it did not start", () => {
  expect(redactLogLine('  https://chat.example/#/signup/code')).toBeUndefined();
  expect(redactLogLine('holdfast: the port is in use')).toEqual({ msg: 'holdfast: the port is in use' });
});
