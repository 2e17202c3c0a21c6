import { describe, expect, it } from 'vitest';
import type { Caller } from '../../src/chat/context/types.js';
import { readRow } from '../../src/chat/store-access/read-rows.js';
import { tables } from '../../src/chat/tables/tables.js';
import type { SharedPolicySettings } from '../../src/model/content/urgent.js';
import type { Commit } from '../../src/storage/kv/store.js';
import { backupText, restoreText } from '../testkit/data/backup.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { joinAs, operator } from '../testkit/domain/admin.js';
import { groupOf, membersOf } from '../testkit/domain/group-requests.js';
import { startPhones } from '../testkit/domain/phone-world.js';
import { login, password, startChat } from '../testkit/domain/test-chat.js';
import { ThreadCalls } from '../testkit/domain/thread-calls.js';
import { any, expectRefusal, step } from '../testkit/domain/urgent-group.js';
import { momentOf } from '../testkit/models/pack-twins.js';

const now = (...people: string[]) => ({ ...step, afterSeconds: 0, people });
const actor = ({ accountId }: Caller) => ({ kind: 'account', accountId, address: '' }) as const;

/** Dan owns the policy `production`, and Ann's channel uses it. */
async function start(settings: Partial<SharedPolicySettings> = {}, join: 'open' | 'invited' = 'invited') {
  const all = await startPhones();
  const { chat, ann, dan, id } = all;
  await chat.groups.update(ann, { conversationId: id, join, history: 'all' });
  await chat.teams.create(operator, { name: 'leads', usernames: ['eve'] });
  const wanted = { name: 'production', owners: [], repeatSeconds: 3_600, steps: [now('cat')], ...settings };
  const policy = await chat.sharedPolicies.set(actor(dan), wanted, 0);
  await all.setPolicy({ shared: 'production' });
  const edit = async (change: Partial<SharedPolicySettings>, by = dan, version = 1) =>
    chat.sharedPolicies.set(actor(by), { ...policy, ...change }, version);
  const remove = async (by = dan) => chat.sharedPolicies.delete(actor(by), 'production');
  return { ...all, policy, edit, remove };
}

it('shows its editors who has opted out of escalations', async () => {
  const { chat, ben, cat, dan, edit } = await start();
  await chat.quiet.update(cat, { escalations: false });
  expect(await chat.sharedPolicies.list(actor(dan))).toMatchObject([{ optedOut: ['cat'] }]);
  expect((await chat.sharedPolicies.list(actor(ben)))[0]).not.toHaveProperty('optedOut');
  expect(await edit({ steps: [now('ben')] })).not.toHaveProperty('optedOut');
});

it('pages in each of its channels, and an edit applies to later pages', async () => {
  const all = await start({ steps: [now('cat'), step] });
  const { chat, ann, ben } = all;
  const other = await chat.groups.create(
    ann,
    groupOf({ handle: 'web', usernames: ['dan', 'cat', 'ben'], clientGroupId: 'web' }),
  );
  await chat.escalationPolicies.set(ann, other.id, {
    senders: 'members',
    repeatSeconds: 120,
    steps: [],
    shared: 'Production',
  });
  const first = await all.send('fire');
  await all.expectTexts(0, 'cat');
  await all.edit({ steps: [now('dan')] });
  await new ThreadCalls(chat, ben, other.id).send('flood', { content: any });
  await all.expectTexts(0, 'cat,dan');
  expect(await all.notified(first)).toBe('cat');
  await all.expectTexts(60, 'cat,dan,dan');
});

it('repeats its steps, and leaves who may send to the channel', async () => {
  const all = await start({ repeats: 1 });
  await all.send('fire');
  await all.expectTexts(0, 'cat');
  await all.expectTexts(300, 'cat,cat');
  await all.setPolicy({ senders: 'nobody', shared: 'production' });
  await expectRefusal(all.send('flood'), 'URGENT_DENIED');
});

