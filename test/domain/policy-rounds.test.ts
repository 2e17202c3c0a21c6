import { create } from '@bufbuild/protobuf';
import { describe, expect, it } from 'vitest';
import { EscalationPolicySchema } from '../../src/api/holdfast/v1/urgent_pb.js';
import type { EscalationPolicy, UrgentTarget } from '../../src/model/content/urgent.js';
import { encodePlain } from '../../src/wire/encode-plain.js';
import { decodePolicy } from '../../src/wire/urgent.js';
import { backupText, restoreText } from '../testkit/data/backup.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { operator } from '../testkit/domain/admin.js';
import { startPhones } from '../testkit/domain/phone-world.js';
import { login, startChat } from '../testkit/domain/test-chat.js';
import { each, expectRefusal, startUrgent, step } from '../testkit/domain/urgent-group.js';
import { momentOf } from '../testkit/models/pack-twins.js';

const catNow = { ...step, afterSeconds: 0, people: ['cat'] };
const onCall = { ...catNow, people: [], teams: ['primary'] };
const next = { ...step, people: [], nextIn: ['primary'] };
const twice = { repeatSeconds: 3_600, steps: [catNow, step], repeats: 2, repeatAfterSeconds: 300 };
const once = (target: UrgentTarget) => ({ ...target, requestId: 'r' });

