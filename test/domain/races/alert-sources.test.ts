// Monitors, maintenance windows and the sender of system alerts. A commit is on its way while a rival completes on another node.
import { describe, expect, it } from 'vitest';
import { transact } from '../../../src/chat/store-access/transaction.js';
import { plainAccount } from '../../../src/chat/tables/account-tables.js';
import { tables } from '../../../src/chat/tables/tables.js';
import { alertTables } from '../../../src/features/paging/alerts/tables.js';
import { monitorTables } from '../../../src/features/paging/monitors/tables.js';
import { provideSender } from '../../../src/features/paging/system-alerts/provide-sender.js';
import { callMonitor, runJobs } from '../../testkit/domain/monitors.js';
import { startRaces } from '../../testkit/domain/races.js';

describe('a maintenance window', () => {
  const start = async () => {
    const world = await startRaces();
    const target = { conversationId: world.id, id: 'database-upgrade' };
    const request = { ...target, source: { kind: 'channel', id: '' }, durationSeconds: 3_600 } as const;
    return { ...world, target, request };
  };

  it('stays ended when an earlier try to start it arrives', async () => {
    const { chat, slow, ann, target, request, race } = await start();
    await race(
      alertTables.window,
      async () => slow.alertWindows.start(ann, request),
      async () => {
        await chat.alertWindows.start(ann, request);
        await chat.alertWindows.end(ann, target);
      },
    );
    expect(await chat.alertWindows.list(ann)).toEqual([]);
  });

  it('has its end announced once if two people end it', async () => {
    const { chat, slow, ann, ben, target, request, texts, race } = await start();
    await chat.alertWindows.start(ann, request);
    await race(
      alertTables.window,
      async () => slow.alertWindows.end(ann, target),
      async () => chat.alertWindows.end(ben, target),
    );
    expect((await texts()).filter((text) => /ended the maintenance/i.test(text))).toHaveLength(1);
  });
});

it('keeps the recovery of a monitor while the job notes that its alert is posted', async () => {
  const { chat, slow, ann, id: conversationId, race } = await startRaces();
  const settings = { conversationId, name: 'backup', periodSeconds: 60, graceSeconds: 60 };
  const { token } = await chat.heartbeats.create(ann, settings);
  await callMonitor(chat, token, { kind: 'failed' });
  await race(
    monitorTables.heartbeat,
    async () => runJobs(slow),
    async () => callMonitor(chat, token),
  );
  expect(await chat.heartbeats.list(ann)).toMatchObject([{ state: 'up' }]);
});

it("gives the sender of system alerts another name if an older version's bot takes it first", async () => {
  const { context, slowContext, store, race } = await startRaces();
  const older = { id: 'older', username: 'holdfast[bot]', passwordHash: '', createTime: 1 };
  await race(
    tables.account,
    async () => provideSender(slowContext),
    async () =>
      transact(store, (tx) =>
        tx.put(tables.account.at(older.username), { ...plainAccount, ...older, state: 'active' }),
      ),
  );
  expect(await provideSender(context)).toBe('Holdfast-2[bot]');
});