describe.each([
  ['by name', [now('eve')]],
  ['through a team', [{ ...now(), teams: ['leads'] }]],
  ['in a later step', [now('ann'), { ...step, people: ['eve'] }]],
])('a person outside the channel who is paged %s', (_, steps) => {
  it('joins a public channel, and can acknowledge', async () => {
    const all = await start({ steps }, 'open');
    const sent = await all.send('fire');
    await all.expectTexts(0, 'eve');
    expect(all.providers.pages[0]?.text).toContain('fire');
    await all.chat.urgent.acknowledge(all.eve, sent);
    expect(await all.summary(sent)).toMatchObject({ endedBy: 'eve' });
  });

  it("gets a text that discloses nothing of a private channel, and the channel's owners are paged and warned", async () => {
    const all = await start({ steps });
    const { chat, ann, eve, id } = all;
    const sent = await all.send('fire');
    await all.expectTexts(0, 'eve');
    const notices = await chat.notices.list(eve);
    expect(notices).toMatchObject([{ kind: 'page-unreadable' }]);
    expect(JSON.stringify([all.providers.pages, notices])).not.toMatch(/fire|\bops\b/i);
    expect(await membersOf(chat, ann, id)).not.toContain('eve member');
    expect(await all.timeline(sent)).toContain('owners: ownersPaged');
    expect((await chat.policyPreviews.get(ann, id)).steps.at(-1)).toMatchObject({
      reachesNobody: true,
      absent: ['eve'],
    });
  });
});

it("warns a channel's owners when an edit names somebody who can't read it, and shows the path", async () => {
  const { chat, ann, id, edit } = await start({ repeats: 3 });
  const warned = async () => {
    await chat.policyWatch.round();
    return (await chat.notices.list(ann)).map(({ kind }) => kind).join();
  };
  expect(await warned()).toBe('');
  await edit({ steps: [now('cat', 'eve')] });
  await expect.poll(warned).toBe('step-incomplete');
  expect((await chat.escalationPaths.list(ann, [])).paths).toMatchObject([
    {
      shared: 'production',
      repeats: 3,
      stages: [{ reach: 'phone', people: [{ username: 'eve', outside: true }, { username: 'cat' }] }],
    },
  ]);
  await chat.groups.addMembers(ann, { conversationId: id, usernames: ['eve'], allHistory: false });
  await expect.poll(warned).toBe('');
});

it('lets only its owners and admins change it, and notices a concurrent edit', async () => {
  const { chat, cat, dan, people, policy, edit, remove } = await start();
  expect(policy).toMatchObject({ owners: ['dan'], version: 1, mayEdit: true });
  expect(await chat.sharedPolicies.list(actor(cat))).toEqual([{ ...policy, mayEdit: false }]);
  await expectRefusal(edit({ owners: ['cat'] }, cat), 'SHARED_POLICY_OWNERS_ONLY');
  await expectRefusal(remove(cat), 'SHARED_POLICY_OWNERS_ONLY');
  await expectRefusal(edit({ owners: ['cat'] }, cat, 0), 'SHARED_POLICY_NAME_TAKEN');
  for (let i = 0; i < 2; i += 1)
    expect(await edit({ repeats: 1 }, people.olga)).toMatchObject({ version: 2 });
  await expectRefusal(edit({ repeats: 2 }, dan), 'SHARED_POLICY_CHANGED');
});

it('refuses bad settings', async () => {
  const all = await start();
  const { edit, addBot, setPolicy, dan } = all;
  const { hookId } = await addBot();
  await expectRefusal(edit({ name: 'two words' }, dan, 0), 'SHARED_POLICY_NAME_INVALID');
  await expectRefusal(edit({ name: 'other' }), 'SHARED_POLICY_NOT_FOUND');
  await expectRefusal(setPolicy({ shared: 'other' }), 'SHARED_POLICY_NOT_FOUND');
  for (const steps of [[], [{ ...step, hookId }]])
    await expectRefusal(edit({ steps }), 'SHARED_POLICY_INVALID');
  await expectRefusal(edit({ steps: [now('zoe')] }), 'ACCOUNT_NOT_FOUND');
  await joinAs(all, 'gus', 'guest');
  await expectRefusal(edit({ steps: [now('gus')] }), 'SHARED_POLICY_PERSON_INVALID');
  await expectRefusal(edit({ steps: [{ ...step, teams: ['none'] }] }), 'TEAM_NOT_FOUND');
  await expectRefusal(edit({ steps: [step, step] }), 'ESCALATION_POLICY_INVALID');
});