describe('rounds', () => {
  it('text, email and call the hook again, step by step, as often as the policy says', async () => {
    const all = await startPhones();
    const { chat, ben, outside, clock, expectTexts } = all;
    await all.addAddress('dan');
    const { hookId } = await all.addBot();
    await all.setPolicy({ ...twice, steps: [catNow, { ...step, email: true, hookId }] });
    const sent = await all.send('fire');
    await expectTexts(0, 'cat');
    await expectTexts(60, 'cat,dan');
    expect((await chat.urgent.get(ben, sent)).nextRoundTime).toBe(clock.now + 300_000);
    await expectTexts(299, 'cat,dan');
    await expectTexts(1, 'cat,dan,cat');
    expect(await all.notified(sent)).toBe('cat');
    await expectTexts(60, 'cat,dan,cat,dan');
    await expectTexts(300, 'cat,dan,cat,dan,cat');
    await expectTexts(60, 'cat,dan,cat,dan,cat,dan');
    await expectTexts(1_000, 'cat,dan,cat,dan,cat,dan');
    for (const way of ['email dan', 'hook dan'])
      expect(outside.notified.filter((one) => one === way)).toHaveLength(3);
    expect(
      (await all.timeline(sent))
        .filter((line) => line.includes('Begun'))
        .join()
        .replaceAll(': stepBegun', ''),
    ).toBe('step 1,step 2,roundBegun,step 1,step 2,roundBegun,step 1,step 2');
    const { recipients, nextRoundTime } = await chat.urgent.get(ben, sent);
    expect([recipients, nextRoundTime]).toMatchObject([
      [
        { username: 'cat', step: 0 },
        { username: 'dan', step: 2 },
      ],
      undefined,
    ]);
  });

  it('ask the schedule anew, and keep the earlier people among the recipients', async () => {
    const all = await startPhones();
    await all.rotate('cat', 'dan', 'ann');
    await all.addPhone('ann');
    await all.setPolicy({ ...twice, steps: [onCall, next], repeatAfterSeconds: 3_540 });
    const sent = await all.send('fire');
    await all.expectTexts(0, 'cat');
    await all.expectTexts(60, 'cat,dan');
    await all.expectTexts(3_540, 'cat,dan,dan');
    expect(await all.notified(sent)).toBe('dan');
    await all.settle(60);
    expect(await all.notified(sent)).toBe('ann,dan');
    const { recipients } = await all.chat.urgent.get(all.ben, sent);
    expect(recipients.map(({ username }) => username)).toEqual(['cat', 'dan', 'ann']);
  });

  it("keep the first round's people among the recipients after a snooze in a later one", async () => {
    const all = await startPhones();
    const { chat, ben, cat } = all;
    await all.rotate('dan', 'ann');
    await all.addPhone('ann');
    await all.setPolicy({
      ...twice,
      steps: [catNow, { ...onCall, afterSeconds: 60 }],
      repeatAfterSeconds: 3_540,
    });
    const sent = await all.send('fire');
    await all.expectTexts(0, 'cat');
    await all.expectTexts(60, 'cat,dan');
    await all.expectTexts(3_540, 'cat,dan,cat');
    await chat.urgent.snooze(cat, once(sent), 60);
    await all.expectTexts(60, 'cat,dan,cat,cat');
    await all.settle(60);
    const { recipients } = await chat.urgent.get(ben, sent);
    expect(recipients.map(({ username }) => username)).toEqual(['cat', 'dan', 'ann']);
  });

  it('page the mentioned people again, and wait for a delayed first step', async () => {
    const all = await startPhones();
    await all.setPolicy({ ...twice, steps: [step] });
    await all.send('@cat fire');
    await all.expectTexts(0, 'cat');
    await all.expectTexts(60, 'cat,dan');
    await all.expectTexts(300, 'cat,dan,cat');
    await all.expectTexts(60, 'cat,dan,cat,dan');
  });

  it('end with an acknowledgment of a text or a notification from an earlier round', async () => {
    const all = await startPhones();
    const { chat, dan, providers } = all;
    await all.setPolicy(twice);
    const [first, second] = [await all.send('fire'), await all.send('flood')];
    await all.expectTexts(0, 'cat,cat');
    await all.expectTexts(60, 'cat,cat,dan,dan');
    const { address = '', prompt = '' } = providers.pages.findLast(({ text }) => text.includes('fire')) ?? {};
    await all.expectTexts(300, 'cat,cat,dan,dan,cat,cat');
    await chat.pagingCallbacks.smsReceived(address, prompt.replace(/\D/g, ''));
    await chat.urgent.acknowledge(dan, second, 0);
    for (const sent of [first, second])
      expect(await all.summary(sent)).toMatchObject({ state: 'acknowledged', endedBy: 'dan' });
    await all.expectTexts(1_000, 'cat,cat,dan,dan,cat,cat');
  });

  it('keep a page from expiring between them, and let it expire after the last', async () => {
    const { chat, clock, ben, send, setPolicy, summary, expire, timeline } = await startPhones({
      leads: () => false,
    });
    await setPolicy({ repeatSeconds: 30, steps: [catNow], repeats: 10, repeatAfterSeconds: 3_600 });
    const sent = await send('fire');
    const start = clock.now;
    await expire(sent);
    expect(await summary(sent)).toMatchObject({
      state: 'expired',
      endTime: start + (36_000 + 31 * 30) * 1_000,
    });
    expect((await timeline(sent, ben)).filter((line) => line === 'roundBegun')).toHaveLength(10);
    expect(await chat.escalations.list()).toEqual([]);
  });

  it("wait for the last step's delivery", async () => {
    const { chat, clock, send, setPolicy, summary } = await startUrgent();
    await setPolicy({ ...twice, steps: [step] });
    const sent = await send('@cat fire');
    clock.now += 60_000;
    const open = await chat.escalations.begin(sent);
    clock.now += 300_000;
    await chat.escalations.begin(sent);
    expect((await summary(sent)).stepsBegun).toBe(1);
    await chat.escalations.finish(sent, open?.begun.at(-1)?.number ?? 0);
    await chat.escalations.begin(sent);
    expect((await summary(sent)).stepsBegun).toBe(0);
  });

  it("don't come early if nobody is reached, and page the owners each time", async () => {
    const all = await startPhones();
    await all.addPhone('ann');
    await all.setPolicy({ ...twice, steps: [{ ...catNow, people: ['ben'] }] });
    const { bot } = await all.addBot();
    const sent = await all.send('fire', {}, bot);
    const events = async () => (await all.timeline(sent, all.ann)).filter((line) => /round|Paged/.test(line));
    await all.settle();
    expect(await events()).toEqual(['owners: ownersPaged']);
    await all.settle(300);
    expect(await events()).toEqual(['owners: ownersPaged', 'roundBegun', 'owners: ownersPaged']);
  });

  it.each(['snooze', 'handOver'] as const)('go on if nobody answers after a %s', async (action) => {
    const all = await startPhones();
    const { chat, cat, clock, expectTexts } = all;
    await all.setPolicy({ ...twice, steps: [catNow], repeatAfterSeconds: 120 });
    const sent = await all.send('fire');
    await expectTexts(0, 'cat');
    clock.now += 100_000;
    if (action === 'handOver') await chat.urgent.handOver(cat, once(sent), 'dan');
    else {
      await chat.urgent.snooze(cat, once(sent), 3_600);
      await expectTexts(3_599, 'cat');
      clock.now += 1_000;
    }
    const before = action === 'handOver' ? 'cat,dan' : 'cat,cat';
    await expect.poll(all.texted).toBe(before);
    await expectTexts(119, before);
    await all.settle(1);
    await expect
      .poll(() => all.texted().split(',').slice(2).sort().join())
      .toBe(action === 'handOver' ? 'cat,dan' : 'cat');
  });

  it('leave out people who have acknowledged a message that needs everyone', async () => {
    const all = await startPhones();
    await all.setPolicy({ ...twice, steps: [catNow] });
    const sent = await all.send('@cat @dan fire', { content: each });
    await all.settle();
    await all.chat.urgent.acknowledge(all.cat, sent);
    all.providers.sent.length = 0;
    await all.expectTexts(300, 'dan');
  });
});

