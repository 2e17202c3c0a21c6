import { expect, it } from 'vitest';
import type { WebhookRequest } from '../../src/features/integrations/webhooks/webhooks.js';
import { hour, minute, startBotWorld, titled } from '../testkit/domain/bots.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { dyingAfter } from '../testkit/store/faulty-store.js';

/** No node runs the job of escalations. */
const isMyTurn = () => false;

async function world() {
  const all = await startBotWorld({ isMyTurn });
  const { chat, ann, id: conversationId, clock } = all;
  const plain = await all.addBot('alerts');
  const { token } = await chat.bots.createToken(ann, {
    ...plain.named,
    scope: 'post',
    label: '',
    urgentAlerts: true,
  });
  const caller = await chat.sessions.authenticate(token);
  const post = async (payload: unknown, more: Omit<WebhookRequest, 'payload'> = {}) => {
    clock.now += minute / 6;
    return { conversationId, seq: await chat.webhooks.post(caller, { payload, ...more }) };
  };
  /** Of all urgent messages. */
  const states = async () => {
    const seqs = Array.from({ length: 60 }, (_, at) => at + 1);
    const messages = await chat.changes.get(ann, { conversationId, seqs });
    return messages.flatMap(({ content }) => (content?.type === 'urgent' ? content.state : []));
  };
  return { ...all, plain, caller, post, states };
}

/** Alertmanager's own format. Each letter is an alert. */
function alerts(firing: string, ended = '', startsAt = '2026-01-01T00:00:00Z') {
  const listed = (hosts: string, status: string) =>
    hosts.split('').map((host) => ({ status, labels: { host }, fingerprint: host, startsAt }));
  const status = firing === '' ? 'resolved' : 'firing';
  return { status, groupKey: 'k', alerts: [...listed(firing, 'firing'), ...listed(ended, 'resolved')] };
}

it('copies, repeats and partial ends ring once; an alert that joins after the acknowledgement rings again', async () => {
  const { chat, ben, post, states } = await world();
  const [first] = await Promise.all([post(alerts('a')), post(alerts('a'))]);
  await post(alerts('ab'));
  expect(await states()).toEqual(['open']);
  await chat.urgent.acknowledge(ben, first);
  for (const payload of [alerts('ab'), alerts('a', 'b'), alerts('ab'), alerts('a')]) await post(payload);
  expect(await states()).toEqual(['acknowledged']);
  await post(alerts('ac'));
  await post(alerts('c', 'a'));
  expect(await states()).toEqual(['acknowledged', 'open']);
  await post(alerts('', 'c'));
  expect(await states()).toEqual(['acknowledged', 'resolved']);
});

it('an alert rings that joins a group whose list is truncated', async () => {
  const { chat, ben, post, states } = await world();
  await chat.urgent.acknowledge(ben, await post({ ...alerts('a'), truncatedAlerts: 1 }));
  await post({ ...alerts('a'), truncatedAlerts: 1 });
  expect(await states()).toEqual(['acknowledged']);
  await post({ ...alerts('a'), truncatedAlerts: 2 });
  expect(await states()).toEqual(['acknowledged', 'open']);
});

it("a new firing rings, and a late copy of the earlier recovery doesn't silence it", async () => {
  const { post, states } = await world();
  const later = '2026-01-02T00:00:00Z';
  for (const payload of [alerts('a'), alerts('', 'a')]) await post(payload);
  expect(await states()).toEqual(['resolved']);
  for (const payload of [alerts('a', '', later), alerts('', 'a'), alerts('a', '', later)])
    await post(payload);
  expect(await states()).toEqual(['resolved', 'open']);
  await post(alerts('', 'a', later));
  expect(await states()).toEqual(['resolved', 'resolved']);
});

it.each(['', 'key'])("alerts in Slack's format ring and resolve, with the key '%s'", async (key) => {
  const { post, states } = await world();
  for (const state of ['FIRING:1', 'FIRING:1', 'RESOLVED', 'FIRING:1'])
    await post(titled(`[${state}] Hot`), { key });
  expect(await states()).toEqual(['resolved', 'open']);
});

it('other posts and other tokens do not ring, but the repeat of a deleted alert does', async () => {
  const { chat, ann, plain, post, states } = await world();
  await post({ text: 'Deployed.' });
  await chat.webhooks.post(plain.caller, { payload: titled('[FIRING:1] Warm') });
  const { conversationId, seq } = await post(alerts('a'));
  await chat.messages.delete(ann, { conversationId, seqs: [seq], forEveryone: true });
  expect(await states()).toEqual([]);
  await post(alerts('a'));
  expect(await states()).toEqual(['open']);
});