it('keeps its channels when a request sends their rules back, and is hidden from guests', async () => {
  const { chat, ann, id, setPolicy } = await start({ steps: [now('eve')], repeats: 2 });
  const policies = chat.escalationPolicies;
  const sentBack = {
    senders: 'admins',
    repeatSeconds: 3_600,
    pageAgainSeconds: 0,
    steps: [now('eve')],
  } as const;
  expect(await policies.set(ann, id, sentBack)).toMatchObject({
    senders: 'admins',
    shared: 'production',
    repeats: 2,
  });
  for (const change of [
    { steps: [] },
    { steps: [now('cat')] },
    { repeatSeconds: 60 },
    { pageAgainSeconds: 60 },
  ])
    await expectRefusal(policies.set(ann, id, { ...sentBack, ...change }), 'ESCALATION_POLICY_SHARED');
  const guest = { ...ann, guest: true } as const;
  const seen = [await policies.get(guest, id), await chat.policyPreviews.get(guest, id)];
  expect(JSON.stringify(seen)).not.toMatch(/\beve\b|production/);
  await expectRefusal(
    policies.set(guest, id, { ...sentBack, steps: [], shared: '' }),
    'ESCALATION_TEAMS_DENIED',
  );
  await expectRefusal(chat.policyPreviews.get(guest, id, 'production'), 'ESCALATION_TEAMS_DENIED');
  expect(await setPolicy({ shared: '', steps: [now('cat')] })).toMatchObject({ steps: [now('cat')] });
});

describe('a deletion', () => {
  it('is refused while a channel uses the policy', async () => {
    const { chat, setPolicy, remove } = await start();
    await expectRefusal(remove(), 'SHARED_POLICY_IN_USE');
    await setPolicy({ shared: '' });
    for (let i = 0; i < 2; i += 1) await remove();
    expect(await chat.sharedPolicies.list(operator)).toEqual([]);
  });

  /** Runs `other` just before the first commit that contains this row. */
  function before(
    { store }: Awaited<ReturnType<typeof start>>,
    key: Uint8Array,
    other: () => Promise<unknown>,
  ) {
    const commit = store.commit.bind(store);
    store.commit = async (one: Commit, options) => {
      if (one.writes.some((change) => 'key' in change && Buffer.compare(change.key, key) === 0)) {
        store.commit = commit;
        await other();
      }
      return commit(one, options);
    };
  }

  it('notices a channel that chooses the policy meanwhile', async () => {
    const all = await start();
    await all.setPolicy({ shared: '' });
    before(all, tables.sharedPolicy.key('production'), async () => all.setPolicy({ shared: 'production' }));
    await expectRefusal(all.remove(), 'SHARED_POLICY_IN_USE');
  });

  it('that comes first leaves the channel with its earlier policy', async () => {
    const all = await start();
    await all.setPolicy({ shared: '', steps: [now('dan')] });
    before(all, tables.escalationPolicy.key(all.id), all.remove);
    await expectRefusal(all.setPolicy({ shared: 'production' }), 'SHARED_POLICY_NOT_FOUND');
    expect((await readRow(all.store, tables.escalationPolicy.at(all.id)))?.record.shared).toBeUndefined();
    await all.send('fire');
    await all.expectTexts(0, 'dan');
  });
});

it("survives an export and a backup, is in a person's file, and outlasts a deleted account", async () => {
  const steps = [now('cat', 'eve'), { ...step, teams: ['leads'], email: true }];
  const { chat, store, ann, eve, id } = await start({ steps, repeats: 10, pageAgainSeconds: 600 });
  expect((await chat.accountFiles.own(eve, '')).text).toContain(
    '{"type":"shared_policy","name":"production","owner":false,"paged":true}',
  );
  await chat.accounts.delete(eve, { password });
  const expected = [
    await chat.sharedPolicies.list(operator),
    await chat.escalationPolicies.get(ann, id),
  ] as const;
  expect(expected[1]).toMatchObject({ shared: 'production', steps: [now('cat'), steps[1]] });
  const [imported, restored] = [await openStore(), await openStore()];
  await importText(imported, await exportText(store));
  await restoreText(restored, await backupText(momentOf(store)));
  for (const copy of [imported, restored]) {
    const { chat: moved } = await startChat({ store: copy });
    expect([
      await moved.sharedPolicies.list(operator),
      await moved.escalationPolicies.get(await login(moved, 'cat'), id),
    ]).toEqual(expected);
  }
});
