// A request's commit is on its way while a rival completes on another node.
import { describe, expect, it } from 'vitest';
import { tables } from '../../../src/chat/tables/tables.js';
import type { Chat } from '../../../src/features/create-chat.js';
import { contactTables } from '../../../src/features/paging/contact-methods/tables.js';
import { drillTables } from '../../../src/features/paging/drills/tables.js';
import { monitorTables } from '../../../src/features/paging/monitors/tables.js';
import { NoticeOutcomes } from '../../../src/features/paging/notices/notice-outcomes.js';
import { noticeTables, type NoticeRecord } from '../../../src/features/paging/notices/tables.js';
import { provideSender } from '../../../src/features/paging/system-alerts/provide-sender.js';
import { actorOf, joinAs, operator, reasonOf } from '../../testkit/domain/admin.js';
import { hour } from '../../testkit/domain/bots.js';
import { write } from '../../testkit/domain/group-requests.js';
import { callMonitor, runJobs } from '../../testkit/domain/monitors.js';
import { startRaces } from '../../testkit/domain/races.js';
import { password } from '../../testkit/domain/test-chat.js';
import { storeOver } from '../../testkit/store/store-over.js';

it('keeps both of two changes to the settings of contact methods', async () => {
  const { chat, slow, ann, race } = await startRaces();
  const withText = !(await chat.contactMethods.get(ann)).withText;
  await race(
    contactTables.contacts,
    async () => slow.contactMethods.update(ann, { language: 'de' }),
    async () => chat.contactMethods.update(ann, { withText }),
  );
  expect(await chat.contactMethods.get(ann)).toMatchObject({ language: 'de', withText });
});

it("doesn't bring back a canceled drill when one of its people is deleted", async () => {
  const { chat, slow, clock, ben, race } = await startRaces();
  const { admin } = chat.drills;
  await admin.setSchedule(operator, { to: ['ann', 'ben'], nextTime: clock.now + hour, intervalDays: 1 });
  await race(
    drillTables.schedule,
    async () => slow.accounts.delete(ben, { password }),
    async () => admin.setSchedule(operator, undefined),
  );
  expect((await admin.list(operator)).schedule).toBeUndefined();
});

it("doesn't report a notice as unreached that has reached somebody", async () => {
  const { context, slowContext, id: conversationId, race } = await startRaces();
  const notice = { kind: 'page-unreached', conversationId, id: 'a' } as const;
  const outcomes = new NoticeOutcomes(context);
  await race(
    noticeTables.outcome,
    async () => new NoticeOutcomes(slowContext).begin(notice, false),
    async () => outcomes.reach([{ ...notice, step: 0 } as unknown as NoticeRecord]),
  );
  expect([...(await outcomes.survey())]).toEqual([]);
});

describe('a heartbeat monitor', () => {
  const { heartbeat } = monitorTables;
  const start = async () => {
    const world = await startRaces();
    const { chat, ann, id: conversationId } = world;
    const settings = { conversationId, name: 'backup', periodSeconds: 60, graceSeconds: 60 };
    const { monitor, token } = await chat.heartbeats.create(ann, settings);
    return { ...world, token, target: { conversationId, id: monitor.id } };
  };

  it.each<[string, (node: Chat, world: Awaited<ReturnType<typeof start>>) => Promise<unknown>]>([
    ['it is called', async (node, { token }) => callMonitor(node, token)],
    [
      'it is renamed',
      async (node, { ann, target }) => node.heartbeats.update(ann, { ...target, name: 'dump' }),
    ],
    [
      'the job finds it late',
      async (node, { chat, clock, token }) => {
        await callMonitor(chat, token);
        for (let i = 0; i < 60; i += 1) {
          clock.now += 5_000;
          node.monitorJobs.uptime.since();
        }
        await runJobs(node);
      },
    ],
  ])('keeps its new URL while %s', async (_, request) => {
    const world = await start();
    const { chat, slow, ann, target, token, race } = world;
    await race(
      heartbeat,
      async () => request(slow, world),
      async () => chat.heartbeats.replaceUrl(ann, target),
    );
    expect(await reasonOf(callMonitor(chat, token))).toBe('HEARTBEAT_NOT_FOUND');
  });
});

describe('a schedule', () => {
  const layer = { people: ['ann', 'ben'], start: '2020-01-06T00:00', turnHours: 24, restrictions: [] };
  const primary = { name: 'primary', timeZone: 'UTC', layers: [layer], owners: [] };

  it('stays deleted while one of its people is deleted', async () => {
    const { chat, slow, ann, ben, race } = await startRaces();
    const { schedules, views } = chat.onCall;
    await schedules.create(actorOf(ann), primary);
    await race(
      tables.schedule,
      async () => slow.accounts.delete(ben, { password }),
      async () => schedules.delete(actorOf(ann), 'primary'),
    );
    expect(await reasonOf(views.who('primary'))).toBe('SCHEDULE_NOT_FOUND');
  });

  it('keeps its name reserved for its creator after a competing request', async () => {
    const { chat, slow, ann, ben, race } = await startRaces();
    const { schedules } = chat.onCall;
    await race(
      tables.scheduleCreator,
      async () => slow.onCall.schedules.create(actorOf(ben), primary),
      async () => schedules.create(actorOf(ann), primary),
    );
    await schedules.delete(actorOf(ann), 'primary');
    expect(await reasonOf(schedules.create(actorOf(ben), primary))).toBe('SCHEDULE_NAME_RESERVED');
  });
});

describe('the system channel', () => {
  it('stays read for an admin whom two nodes add', async () => {
    const world = await startRaces();
    const { chat, slow, race } = world;
    const olga = await joinAs(world, 'olga', 'owner');
    const open = async (node: Chat) => node.systemAlerts.open(operator);
    await race(
      tables.groupEntry,
      async () => open(slow),
      undefined,
      undefined,
      async () => {
        const { conversationId, seq } = await write(chat, olga, await open(chat), 'Hi');
        await chat.conversations.markRead(olga, { conversationId, seq });
      },
    );
    const conversationId = await open(chat);
    const { readSeq, headSeq } = await chat.conversations.get(olga, { conversationId });
    expect(readSeq).toBe(headSeq);
  });

  it('has one sender if another node creates it while this one looks for a free name', async () => {
    const { context, store } = await startRaces();
    let first: Promise<string> | undefined;
    const late = storeOver(store, {
      async read(requests, options) {
        if (requests.some((one) => 'key' in one && tables.account.has(one.key)))
          await (first ??= provideSender(context));
        return store.read(requests, options);
      },
    });
    expect(await provideSender({ ...context, store: late })).toBe(await first);
  });
});
