import { describe, expect, it } from 'vitest';
import { pagerDutyEvent } from '../../src/features/integrations/webhooks/formats/pagerduty-event.js';
import type { WebhookRequest } from '../../src/features/integrations/webhooks/webhooks.js';
import { alertTables } from '../../src/features/paging/alerts/tables.js';
import { hour, minute, startBotWorld, titled } from '../testkit/domain/bots.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { dyingAfter } from '../testkit/store/faulty-store.js';

/** No node runs the job of escalations. */
const isMyTurn = () => false;

async function world(settings: { urgent?: boolean; urgentAlerts?: boolean } = {}) {
  const all = await startBotWorld({ isMyTurn });
  const { chat, ann, ben, id: conversationId, clock } = all;
  const other = await all.addBot('alerts');
  const { token } = await chat.bots.createToken(ann, {
    ...other.named,
    scope: 'post',
    label: '',
    ...settings,
  });
  const caller = await chat.sessions.authenticate(token);
  const post = async (payload: unknown, more: Omit<WebhookRequest, 'payload'> = {}) => {
    clock.now += minute / 6;
    return chat.webhooks.post(caller, { payload, ...more });
  };
  const pages = async () => {
    const seqs = Array.from({ length: 30 }, (_, at) => at + 1);
    const messages = await chat.changes.get(ann, { conversationId, seqs });
    return messages.flatMap(({ seq, content }) => (content?.type === 'urgent' ? { seq, ...content } : []));
  };
  return {
    ...all,
    other,
    caller,
    post,
    pages,
    states: async () => (await pages()).map(({ state }) => state),
    acknowledge: async () =>
      chat.urgent.acknowledge(ben, { conversationId, seq: (await pages()).at(-1)?.seq ?? 0 }),
    enqueue: async (...events: string[]) => {
      for (const one of events) await chat.webhooks.enqueue(caller, event(one));
    },
  };
}

/** `word`: an action, or the severity of a trigger. */
function event(word: string, more: object = {}) {
  const payload = { summary: 'Disk is full', source: 'db1', severity: word, ...more };
  const isTrigger = word !== 'resolve' && word !== 'acknowledge';
  return pagerDutyEvent({
    dedup_key: 'k',
    ...(isTrigger ? { event_action: 'trigger', payload } : { event_action: word }),
  });
}

describe("PagerDuty's events", () => {
  it('page once for each outage with any token, and the resolution keeps the details', async () => {
    const { enqueue, states, texts } = await world();
    await enqueue('resolve', 'acknowledge', 'critical', 'critical');
    expect(await states()).toEqual(['open']);
    await enqueue('resolve', 'resolve', 'acknowledge', 'critical');
    expect(await states()).toEqual(['resolved', 'open']);
    expect(await texts()).toEqual([
      '🟢 Resolved: *Disk is full*\nSource: db1',
      '🔴 Critical: *Disk is full*\nSource: db1',
    ]);
  });

  it('end a page by an acknowledgement, which outlasts repeats', async () => {
    const { enqueue, pages, clock } = await world();
    await enqueue('resolve', 'error', 'acknowledge', 'acknowledge');
    clock.now += 4 * hour;
    await enqueue('error');
    expect(await pages()).toMatchObject([{ state: 'acknowledged', endedBy: 'alerts[bot]' }]);
  });

  it('page when the severity rises, and not when it falls', async () => {
    const { enqueue, states, acknowledge, texts, clock } = await world({ urgent: true });
    await enqueue('info', 'warning');
    clock.now += hour;
    await enqueue('warning');
    expect(await texts()).toEqual([expect.stringContaining('Warning (no page)')]);
    expect(await states()).toEqual([]);
    for (const [i, severities] of [['error'], ['critical'], ['error', 'warning', 'error']].entries()) {
      await enqueue(...severities);
      expect((await states()).slice(i)).toEqual(['open']);
      await acknowledge();
    }
  });

  it('page when an alert joins an acknowledged group', async () => {
    const { chat, caller, enqueue, states } = await world();
    await enqueue('error', 'acknowledge');
    await chat.webhooks.enqueue(caller, event('error', { custom_details: { num_firing: '2' } }));
    expect(await states()).toEqual(['acknowledged', 'open']);
  });

  it('keep the keys of two tokens apart', async () => {
    const { chat, other, enqueue, states } = await world();
    await enqueue('error');
    for (const word of ['error', 'resolve']) await chat.webhooks.enqueue(other.caller, event(word));
    expect(await states()).toEqual(['open', 'resolved']);
  });

  it.each(['acknowledge', 'resolve'])(
    '%s the page of a trigger wherever its node has died',
    async (action) => {
      for (let commits = 0, hasDied = true; hasDied; commits += 1) {
        const { store, clock, caller, enqueue, states } = await world();
        const { chat } = await startChat({ store: dyingAfter(store, commits), clock, isMyTurn });
        hasDied = await chat.webhooks.enqueue(caller, event('error')).then(
          () => false,
          () => true,
        );
        await enqueue(action);
        expect(await states()).toEqual(commits === 0 ? [] : [`${action}d`]);
      }
    },
  );
});

describe('an urgent webhook', () => {
  it('pages for every post but repeats and resolutions', async () => {
    const { post, states } = await world({ urgent: true });
    const text = { text: 'Disk is full' };
    for (const more of [{}, {}, { requestId: '1' }, { requestId: '1' }]) await post(text, more);
    for (const title of ['[FIRING:1] Hot', '[FIRING:1] Hot', '[RESOLVED] Hot']) await post(titled(title));
    expect(await states()).toEqual(['open', 'open', 'open', 'resolved']);
  });

  it('pages for a key again only after the page has ended, and never for an edit', async () => {
    const { chat, caller, clock, post, states, acknowledge } = await world({ urgent: true });
    const report = async (text: string) => post({ text }, { key: 'disk' });
    await report('91%');
    const seq = await report('92%');
    await acknowledge();
    await report('92%');
    await chat.webhooks.edit(caller, seq, { text: 'Looking into it' });
    expect(await states()).toEqual(['acknowledged']);
    await report('93%');
    await acknowledge();
    clock.now += hour;
    await report('93%');
    expect(await states()).toEqual(['acknowledged', 'acknowledged', 'open']);
  });
});

it('a webhook for urgent alerts tells the channel once that other posts do not page', async () => {
  const { store, clock, caller, post, texts, states } = await world({ urgentAlerts: true });
  await Promise.all([post({ text: 'one' }), post({ text: 'one' })]);
  clock.now += 30 * 24 * hour;
  // As the sweep does.
  const [rows = []] = (await store.read([alertTables.post.range(caller.accountId)])).results;
  const old = rows.filter(({ value }) => alertTables.post.decode(value).time < clock.now);
  await store.commit({ checks: [], writes: old.map(({ key }) => ({ type: 'delete', key })) });
  await post({ text: 'two' });
  expect((await texts()).sort()).toEqual([
    'one',
    'one',
    'two',
    expect.stringMatching(/didn't page.*--urgent/),
  ]);
  expect(await states()).toEqual([]);
});