describe('the next person in a rotation', () => {
  it('gets a text, and shows in the preview and the path', async () => {
    const all = await startPhones();
    const { chat, ann, id } = all;
    await all.rotate('cat', 'dan');
    await all.setPolicy({ steps: [onCall, next] });
    await all.send('fire');
    await all.expectTexts(0, 'cat');
    await all.expectTexts(60, 'cat,dan');
    expect((await chat.policyPreviews.get(ann, id)).steps[1]).toMatchObject({ contact: ['cat', 'dan'] });
    expect((await chat.escalationPaths.list(ann, [])).paths[0]?.stages[1]).toMatchObject({
      teams: [{ name: 'primary', next: true, empty: false }],
      people: [{ username: 'dan' }],
    });
  });

  it('is paged by a notice outside a private channel', async () => {
    const all = await startPhones();
    await all.chat.groups.update(all.ann, { conversationId: all.id, join: 'invited' });
    await all.rotate('cat', 'eve');
    await all.setPolicy({ steps: [onCall, next] });
    await all.send('fire');
    await all.expectTexts(0, 'cat');
    await all.expectTexts(60, 'cat,eve');
    expect(all.providers.pages[1]?.text).not.toContain('fire');
  });
});

describe('a stored policy', () => {
  async function start() {
    const all = await startUrgent();
    const layers = [{ people: ['cat'], start: '2020-01-06T09:00', turnHours: 24, restrictions: [] }];
    await all.chat.onCall.schedules.create(operator, {
      name: 'primary',
      timeZone: 'UTC',
      layers,
      owners: [],
    });
    return all;
  }
  const whole = { senders: 'members', ...twice, steps: [catNow, next] } as const;

  it('refuses bad values', async () => {
    const { chat, setPolicy } = await start();
    await chat.teams.create(operator, { name: 'leads', usernames: ['cat'] });
    for (const bad of [
      { repeats: 11 },
      { repeats: 1.5 },
      { repeatAfterSeconds: 29 },
      { repeatAfterSeconds: 86_401 },
      { steps: [] },
    ])
      await expectRefusal(setPolicy({ ...twice, ...bad }), 'ESCALATION_REPEATS_INVALID');
    await expectRefusal(
      setPolicy({ steps: [{ ...next, nextIn: ['leads'] }] }),
      'ESCALATION_NEXT_NEEDS_SCHEDULE',
    );
    await expectRefusal(setPolicy({ steps: [{ ...next, nextIn: ['none'] }] }), 'TEAM_NOT_FOUND');
  });

  it('keeps the fields that a request leaves out, and hides schedules from guests', async () => {
    const { chat, ann, id, setPolicy } = await start();
    const policies = chat.escalationPolicies;
    const overWire = (policy: EscalationPolicy) =>
      decodePolicy(create(EscalationPolicySchema, encodePlain(EscalationPolicySchema, policy)));
    expect(overWire(await setPolicy(whole))).toEqual(whole);
    expect((await policies.get({ ...ann, guest: true }, id)).steps[1]).toEqual({
      ...step,
      people: [],
      teamsWithheld: true,
    });
    expect(await setPolicy({ steps: [catNow] })).toMatchObject({
      steps: [catNow],
      repeats: 2,
      repeatAfterSeconds: 300,
    });
  });

  it('survives an export and a backup', async () => {
    const { store, id, setPolicy } = await start();
    for (const policy of [whole, { ...whole, steps: [catNow] }, { ...whole, repeats: 0 }]) {
      const saved = await setPolicy(policy);
      const [text, imported, restored] = [await exportText(store), await openStore(), await openStore()];
      await importText(imported, text);
      await restoreText(restored, await backupText(momentOf(store)));
      for (const copy of [imported, restored]) {
        const { chat } = await startChat({ store: copy });
        expect(await chat.escalationPolicies.get(await login(chat, 'cat'), id)).toEqual(saved);
      }
    }
  });
});
