import { expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { SmtpMail } from '../../src/adapters/smtp/smtp-mail.js';
import { TokenFile, type SavedTokens } from '../../src/adapters/smtp/token-file.js';
import { testEmail } from '../../src/features/messaging/notifications/email/email-templates.js';
import { DeliveryHealth } from '../../src/operations/health/delivery-health.js';
import { MailServer } from '../testkit/external/mail-server.js';
import { startTokenEndpoint } from '../testkit/external/token-endpoint.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

/** A mail server, and a token endpoint that numbers its tokens. */
async function start(refreshToken?: string, savedTokens?: SavedTokens) {
  const server = await MailServer.start();
  const world = Object.assign(await startTokenEndpoint(), { elapsed: 0 });
  const { tokenUrl, requests } = world;
  const oauth2 = { tokenUrl, clientId: 'chat', clientSecret: 's3+cr&t', refreshToken, scope: 'mail' };
  const mail = new SmtpMail(
    { ...server.settings, user: 'chat@example.org', oauth2, savedTokens },
    Date.now,
    () => world.elapsed,
  );
  return { server, requests, world, mail, send: async () => mail.send(testEmail('ann@example.org')) };
}

it('logs in with client credentials, and shares a token until shortly before it expires', async () => {
  const { server, requests, world, send } = await start();
  await Promise.all([send(), send(), send(), send()]);
  world.elapsed = 3_500_000;
  await send();
  const request = {
    grant_type: 'client_credentials',
    client_id: 'chat',
    client_secret: 's3+cr&t',
    scope: 'mail',
  };
  expect(requests).toEqual([request, request]);
  expect(server.login).toBe('user=chat@example.org\x01auth=Bearer access2\x01\x01');
  expect(server.letters).toHaveLength(5);
});

it.each([true, false])(
  'renews a refused token once, with the newest refresh token (challenge: %s)',
  async (challenges) => {
    const { server, requests, send } = await start('refresh0');
    await send();
    server.oauth2 = { accepts: 'access2', challenges };
    expect(await send()).toMatchObject({ result: 'accepted' });
    server.oauth2 = { accepts: 'nothing', challenges };
    expect(await send()).toEqual({
      result: 'down',
      answer: '535 5.7.3 Authentication unsuccessful',
      problem: 'login',
    });
    expect(requests).toMatchObject(
      [0, 1, 2].map((i) => ({ grant_type: 'refresh_token', refresh_token: `refresh${i}` })),
    );
  },
);

it('goes on with the newest refresh token after a restart, until another one is entered', async () => {
  const file = new TokenFile(await temporaryFolder(), { warn: () => expect.fail() });
  const usedAfterStart = async (entered: string) => {
    const { requests, send } = await start(entered, file);
    await send();
    return requests[0]?.refresh_token;
  };
  expect(await usedAfterStart('entered')).toBe('entered');
  expect(await usedAfterStart('entered')).toBe('refresh1');
  expect(await usedAfterStart('another')).toBe('another');
  await file.remove();
  expect(await usedAfterStart('another')).toBe('another');
});

it("keeps the newest refresh token in memory if it can't be saved", async () => {
  const { requests, world, send } = await start('entered', { read: () => Promise.resolve('saved') });
  await send();
  world.elapsed = 3_600_000;
  await send();
  expect(requests.map((one) => one.refresh_token)).toEqual(['saved', 'refresh1']);
});

it('uses the refresh token without any email, and reports MAIL_FAILING while it fails', async () => {
  const { world, mail } = await start('entered');
  const health = new DeliveryHealth('beta', () => world.elapsed);
  const warnings: string[] = [];
  const watcher = health.watchToken({
    warn: ({ err }: { err?: unknown }) => void warnings.push(String(err)),
  });
  let ended = (): void => undefined;
  // The job sets its next timer just after it has told the watcher.
  const told = () => setImmediate(ended);
  const conditionsAfter = async (milliseconds: number) => {
    const end = new Promise<void>((resolve) => (ended = resolve));
    world.elapsed += milliseconds;
    vi.advanceTimersByTime(milliseconds);
    await end;
    return health.conditions.map(({ id }) => id);
  };
  world.fault = [400, '{"error":"invalid_grant"}'];
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  mail.keepTokenAlive({
    onRenewed: () => [watcher.onRenewed(), told()],
    onError: (error) => [watcher.onError(error), told()],
  });
  expect([await conditionsAfter(600_000), await conditionsAfter(3_600_000)]).toEqual([[], ['MAIL_FAILING']]);
  expect(warnings[0]).toContain('get a new one');
  world.fault = undefined;
  expect(await conditionsAfter(3_600_000)).toEqual([]);
  mail.close();
});

it.each([
  [400, '{"error":"invalid_grant","error_description":"refresh0\\r\\nis old"}', 'get a new one; … is old'],
  [401, '{"error":"invalid_client"}', 'check client_id, and check that client_secret'],
  [400, '{"error":"unsupported_grant_type"}', 'needs a refresh token'],
  [200, '<html>', 'check token_url'],
  [307, 'null', 'status 307'],
  [503, '', 'status 503'],
])('says why there is no token, and recovers: %i %s', async (status, body, reason) => {
  const { world, send } = await start('refresh0');
  world.fault = [status, body];
  expect(await send()).toEqual({
    result: 'down',
    answer: expect.stringContaining(reason) as unknown,
    problem: 'login',
  });
  world.fault = undefined;
  expect(await send()).toMatchObject({ result: 'accepted' });
});

it('stops while the token endpoint is silent, with the emails that wait for a connection', async () => {
  const { server, world, requests, mail, send } = await start();
  world.fault = 'silent';
  const outcomes = Promise.all([send(), send(), send(), send()]);
  await eventually('a token is requested', () => requests.length > 0);
  mail.close();
  for (const { result } of await outcomes) expect(result).toBe('down');
  expect(server.connections).toBeLessThan(4);
});
