import { expect, it } from 'vitest';
import { openSocket } from '../../src/cli/session/admin-session.js';
import { AdminClient } from '../../src/client/rpc/admin-client.js';
import { SecurityClient } from '../../src/client/rpc/security-client.js';
import { startOnCallWorkspace } from '../testkit/cli/on-call-workspace.js';

const restricted = { reason: 'ON_CALL_TOKEN_RESTRICTED' };

it("can't read a message or create a token", async () => {
  const { ann, connect, server, token } = await startOnCallWorkspace();
  const job = connect();
  const { id: conversationId } = await ann.groups.create({
    title: 'ops',
    handle: 'ops',
    join: 'open',
    clientGroupId: 'a',
  });
  for (const target of [{ conversationId }, { username: 'Ben' }])
    await ann.sendMessage({ target, text: 'the secret', clientMessageId: 'a' });
  const added = await job.groups.addMembers({ conversationId, usernames: ['cleo'] });
  await ann.sendMessage({ target: { conversationId }, text: 'the secret', clientMessageId: 'b' });
  const { items } = await job.listConversations();
  const shown = [added, ...items, await job.groups.create({ title: 'ops', clientGroupId: 'a' })];
  expect(shown.filter(({ id }) => id === conversationId)).toHaveLength(3);
  expect(shown.filter(({ lastMessage, group }) => lastMessage ?? !group)).toEqual([]);
  await expect(job.getConversation({ conversationId })).rejects.toMatchObject(restricted);
  await expect(job.listMessages({ target: { conversationId } })).rejects.toMatchObject(restricted);
  await expect(SecurityClient.of(job).createOnCallToken('more')).rejects.toMatchObject(restricted);
  const request = { method: 'POST', headers: { authorization: `Bearer ${token}` } };
  const slack = await fetch(`${server.webAddress}/slack/api/conversations.list`, request);
  expect(await slack.json()).toMatchObject({ ok: false });
  const file = await fetch(`${server.webAddress}/files/a`, { headers: request.headers });
  expect(await file.text()).toContain(restricted.reason);
  expect(
    (await fetch(`${server.webAddress}/hooks/${token}`, { method: 'POST', body: '{"text":"a"}' })).status,
  ).toBe(403);
});

it('adds only people who could join by themselves', async () => {
  const { ann, connect } = await startOnCallWorkspace();
  const { groups } = connect();
  const secret = await ann.groups.create({ title: 'Secret' });
  const open = await ann.groups.create({ title: 'ops', handle: 'ops', join: 'open' });
  const direct = await ann.sendMessage({ target: { username: 'Ben' }, text: 'hi', clientMessageId: 'a' });
  await ann.groups.removeMember({ conversationId: open.id, username: 'Ben', ban: true });
  await AdminClient.of(ann).setRole({ username: 'no', role: 'guest' });
  for (const request of [
    { conversationId: secret.id, usernames: ['cleo'] },
    { conversationId: open.id, usernames: ['cleo'], allHistory: true },
    { conversationId: open.id, usernames: ['cleo', 'ben'] },
    { conversationId: open.id, usernames: ['no'] },
  ])
    await expect(groups.addMembers(request)).rejects.toMatchObject(restricted);
  await expect(
    groups.addMembers({ conversationId: direct.conversationId, usernames: ['cleo'] }),
  ).rejects.toMatchObject({ reason: 'NOT_A_GROUP' });
});

it('stays restricted when it is renamed, and ends with its account', async () => {
  const { ann, ben, server } = await startOnCallWorkspace();
  const { token, session } = await SecurityClient.of(ben).createOnCallToken('ci');
  await ben.updateSession({ sessionId: session.id, deviceName: 'laptop' });
  const job = ann.as(token);
  await expect(job.listSessions()).rejects.toMatchObject(restricted);
  const operator = await openSocket({ config: server.configPath });
  await AdminClient.of(operator.client).disable('Ben');
  await operator.close();
  await expect(job.listConversations()).rejects.toMatchObject({ reason: 'SESSION_ENDED' });
});
