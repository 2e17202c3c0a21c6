import { describe, expect, it } from 'vitest';
import type { UrgentTarget } from '../../src/model/content/urgent.js';
import { operator } from '../testkit/domain/admin.js';
import { FakeProviders } from '../testkit/domain/fake-providers.js';
import { membersOf, textsOf } from '../testkit/domain/group-requests.js';
import { putOnCall } from '../testkit/domain/on-call.js';
import { startPaging } from '../testkit/domain/paging-world.js';
import { any, step } from '../testkit/domain/urgent-group.js';

const primary = { ...step, afterSeconds: 0, people: [], teams: ['primary'] };
const danLater = { ...step, afterSeconds: 900 };

/** Eve is on call, gets texts, and isn't in the channel. Cat and Dan get pushes. */
async function world(join: 'open' | 'invited', schema?: number) {
  const providers = new FakeProviders();
  const all = await startPaging({ paging: providers, ...(schema && { schema }) });
  const { chat, store, ann, id } = all;
  const eve = await all.join('eve');
  await chat.groups.update(ann, { conversationId: id, join, history: 'all' });
  await chat.pagingAdmin.update(operator, { withText: true });
  const method = await chat.contactMethods.add(eve, {
    kind: 'sms',
    address: '+15550100123',
    delaySeconds: 0,
  });
  await chat.contactMethods.verify(eve, method, providers.lastCode);
  await Promise.all([all.addPhone('cat'), all.addPhone('dan'), putOnCall(store, eve)]);
  const texts = () => providers.pages.map(({ text }) => text).join('\n');
  const isMember = async () => (await membersOf(chat, ann, id)).includes('eve member');
  return { ...all, providers, eve, texts, isMember };
}

type World = Awaited<ReturnType<typeof world>>;

const ways: Record<string, (all: World) => Promise<UrgentTarget>> = {
  'a mention': async ({ send }) => send('@primary fire'),
  'the field "to"': async ({ send }) => send('fire', { content: { ...any, to: ['primary'] } }),
  async 'the first step'({ send, setPolicy }) {
    await setPolicy({ steps: [primary] });
    return send('fire');
  },
  async 'a later step'({ send, setPolicy, settle }) {
    await setPolicy({ steps: [{ ...primary, afterSeconds: 60 }] });
    const sent = await send('@cat fire');
    await settle();
    await settle(60);
    return sent;
  },
  async 'a hand-over'({ chat, cat, send, settle }) {
    const sent = await send('@cat fire');
    await settle();
    await chat.urgent.handOver(cat, { ...sent, requestId: 'r' }, 'primary');
    return sent;
  },
  async 'a shift that begins'({ store, cat, eve, send, settle }) {
    await putOnCall(store, cat);
    const sent = await send('@primary fire');
    await settle();
    await putOnCall(store, eve);
    return sent;
  },
};

describe.each(Object.entries(ways))('a person on call from outside the channel, paged by %s', (_, page) => {
  it('joins a public channel, gets the page on their phone, and can acknowledge it', async () => {
    const all = await world('open');
    const sent = await page(all);
    await expect.poll(all.texts).toContain('fire');
    await all.settle();
    await all.chat.urgent.acknowledge(all.eve, sent);
    expect(await all.summary(sent)).toMatchObject({ state: 'acknowledged', endedBy: 'eve' });
    expect((await all.timeline(sent)).join()).not.toMatch(/noRecipients|ownersPaged/);
    expect(await all.chat.notices.list(all.eve)).toEqual([]);
  });

  it('is told on their phone whom to ask about a private channel, and nothing else', async () => {
    const all = await world('invited');
    await page(all);
    await expect.poll(all.texts).toContain("You're on call for @primary. Ask ann what happened.");
    const notices = await all.chat.notices.list(all.eve);
    expect(notices).toMatchObject([{ kind: 'page-unreadable', urgent: true, count: 1, isMember: false }]);
    expect(JSON.stringify(all.providers.pages)).not.toContain(all.id);
    const seen = JSON.stringify([notices, all.providers.pages]).replaceAll(all.id, '');
    for (const secret of ['Ops', 'fire', 'ben']) expect(seen).not.toMatch(new RegExp(`\\b${secret}`));
    expect(await all.isMember()).toBe(false);
  });
});

it.each([8, 9])(
  'goes on to the next step at once, and pages the outsider once (schema %i)',
  async (schema) => {
    const { chat, eve, providers, outside, setPolicy, send, settle } = await world('invited', schema);
    await setPolicy({ steps: [primary, danLater] });
    await send('fire');
    await expect.poll(() => providers.pages.length).toBe(1);
    await settle(120);
    expect(new Set(outside.notified)).toEqual(new Set(['push dan']));
    expect(await chat.notices.list(eve)).toMatchObject([{ count: 1 }]);
  },
);

it('pages the person as soon as somebody adds them to the private channel', async () => {
  const { chat, ann, id, send, settle, texts } = await world('invited');
  await send('@primary fire');
  await settle();
  await expect.poll(texts).toContain('Ask ann');
  await chat.groups.addMembers(ann, { conversationId: id, usernames: ['eve'], allHistory: true });
  await expect.poll(texts).toContain('fire');
});

it.each<[string, string, (all: World) => Promise<unknown>]>([
  [
    'banned person',
    'Ask ann',
    async ({ chat, ann, id }) =>
      chat.groups.removeMember(ann, { conversationId: id, username: 'eve', ban: true }),
  ],
  [
    'guest',
    'Ask an admin',
    async ({ chat }) => chat.administration.setRole(operator, { username: 'eve', role: 'guest' }),
  ],
])('keeps a %s out of a public channel', async (_, advice, exclude) => {
  const all = await world('open');
  await exclude(all);
  await all.send('@primary fire');
  await expect.poll(all.texts).toContain(advice);
  expect(await all.isMember()).toBe(false);
});

it('opens no hidden history: the person joins for a new message, but not for an earlier one', async () => {
  const all = await world('open');
  const { chat, ann, eve, id, send, texts } = all;
  await chat.groups.update(ann, { conversationId: id, history: 'sinceJoining' });
  await ways['a later step']?.(all);
  await expect.poll(texts).toContain('Ask ann');
  expect(await all.isMember()).toBe(false);
  await chat.urgent.acknowledge(eve, await send('@primary flood'));
  expect((await textsOf(chat, eve, id)).join()).not.toContain('fire');
});

it('adds nobody for a preview or a refused message', async () => {
  const { chat, ben, id, send, setPolicy, isMember } = await world('open');
  const preview = await chat.messages.previewUrgent(ben, id, '@primary fire');
  expect(preview).toMatchObject({ count: 1, people: [{ username: 'eve' }] });
  await setPolicy({ senders: 'admins' });
  await expect(send('@primary fire')).rejects.toMatchObject({ reason: 'URGENT_DENIED' });
  expect(await isMember()).toBe(false);
});

it.each([
  ['open', { contact: ['eve'], absent: [], reachesNobody: false }],
  ['invited', { contact: [], absent: ['eve'], reachesNobody: true }],
] as const)('previews the policy of a channel that is %s', async (join, expected) => {
  const { chat, ann, id } = await world(join);
  expect((await chat.policyPreviews.get(ann, id, [primary])).steps).toMatchObject([expected]);
});
