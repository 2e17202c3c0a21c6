import { create } from '@bufbuild/protobuf';
import { expect, it } from 'vitest';
import { EscalationPolicySchema } from '../../src/api/holdfast/v1/urgent_pb.js';
import { defaultPolicy, type EscalationStep } from '../../src/model/content/urgent.js';
import { encodePlain } from '../../src/wire/encode-plain.js';
import { decodePolicy } from '../../src/wire/urgent.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { login, password, startChat } from '../testkit/domain/test-chat.js';

const step = { afterSeconds: 60, people: ['ben'], teams: [], email: false };
const policy = { senders: 'admins', repeatSeconds: 30, steps: [step] } as const;

async function start(options?: Parameters<typeof startChat>[0]) {
  const { chat, store, join } = await startChat(options);
  const [ann, ben, cat] = [await join('ann'), await join('ben'), await join('cat')];
  const { id } = await chat.groups.create(ann, {
    title: 'Ops',
    usernames: ['ben', 'cat'],
    clientGroupId: '',
  });
  return { chat, store, ann, ben, cat, id, policies: chat.escalationPolicies };
}

it('lets owners set a policy and members read it, without deleted accounts', async () => {
  const { chat, ann, ben, id, policies } = await start();
  expect(await policies.get(ben, id)).toEqual(defaultPolicy);
  await expect(policies.set(ben, id, policy)).rejects.toMatchObject({ reason: 'OWNERS_ONLY' });
  await policies.set(ann, id, { ...policy, steps: [{ ...step, people: ['BEN', 'ben'] }] });
  expect(await policies.get(ben, id)).toEqual(policy);
  await chat.accounts.delete(ben, { password });
  await expect.poll(async () => (await policies.get(ann, id)).steps[0]?.people).toEqual([]);
});

it('withholds teams from a guest, who cannot name any or save the policy without them', async () => {
  const { chat, ann, id, policies } = await start();
  await chat.teams.create({ kind: 'operator', name: 'root' }, { name: 'leads', usernames: ['cat'] });
  const guest = { ...ann, guest: true } as const;
  const denied = { reason: 'ESCALATION_TEAMS_DENIED' };
  const naming = (team: string) => ({ ...policy, steps: [{ ...step, teams: [team] }] });
  await policies.set(guest, id, policy);
  for (const team of ['leads', 'none'])
    await expect(policies.set(guest, id, naming(team))).rejects.toMatchObject(denied);
  await policies.set(ann, id, naming('leads'));
  const shown = decodePolicy(
    create(EscalationPolicySchema, encodePlain(EscalationPolicySchema, await policies.get(guest, id))),
  );
  expect(shown.steps).toEqual([{ ...step, teamsWithheld: true }]);
  // An older client drops the flag, and a guest can become a member before saving.
  await expect(policies.set(guest, id, policy)).rejects.toMatchObject(denied);
  await expect(policies.set(ann, id, shown)).rejects.toMatchObject(denied);
  expect(await policies.get(ann, id)).toEqual(naming('leads'));
});

it('refuses an invalid policy and keeps the old one', async () => {
  const { ann, id, policies } = await start();
  await policies.set(ann, id, policy);
  const invalid = 'ESCALATION_POLICY_INVALID';
  const cases: [EscalationStep[], string][] = [
    [[step, step], invalid],
    [Array.from({ length: 11 }, (_, afterSeconds) => ({ ...step, afterSeconds })), invalid],
    [[{ ...step, afterSeconds: 86_401 }], invalid],
    [[{ ...step, people: [] }], invalid],
    [[{ ...step, people: ['dan'] }], 'MEMBER_NOT_FOUND'],
    [[{ ...step, teams: ['leads'] }], 'TEAM_NOT_FOUND'],
    [[{ ...step, hookId: 'none' }], 'HOOK_NOT_FOUND'],
  ];
  for (const [steps, reason] of cases)
    await expect(policies.set(ann, id, { ...policy, steps })).rejects.toMatchObject({ reason });
  await expect(policies.set(ann, id, { ...policy, repeatSeconds: 29 })).rejects.toMatchObject({
    reason: invalid,
  });
  expect(await policies.get(ann, id)).toEqual(policy);
});

it('imports policies and acknowledgements, but opens no escalation', async () => {
  const { chat, store, ann, ben, cat, id, policies } = await start();
  await policies.set(ann, id, policy);
  const { seq } = await chat.messages.send(ann, {
    target: { conversationId: id },
    text: '@ben @cat the pump stands',
    content: { type: 'urgent', mode: 'each' },
    clientMessageId: 'm',
    knownSeq: undefined,
  });
  const target = { conversationId: id, seq };
  await chat.urgent.acknowledge(ben, target);
  expect((await chat.accountFiles.own(ben, '')).text).toContain('"type":"acknowledgement"');
  expect((await chat.accountFiles.own(cat, '')).text).not.toContain('"type":"acknowledgement"');

  const copy = await openStore();
  await importText(copy, await exportText(store));
  const { chat: moved } = await startChat({ store: copy });
  const reader = await login(moved, 'cat');
  expect(await moved.escalationPolicies.get(reader, id)).toEqual(policy);
  expect(await moved.urgent.get(reader, target)).toMatchObject({
    urgent: { state: 'expired', addressedCount: 2, acknowledgedCount: 1 },
    recipients: (await chat.urgent.get(cat, target)).recipients,
  });
  expect(await moved.urgent.listPending(reader)).toEqual([]);
});
