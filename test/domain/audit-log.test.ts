import { describe, expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { AuditLog } from '../../src/features/workspace/admin/audit-log.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import { tables } from '../../src/chat/tables/tables.js';
import { ServiceClock } from '../../src/node/clock/service-clock.js';
import { actorOf, joinAs, operator, startService } from '../testkit/domain/admin.js';
import { allPages, password, plainHasher, silentLogger, type TestChat } from '../testkit/domain/test-chat.js';

const day = 86_400_000;

async function entries({ chat }: TestChat, query: { username?: string; actsOnly?: boolean } = {}) {
  const { username = '', actsOnly = false } = query;
  return allPages((pageToken) =>
    chat.auditLog.list(operator, { username, actsOnly, pageSize: 3, pageToken }),
  );
}

describe('the audit log', () => {
  it('has one entry for a rotation of the CA that several nodes record', async () => {
    const { first, nodes } = await startService(2);
    const record = async ({ chat }: TestChat, fingerprint: string) =>
      chat.joinAuditLog.writeAutomaticRotation({ fingerprint, strays: [`before ${fingerprint}`] });
    await Promise.all(nodes.map(async (node) => record(node, 'one')));
    for (const fingerprint of ['one', 'two']) await record(first, fingerprint);
    expect((await entries(first)).map(({ after }) => after)).toEqual(['before two', 'before one']);
  });

  it('says who did what to whom, before and after, in the order of the commits', async () => {
    const { first, nodes } = await startService(2);
    const other = nodes[1] ?? first;
    // The clock of the other node is 5 minutes behind.
    const ann = await joinAs(first, 'ann', 'owner');
    await first.join('ben');
    await first.chat.administration.setRole(actorOf(ann), { username: 'ben', role: 'administrator' });
    other.clock.now -= 300_000;
    await other.chat.administration.disable(operator, { username: 'ben' });
    await first.chat.settings.update(actorOf(ann), { registration: 'closed' });
    const all = await entries(first, { actsOnly: true });
    expect(
      all.map(({ actor, action, subject, before, after }) => [actor, action, subject, before, after]),
    ).toEqual([
      ['ann', 'settings.change', 'registration', 'local', 'closed'],
      ['root', 'account.disable', 'ben', 'administrator', 'disabled'],
      ['ann', 'account.role', 'ben', 'member', 'administrator'],
      ['root', 'account.role', 'ann', 'member', 'owner'],
    ]);
    expect(all[0]).toMatchObject({ by: 'account', address: '192.0.2.1' });
    const times = all.map(({ time }) => time);
    expect(times).toEqual([...times].sort((a, b) => b - a));
    expect((await entries(first, { username: 'BEN', actsOnly: true })).map(({ action }) => action)).toEqual([
      'account.disable',
      'account.role',
    ]);
  });

  it('has sign-ins with their addresses, and never what was typed', async () => {
    const { first, store } = await startService();
    const { chat } = first;
    await chat.accounts.create({ username: 'ann', password });
    const from = { deviceName: '', address: '203.0.113.7' };
    const attempt = async (username: string, secret: string) =>
      chat.sessions.login({ username, password: secret, ...from }).catch(() => undefined);
    await attempt('ann', 'wrong secret 1');
    await attempt('ann', 'wrong secret 2');
    // People type passwords into the wrong field.
    await attempt('my.secret.password', 'wrong secret 3');
    await attempt('ann', password);
    await eventually('it is written', async () => (await entries(first)).length === 3);
    const all = await entries(first);
    expect(
      all.map(({ action, subject, address, count }) => [action, subject, address, count]).sort(),
    ).toEqual([
      ['sign-in', 'ann', '203.0.113.7', 1],
      ['sign-in.refused', '', '203.0.113.7', 1],
      ['sign-in.refused', 'ann', '203.0.113.7', 2],
    ]);
    const [stored = []] = (await store.read([partitions.service.all()])).results;
    const text = Buffer.concat(stored.map(({ value }) => value)).toString('latin1');
    expect(text).not.toMatch(/secret|correct horse/);
    expect(await entries(first, { actsOnly: true })).toEqual([]);
  });

  it('grows little when strangers flood it, and keeps what administrators did', async () => {
    const { first, store } = await startService();
    const { chat, clock } = first;
    await joinAs(first, 'ann', 'owner');
    for (let round = 0; round < 20; round += 1) {
      const attempts = Array.from({ length: 100 }, (_, i) =>
        chat.sessions
          .login({ username: `x${i}`, password, deviceName: '', address: `198.51.${round}.${i}` })
          .catch(() => undefined),
      );
      await Promise.all(attempts);
      clock.now += 1_000;
      await eventually('it is written', async () => {
        await new Promise((resolve) => setImmediate(resolve));
        return true;
      });
    }
    await chat.close();
    const count = await store.count(tables.signInLog.range());
    expect(count).toBeGreaterThan(0);
    expect(count).toBeLessThan(520);
    const acts = await store.count(tables.log.range());
    expect(acts).toBe(1);
  });

  it('ends after a year, or as the settings say, unless the clock has jumped', async () => {
    const { first, store } = await startService();
    const { chat, clock } = first;
    await first.join('ann');
    const passed = { now: 0 };
    const machine = { wall: () => clock.now, monotonic: () => passed.now };
    const { now, confirmedNow } = new ServiceClock(machine, true, { time: clock.now, jump: 0 });
    const context = { store, hasher: plainHasher, now, confirmedNow, elapsed: machine.monotonic };
    const log = new AuditLog({
      context: { ...context, random: (count) => Buffer.alloc(count), logger: silentLogger },
      isMyTurn: () => true,
      settings: chat.settings,
    });
    await chat.administration.setRole(operator, { username: 'ann', role: 'owner' });
    const acts = async () => store.count(tables.log.range());
    clock.now += 366 * day;
    await log.prune();
    expect(await acts()).toBe(1);
    passed.now += 366 * day;
    await chat.settings.update(operator, { logDays: 400 });
    await log.prune();
    expect(await acts()).toBe(2);
    await chat.settings.update(operator, { logDays: 365 });
    await log.prune();
    expect((await entries(first, { actsOnly: true })).map(({ action }) => action)).toEqual([
      'settings.change',
      'settings.change',
    ]);
    // Links for passwords work for a week, and only the log knows who has made them.
    await chat.settings.update(operator, { logDays: 1 });
    const after = async (days: number) => {
      clock.now += days * day;
      passed.now += days * day;
      await log.prune();
      return acts();
    };
    expect([await after(6), await after(2)]).toEqual([3, 0]);
  });
});