it('the group learns of a refused urgency, and a later repeat rings', async () => {
  const { chat, clock, ann, id, post, states, texts } = await world();
  await chat.escalationPolicies.set(ann, id, { senders: 'nobody', repeatSeconds: 120, steps: [] });
  await post(alerts('a'));
  await post(alerts('a'));
  expect(await texts()).toEqual([
    expect.stringContaining('FIRING'),
    expect.stringMatching(/won't ring.*doesn't allow urgent/),
  ]);
  await chat.escalationPolicies.set(ann, id, { senders: 'admins', repeatSeconds: 120, steps: [] });
  clock.now += hour;
  await post(alerts('a'));
  expect(await states()).toEqual(['open']);
  await post(alerts('', 'a'));
  expect(await states()).toEqual(['resolved']);
});

it.each([2, 240])('a sender that reports no ends rings again after %i hours', async (hours) => {
  const { chat, clock, ben, post, states } = await world();
  await chat.urgent.acknowledge(ben, await post(titled('[FIRING:1] Hot')));
  clock.now += hours * hour;
  await post(titled('[FIRING:1] Hot'));
  expect(await states()).toEqual(['acknowledged', 'open']);
});

it('an alert rings although it has first come with an ordinary token', async () => {
  const { chat, plain, post, states } = await world();
  await chat.webhooks.post(plain.caller, { payload: titled('[FIRING:1] Hot') });
  await post(titled('[FIRING:1] Hot'));
  expect(await states()).toEqual(['open']);
});

it('an alert that has expired unacknowledged rings again', async () => {
  const { chat, clock, post, states } = await world();
  const sent = await post(alerts('a'));
  for (let open = await chat.escalations.begin(sent); open; open = await chat.escalations.begin(sent)) {
    for (const { number } of open.begun) await chat.escalations.finish(sent, number);
    clock.now += hour;
  }
  await post(alerts('a'));
  expect(await states()).toEqual(['expired', 'open']);
});

it.each([
  { senders: 'members', messages: 1, firing: ['open'], ended: ['resolved'] },
  { senders: 'nobody', messages: 2, firing: [], ended: [] },
] as const)(
  'rings or warns once, wherever a node dies (senders: $senders)',
  async ({ senders, messages, firing, ended }) => {
    for (let commits = 0, deaths = 1; deaths > 0; commits += 1) {
      const { chat, store, clock, ann, id, caller, post, states, texts } = await world();
      await chat.escalationPolicies.set(ann, id, { senders, repeatSeconds: 120, steps: [] });
      deaths = 0;
      for (const [payload, expected] of [
        [alerts('a'), firing],
        [alerts('', 'a'), ended],
      ] as const) {
        const dying = await startChat({ store: dyingAfter(store, commits), clock, isMyTurn });
        deaths += await dying.chat.webhooks.post(caller, { payload }).then(
          () => 0,
          () => 1,
        );
        await post(payload);
        expect(await states()).toEqual(expected);
        expect(await texts()).toHaveLength(messages);
      }
    }
  },
);

it('a recovery resolves an acknowledged page, and a repeat rings after a person has resolved one', async () => {
  const { chat, ben, post, states } = await world();
  await chat.urgent.resolve(ben, await post(alerts('a')));
  for (const payload of [alerts('a'), alerts('a')]) await post(payload);
  expect(await states()).toEqual(['resolved', 'open']);
  await chat.urgent.acknowledge(ben, (await chat.urgent.listPending(ben))[0] ?? expect.fail());
  await post(alerts('', 'a'));
  expect(await states()).toEqual(['resolved', 'resolved']);
});

it('a page that a newer one has replaced does not page again', async () => {
  const { chat, ann, ben, id, post } = await world();
  await chat.escalationPolicies.set(ann, id, {
    senders: 'members',
    repeatSeconds: 120,
    steps: [],
    pageAgainSeconds: 600,
  });
  await chat.urgent.acknowledge(ben, await post(alerts('a')));
  expect(await chat.reopenings.list()).toHaveLength(1);
  await post(alerts('ab'));
  expect(await chat.reopenings.list()).toEqual([]);
  expect((await chat.alertLists.unresolved(ben)).alerts).toHaveLength(1);
});
