// A commit about a contact method, a drill or an expiry warning is on its way while a rival completes.
import { describe, expect, it } from 'vitest';
import { tables } from '../../../src/chat/tables/tables.js';
import type { Chat } from '../../../src/features/create-chat.js';
import type { PushServices } from '../../../src/features/messaging/notifications/push/push-service.js';
import { pagesMeant, replyCodeFor } from '../../../src/features/paging/contact-methods/reply-codes.js';
import { contactTables } from '../../../src/features/paging/contact-methods/tables.js';
import { drillTables } from '../../../src/features/paging/drills/tables.js';
import { contactLimits } from '../../../src/model/content/contact-methods.js';
import { day } from '../../../src/platform/time/durations.js';
import { operator, reasonOf } from '../../testkit/domain/admin.js';
import { FakeProviders } from '../../testkit/domain/fake-providers.js';
import { deliver } from '../../testkit/domain/outbox.js';
import { startRaces } from '../../testkit/domain/races.js';

describe('contact methods', () => {
  const start = async () => {
    const providers = new FakeProviders();
    const world = await startRaces({ paging: providers });
    const add = async (node: Chat, address = '+15550100120') =>
      node.contactMethods.add(world.ann, { kind: 'sms', address });
    return { ...world, providers, add };
  };

  it('two nodes together send no more codes to a number than its limit', async () => {
    const { chat, slow, providers, race, add } = await start();
    for (let i = 1; i < contactLimits.codesPerAddress; i += 1) await add(chat);
    await race(
      contactTables.usage,
      async () => add(slow),
      async () => add(chat),
    );
    expect(providers.sent).toHaveLength(contactLimits.codesPerAddress);
  });

  it.each(['remove', 'verify'] as const)(
    "a request to %s one number doesn't bring back another",
    async (action) => {
      const { chat, slow, ann, providers, race, add } = await start();
      const [removed, other] = [await add(chat), await add(chat, '+15550100121')];
      await race(
        contactTables.contacts,
        async () => slow.contactMethods[action](ann, other, providers.lastCode),
        async () => chat.contactMethods.remove(ann, removed),
      );
      expect((await chat.contactMethods.get(ann)).methods.map(({ id }) => id)).not.toContain(removed);
    },
  );

  it("a provider's failures on two nodes add up to an outage", async () => {
    const { chat, slow, providers, race, add } = await start();
    providers.failures.set('sms', { status: 'temporary', cause: 'no response' });
    await race(
      contactTables.provider,
      async () => add(slow),
      async () => reasonOf(add(chat)),
    );
    const status = await chat.pagingAdmin.get(operator);
    expect(status.providers.find(({ kind }) => kind === 'sms')).toMatchObject({ state: 'failing' });
  });

  it('a reply means its own page if two pages draw the same code', async () => {
    const { context, slowContext, ann, race } = await startRaces();
    const codes = new Map<string, string>();
    const draw = async (node: typeof context, page: string) => {
      let draws = 0;
      const random = (count: number) => new Uint8Array(count).fill((draws += 1));
      codes.set(page, await replyCodeFor({ ...node, random }, ann.accountId, page));
    };
    await race(
      contactTables.replyCode,
      async () => draw(slowContext, 'late'),
      async () => draw(context, 'first'),
    );
    for (const page of ['first', 'late'])
      expect(await pagesMeant(context, [ann.accountId], codes.get(page))).toMatchObject([{ page }]);
  });
});

it("an answer to a drill doesn't bring back a session that has ended", async () => {
  const { chat, slow, clock, ben, race } = await startRaces();
  clock.now += day;
  await race(
    tables.session,
    async () => slow.drills.answers.answer(ben),
    async () => chat.sessions.logout(ben),
  );
  expect(await chat.sessions.list(ben)).toEqual([]);
});

it('a drill that two nodes start keeps an early answer', async () => {
  const { chat, slow, clock, ben, race } = await startRaces();
  const { admin, answers } = chat.drills;
  await race(
    drillTables.result,
    async () => slow.drills.admin.start(operator, 'one', ['ben']),
    async () => {
      await admin.start(operator, 'one', ['ben']);
      await answers.answer(ben);
    },
  );
  expect((await admin.results(operator, 'one')).results).toMatchObject([{ answerTime: clock.now }]);
});

it("the next leader doesn't repeat an expiry warning whose push and email have ended together", async () => {
  const pushed: string[] = [];
  const key = new Uint8Array(1);
  const push: PushServices = {
    accepts: () => true,
    isValid: () => true,
    mayWithdraw: () => true,
    pause: () => 0,
    close: () => undefined,
    newKeyPair: () => ({ publicKey: key, privateKey: key }),
    send: (_, { text }) => {
      pushed.push(text);
      return Promise.resolve('accepted');
    },
  };
  const { chat, slow, store, clock, ann, ben, mail, confirmAddress, race } = await startRaces({ push });
  await chat.sessions.logout(ann);
  await chat.push.subscribe(ben, { endpoint: 'https://push.example/1', key, secret: key, withText: true });
  await confirmAddress(ben, 'ben@x.org');
  mail.emails.length = 0;
  clock.now += 80 * day;
  const otherHasEnded = async () =>
    expect.poll(async () => store.count(drillTables.expiryWarning.range(ben.accountId))).toBe(1);
  await race(drillTables.expiryWarning, async () => deliver(slow, slow.drills.warnings), otherHasEnded);
  await deliver(chat, chat.drills.warnings);
  expect([pushed.length, mail.emails.length]).toEqual([1, 1]);
});
