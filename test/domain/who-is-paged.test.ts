import { describe, expect, it } from 'vitest';
import { putOnCall } from '../testkit/domain/on-call.js';
import { startPaging } from '../testkit/domain/paging-world.js';
import { ThreadCalls } from '../testkit/domain/thread-calls.js';
import { each, step } from '../testkit/domain/urgent-group.js';

const primary = { ...step, afterSeconds: 0, people: [], teams: ['primary'] };
const danLater = { ...step, afterSeconds: 900 };

async function world() {
  const all = await startPaging();
  for (const name of ['ann', 'ben', 'cat', 'dan'] as const) await all.addPhone(name);
  const rung = () => [...new Set(all.outside.notified.map((one) => one.slice('push '.length)))].sort().join();
  return { ...all, ...(await all.addBot()), rung };
}

describe('with nobody on call', () => {
  it.each([
    ['the owners', [primary], 'fire', 'ann'],
    ['the next step', [primary, danLater], 'fire', 'dan'],
    ['the owners, if it mentions the schedule', [], '@primary fire', 'ann'],
  ])('an alert pages %s, and not the whole channel', async (_, steps, text, expected) => {
    const { store, bot, setPolicy, send, settle, rung } = await world();
    await putOnCall(store);
    await setPolicy({ steps });
    await send(text, {}, bot);
    await settle();
    expect(rung()).toBe(expected);
  });
});

describe('when the sender is on call', () => {
  async function asking() {
    const all = await world();
    await putOnCall(all.store, all.ben);
    await all.setPolicy({ steps: [primary, danLater, { ...step, afterSeconds: 1_200, people: ['ann'] }] });
    return all;
  }

  it('a request for help leaves the next step its time', async () => {
    const { send, settle, rung } = await asking();
    await send('@cat help');
    await settle();
    await settle(899);
    expect(rung()).toBe('cat');
    await settle(1);
    expect(rung()).toBe('cat,dan');
  });

  it("the next step begins at once if the colleague can't be reached", async () => {
    const { outside, send, settle, rung } = await asking();
    outside.behaviors.set('push cat', 'refuses');
    await send('@cat help');
    await settle();
    expect(rung()).toBe('dan');
  });

  it('a message that names nobody goes to the next step, and the later steps keep their distance', async () => {
    const { send, settle, rung } = await asking();
    await send('help');
    await settle();
    expect(rung()).toBe('dan');
    await settle(300);
    expect(rung()).toBe('ann,dan');
  });
});

describe('a first step at five minutes', () => {
  async function waiting() {
    const all = await world();
    await putOnCall(all.store, all.cat);
    await all.setPolicy({ steps: [{ ...primary, afterSeconds: 300 }, danLater] });
    return all;
  }

  it('waits five minutes, and reports no failure meanwhile', async () => {
    const { chat, bot, cat, send, settle, rung, timeline, summary } = await waiting();
    const sent = await send('fire', {}, bot);
    for (const seconds of [0, 120, 179]) await settle(seconds);
    expect([rung(), await timeline(sent), await chat.urgent.listPending(cat)]).toEqual(['', [], []]);
    expect(await summary(sent)).not.toHaveProperty('reachedNobody');
    await settle(1);
    await settle(599);
    expect(rung()).toBe('cat');
    await settle(1);
    expect(rung()).toBe('cat,dan');
  });

  it('begins at once when somebody escalates', async () => {
    const { chat, ben, send, settle, rung } = await waiting();
    await chat.urgent.escalate(ben, { ...(await send('fire')), requestId: 'r' });
    await settle();
    expect(rung()).toBe('cat');
  });

  it.each([
    ['mentions somebody', '@ann fire', {}, 'ann'],
    ['everyone must acknowledge', 'fire', { content: each }, 'cat'],
  ])("doesn't delay a message that %s", async (_, text, more, expected) => {
    const { send, settle, rung } = await waiting();
    await send(text, more);
    await settle();
    expect(rung()).toBe(expected);
  });
});

describe('replies to an alert', () => {
  it.each(['acknowledges', 'snoozes', 'takes over'])(
    'are unread for the person who %s it',
    async (action) => {
      const { chat, id, ann, cat, dan, send, setPolicy } = await world();
      await setPolicy({ steps: [{ ...step, afterSeconds: 0, people: ['cat', 'dan'] }] });
      const sent = await send('fire');
      if (action === 'takes over') await chat.urgent.handOver(dan, { ...sent, requestId: 'r' }, 'cat');
      if (action === 'snoozes') await chat.urgent.snooze(cat, { ...sent, requestId: 'r' }, 600);
      else await chat.urgent.acknowledge(cat, sent);
      await new ThreadCalls(chat, ann, id).answer(sent.seq, "Don't restart it");
      const unread = async (one: typeof cat) =>
        (await new ThreadCalls(chat, one, id).thread(sent.seq))?.unreadCount;
      expect([await unread(cat), await unread(dan)]).toEqual([1, 0]);
    },
  );

  it('are unread for its handler if the alert is itself a reply', async () => {
    const { chat, id, ann, cat, send } = await world();
    const asAnn = new ThreadCalls(chat, ann, id);
    const root = await asAnn.send('Deploying');
    await chat.urgent.acknowledge(cat, await send('@dan fire', { threadSeq: root.seq }));
    await asAnn.answer(root.seq, 'Rolling back');
    expect((await new ThreadCalls(chat, cat, id).thread(root.seq))?.unreadCount).toBe(1);
  });

  it("aren't unread for the readers of a message that everyone must acknowledge", async () => {
    const { chat, id, ann, cat, send } = await world();
    const sent = await send('New rules', { content: each });
    await chat.urgent.acknowledge(cat, sent);
    await new ThreadCalls(chat, ann, id).answer(sent.seq, 'Thanks');
    expect((await new ThreadCalls(chat, cat, id).thread(sent.seq))?.unreadCount).toBe(0);
  });
});
