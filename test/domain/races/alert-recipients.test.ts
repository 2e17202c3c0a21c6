// Alert recipients and delivery records. A commit is on its way while a rival completes on another node.
import { expect, it } from 'vitest';
import { tables } from '../../../src/chat/tables/tables.js';
import { noticeTables } from '../../../src/features/paging/notices/tables.js';
import { defaultPolicy } from '../../../src/model/content/urgent.js';
import { operator } from '../../testkit/domain/admin.js';
import { startRaces } from '../../testkit/domain/races.js';
import { ThreadCalls } from '../../testkit/domain/thread-calls.js';
import { any, step } from '../../testkit/domain/urgent-group.js';

it('keeps an edit of a shared policy while a channel begins to use it', async () => {
  const { chat, slow, ann, id, race } = await startRaces();
  const paging = (name: string) => ({
    name: 'production',
    owners: [],
    repeatSeconds: 3_600,
    steps: [{ ...step, people: [name] }],
  });
  await chat.sharedPolicies.set(operator, paging('ann'), 0);
  await race(
    tables.sharedPolicy,
    async () => slow.escalationPolicies.set(ann, id, { ...defaultPolicy, shared: 'production' }),
    async () => chat.sharedPolicies.set(operator, paging('ben'), 1),
  );
  expect(await chat.escalationPolicies.get(ann, id)).toMatchObject({ steps: [{ people: ['ben'] }] });
});

it("doesn't bring back a deleted schedule while noting that one of its people is disabled", async () => {
  const { chat, slow, race } = await startRaces();
  const { schedules, views } = chat.onCall;
  const layer = { people: ['ann', 'ben'], start: '2020-01-06T00:00', turnHours: 24, restrictions: [] };
  await schedules.create(operator, { name: 'primary', timeZone: 'UTC', layers: [layer], owners: [] });
  await chat.administration.disable(operator, { username: 'ben' });
  await race(
    tables.schedule,
    async () => slow.onCall.schedules.recordRoster('primary'),
    async () => schedules.delete(operator, 'primary'),
  );
  await expect(views.who('primary')).rejects.toMatchObject({ reason: 'SCHEDULE_NOT_FOUND' });
});

it("doesn't dismiss an event that a notice gets meanwhile", async () => {
  const { chat, slow, ann, id: conversationId, race } = await startRaces();
  const tell = async (id: string) =>
    chat.notices.tell([ann.accountId], { kind: 'page-unreached', conversationId, id });
  await tell('first');
  const seen = (await chat.notices.list(ann)).map(({ id }) => id);
  await race(
    noticeTables.notice,
    async () => slow.notices.dismiss(ann, seen),
    async () => tell('second'),
  );
  expect(await chat.notices.list(ann)).toMatchObject([{ count: 1 }]);
});

it('keeps no record of the deliveries of a deleted page', async () => {
  const { chat, slow, store, clock, ann, id: conversationId, race } = await startRaces();
  const page = await new ThreadCalls(chat, ann, conversationId).send('@ben fire', { content: any });
  const label = { attempt: 1, stage: 'send', step: 0, time: clock.now } as const;
  await race(
    tables.timelineEntry,
    async () =>
      slow.escalations.record(page, [{ ...label, recipient: 1, method: 'push', result: 'accepted' }]),
    async () => chat.messages.delete(ann, { conversationId, seqs: [page.seq], forEveryone: true }),
  );
  expect(await store.count(tables.timelineEntry.range(conversationId, page.seq))).toBe(0);
});
