import { expect, it, vi } from 'vitest';
import { SmtpMail } from '../../src/adapters/smtp/smtp-mail.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { Mailer } from '../../src/features/messaging/notifications/email/mailer.js';
import {
  MailJob,
  type MailJobDependencies,
} from '../../src/features/messaging/notifications/email/mail-job.js';
import type { MailService } from '../../src/features/messaging/notifications/email/mail-service.js';
import { mailTables } from '../../src/features/messaging/notifications/email/mail-tables.js';
import { tables } from '../../src/chat/tables/tables.js';
import { silentLogger } from '../testkit/domain/test-chat.js';
import { MailServer } from '../testkit/external/mail-server.js';
import { markRewound } from '../testkit/store/mark-rewound.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

/** So many people who are due for an email. */
async function start(count: number) {
  const server = await MailServer.start();
  const store = new MemoryStore();
  await raiseSchema(store);
  for (let i = 0; i < count; i += 1) {
    const profile = tables.profile.encode({ username: `p${i}`, createTime: 1, state: 'active' });
    const box = mailTables.box.encode({
      address: `p${i}@example.org`,
      withText: true,
      language: 'en',
      secret: 's',
      isThere: false,
      awayTime: 1,
      toldTime: 0,
      failures: 0,
      retryTime: 0,
    });
    await store.commit({
      checks: [],
      writes: [{ type: 'put', key: tables.profile.key(`p${i}`), value: profile }],
    });
    await store.commit({
      checks: [],
      writes: [{ type: 'put', key: mailTables.box.key(`p${i}`), value: box }],
    });
  }
  let time = 0;
  const service: MailService = new SmtpMail(server.settings);
  const since = vi.fn().mockResolvedValue({ listed: [{ name: 'ben', isGroup: false, count: 1 }], others: 0 });
  const context = { store, now: () => time, elapsed: () => time, logger: silentLogger };
  const mailer = new Mailer(context, { mail: { service, pages: () => [], patience: 1 } });
  const duty = new MailJob({
    context,

    mailer,
    digests: { since },
    isMyTurn: () => true,
    isInUse: () => false,
    patience: 1,
  } as unknown as MailJobDependencies);
  /** Returns the number of emails so far. */
  const nextMinute = async (pages = 0): Promise<number> => {
    time += 60_000;
    for (let i = 0; i < pages; i += 1)
      await mailer.send({ to: 'ann@example.org', id: `${time}.${i}`, subject: 'Fire', text: 'Fire' });
    await duty.round();
    return server.letters.length;
  };
  return { server, store, service, since, nextMinute };
}

it('leaves a connection and five emails a minute for codes', async () => {
  const { server, nextMinute } = await start(28);
  expect([await nextMinute(), await nextMinute()]).toEqual([25, 28]);
  expect(server.maxConcurrent).toBeLessThan(3);
});

it('counts all other emails against the same minute, and holds none of them back', async () => {
  const { nextMinute } = await start(8);
  expect([await nextMinute(26), await nextMinute(21), await nextMinute()]).toEqual([26, 51, 55]);
});

it.each([
  { at: 'greeting', answer: '421 4.3.2 Service not available' },
  { at: 'end', answer: '432 4.3.2 Concurrent connections limit exceeded' },
] as const)('sends everything in the round after $answer', async (trouble) => {
  const { server, nextMinute } = await start(8);
  server.trouble = trouble;
  expect(await nextMinute()).toBe(0);
  server.trouble = undefined;
  expect(await nextMinute()).toBe(8);
});

it('sends nothing during a restore, and after the rewind nothing of which it may have told', async () => {
  const { store, since, nextMinute } = await start(1);
  const key = tables.importMarker.key();
  const value = tables.importMarker.encode({ file: '', run: '', line: 1, state: 'unfinished' });
  await store.commit({ checks: [], writes: [{ type: 'put', key, value }] });
  expect(await nextMinute()).toBe(0);
  await markRewound(store, 500, 60_000);
  await store.commit({ checks: [], writes: [{ type: 'delete', key }] });
  await nextMinute();
  expect(since.mock.calls).toEqual([['p0', 500, true]]);
});

it('gets past a recipient at whom the server always closes', async () => {
  const { service, nextMinute } = await start(8);
  const send = service.send.bind(service);
  service.send = async (letter, onReady) =>
    letter.to === 'p0@example.org' ? { result: 'down', answer: '421' } : send(letter, onReady);
  for (let i = 0; i < 3; i += 1) await nextMinute();
  expect(await nextMinute()).toBe(7);
});

it('sends no texts of messages to somebody whom a provider refuses', async () => {
  const { store, since, nextMinute } = await start(2);
  const value = tables.suspension.encode({ provider: 'work', cause: 'logout', createTime: 0 });
  await store.commit({ checks: [], writes: [{ type: 'put', key: tables.suspension.key('p0'), value }] });
  await nextMinute();
  expect(since).toHaveBeenCalledWith('p0', 1, false);
  expect(since).toHaveBeenCalledWith('p1', 1, true);
});
