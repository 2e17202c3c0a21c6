import { randomBytes } from 'node:crypto';
import { expect, it } from 'vitest';
import { interactionTimers } from '../../src/features/integrations/bots/interactions/expiring-rows.js';
import { interactionTables } from '../../src/features/integrations/bots/interactions/interaction-tables.js';
import { FileCollector } from '../../src/features/messaging/files/file-collector.js';
import { FileQuota } from '../../src/features/messaging/files/file-quota.js';
import { operator } from '../testkit/domain/admin.js';
import { filesOnDisk, nothingKept, uploadTo } from '../testkit/domain/files.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { login, password, plainHasher, silentLogger, startChat } from '../testkit/domain/test-chat.js';

const hour = 3_600_000;
const year = 365 * 24 * hour;

/** A chat whose clock can be a year ahead for a while, during which nobody confirms the time (G13). */
async function start() {
  const clock = { now: 1_700_000_000_000, elapsed: 0, confirmed: true };
  const confirmedNow = () => (clock.confirmed ? clock.now : undefined);
  const files = await filesOnDisk({ file: 1_000, person: 1_500 });
  const started = await startChat({
    clock,
    files,
    context: { confirmedNow },
    isMyTurn: () => false,
  });
  const whileAhead = async (act: () => Promise<unknown>) => {
    Object.assign(clock, { now: clock.now + year, confirmed: false });
    await act();
    Object.assign(clock, { now: clock.now - year, confirmed: true });
  };
  const context = {
    store: started.store,
    now: () => clock.now,
    elapsed: () => clock.elapsed,
    confirmedNow,
    logger: silentLogger,
    hasher: plainHasher,
    random: (count: number) => randomBytes(count),
  };
  return { ...started, context, clock, files, whileAhead, ann: await started.join('ann') };
}

it('refuses a session that seems expired, but keeps it', async () => {
  const { chat, whileAhead } = await start();
  const { token } = await chat.sessions.login({ username: 'ann', password, deviceName: '' });
  await whileAhead(async () => {
    await login(chat, 'ann');
    await expect(chat.sessions.authenticate(token)).rejects.toMatchObject({ reason: 'SESSION_EXPIRED' });
  });
  await chat.sessions.authenticate(token);
});

it('keeps invitations, which work again afterwards', async () => {
  const { chat, ann, join, whileAhead } = await start();
  const ben = await join('ben');
  const { id: conversationId } = await chat.groups.create(ann, groupOf());
  const invite = async () => ({
    service: await chat.invitations.create(operator, { maxUses: 0, expireTime: undefined, role: undefined }),
    group: await chat.groups.createInvitation(ann, {
      conversationId,
      maxUses: 0,
      expireTime: undefined,
      allHistory: true,
    }),
  });
  const { service, group } = await invite();
  await whileAhead(invite);
  expect(await chat.groups.join(ben, { invitation: group.code })).toMatchObject({ id: conversationId });
  expect(await chat.accounts.create({ username: 'cat', password, invitation: service.code })).toMatchObject({
    username: 'cat',
  });
});

it('gives up no scheduled message, and sends those that are due', async () => {
  const { chat, clock, ann, whileAhead } = await start();
  await chat.scheduled.schedule(ann, {
    id: 'a',
    target: { username: 'ann' },
    text: 'hi',
    sendTime: clock.now + hour,
  });
  await whileAhead(async () => chat.scheduler.round());
  expect((await chat.scheduled.list(ann)).map(({ refusal }) => refusal)).toEqual([undefined]);
  Object.assign(clock, { now: clock.now + hour, confirmed: false });
  await chat.scheduler.round();
  expect(await chat.scheduled.list(ann)).toEqual([]);
});

it('keeps a file that waits for its message', async () => {
  const { chat, store, context, clock, ann, files, whileAhead } = await start();
  await uploadTo(chat, ann);
  const collector = new FileCollector(
    context,
    files.contents,
    new FileQuota(store, files.limits.person),
    nothingKept,
  );
  const collect = async () => {
    await collector.collect();
    clock.elapsed += 2 * hour;
    return collector.collect();
  };
  await whileAhead(async () => expect(await collect()).toBe(0));
  clock.now += year;
  expect(await collect()).toBe(1);
});

it('keeps the timer that deletes presses and ephemeral replies', async () => {
  const { store, context, clock, ann, whileAhead } = await start();
  const timers = interactionTimers({ context, isMyTurn: () => true });
  await timers.setIfAbsent(clock.now + hour, ann.accountId);
  await whileAhead(async () => timers.round());
  expect(await store.count(interactionTables.timer.range())).toBe(1);
  clock.now += hour;
  await timers.round();
  expect(await store.count(interactionTables.timer.range())).toBe(0);
});
