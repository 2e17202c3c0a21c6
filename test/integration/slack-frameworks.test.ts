// What Hubot, Errbot, Slack Machine and karma bots rely on, beyond what Bolt needs.

import { App, LogLevel } from '@slack/bolt';
import { expect, it, onTestFinished } from 'vitest';
import { InteractionClient } from '../../src/client/rpc/interaction-client.js';
import { appId, slackId, teamId } from '../../src/transport/slack/ids.js';
import { outcomeOf, slackWorkspace } from '../testkit/client/slack-workspace.js';

const anyNumber: unknown = expect.any(Number);

const section = (text: string, label: string, value = 'v') => ({
  type: 'section',
  text: { type: 'mrkdwn', text },
  accessory: { type: 'button', action_id: 'go', value, text: { type: 'plain_text', text: label } },
});

it("accepts a token after Slack's prefixes", async () => {
  const { slack, withToken, api } = await slackWorkspace();
  expect(await outcomeOf(withToken(`xoxb-${slack.token}`).auth.test())).toBe('ok');
  expect(await outcomeOf(withToken(`xapp-${slack.token}`).apps.connections.open())).toBe('ok');
  expect(await (await fetch(`${api}auth.test?token=xoxb-${slack.token}`)).json()).toMatchObject({ ok: true });
});

it('describes the team and the scopes', async () => {
  const { slack, connect } = await slackWorkspace();
  const { team, response_metadata: metadata } = await slack.team.info();
  expect(team).toMatchObject({ id: teamId, domain: 'holdfast' });
  expect(metadata?.scopes).toContain('chat:write');
  const scopes = (await (await connect('read', 'home')).auth.test()).response_metadata?.scopes;
  expect(scopes).toContain('channels:history');
  expect(scopes).not.toContain('chat:write');
});

it('tells a bot its plain name, and lets no other bot pass for a person', async () => {
  const { slack, bot, bots, ann } = await slackWorkspace();
  const { user, bot_id: id = '' } = await slack.auth.test();
  expect(user).toBe('app');
  expect((await slack.bots.info({ bot: id })).bot).toMatchObject({ id, user_id: bot, name: 'app' });
  const other = slackId('B', (await bots.create('other')).accountId);
  expect((await slack.bots.info({ bot: other })).bot?.name).toBe('other[bot]');
  for (const wrong of [`B${ann.user.slice(1)}`, 'B1'])
    expect(await outcomeOf(slack.bots.info({ bot: wrong }))).toBe('bot_not_found');
});

it('has the fields that Slack never omits from users and channels', async () => {
  const { slack, ann, channel } = await slackWorkspace();
  expect((await slack.users.info({ user: ann.user })).user).toMatchObject({
    updated: anyNumber,
    is_app_user: false,
    profile: { avatar_hash: '', real_name_normalized: 'ann', display_name_normalized: 'ann', team: teamId },
  });
  const fields = { created: anyNumber, is_archived: false, is_org_shared: false };
  expect((await slack.conversations.info({ channel })).channel).toMatchObject(fields);
  expect((await slack.conversations.open({ users: ann.user })).channel).toMatchObject(fields);
});

it('gives the id of a person whose name is followed by punctuation', async () => {
  const { slack, ann, ben, id, channel } = await slackWorkspace();
  await ann.client.groups.addMembers({ conversationId: id, usernames: ['ben'] });
  await ann.say(id, '@ben++ @Ben-- @ben...So @ben-x');
  const { messages } = await slack.conversations.history({ channel, limit: 1 });
  expect(messages?.[0]?.text).toBe(`<@${ben.user}>++ <@${ben.user}>-- <@${ben.user}>...So @ben-x`);
});

it('tells equal buttons apart by their sections, if there is room', async () => {
  const { slack, channel, ann } = await slackWorkspace();
  const labels = async (...blocks: ReturnType<typeof section>[]) =>
    (await slack.chat.postMessage({ channel, text: 'Poll', blocks })).message?.blocks
      ?.slice(1)
      .map(({ elements }) => elements?.[0]?.text?.text);
  expect(
    await labels(section('*Pizza*\nhot', 'Vote'), section(`<@${ann.user}>`, 'Vote'), section('More', 'Add')),
  ).toEqual(['Vote: Pizza hot', 'Vote: @ann', 'Add']);
  const long = 'word '.repeat(50);
  expect((await labels(section(long, 'Vote'), section('b', 'Vote')))?.[0]).toMatch(/^Vote: word/);
  const full = section(long, 'Vote', 'v'.repeat(2_000));
  expect(await labels(full, full, full, full)).toEqual(['Vote', 'Vote', 'Vote', 'Vote']);
});

it('sends complete presses, commands, replies and direct mentions', async () => {
  const { connect, api, ann, id, channel, bot } = await slackWorkspace();
  const slack = await connect('write', 'all');
  const token = slack.token ?? '';
  const clientOptions = { slackApiUrl: api };
  const app = new App({ token, appToken: token, socketMode: true, clientOptions, logLevel: LogLevel.ERROR });
  const bodies: object[] = [];
  app.use(async ({ body, ack }) => {
    bodies.push(body);
    await ack?.();
  });
  await app.start();
  onTestFinished(async () => {
    await app.stop();
  });
  const expectNext = async (wanted: object) => {
    await expect.poll(() => bodies.length, { timeout: 20_000 }).toBeGreaterThan(0);
    expect.soft(bodies.shift()).toMatchObject(wanted);
  };
  const { ts } = await slack.chat.postMessage({ channel, text: 'a', blocks: [section('a', 'Go')] });
  const at = { conversationId: id, seq: Number(ts?.split('.')[1]) };
  await InteractionClient.of(ann.client).press({ ...at, buttonId: 'go', rowId: 'row0', clientPressId: 'p' });
  await expectNext({
    token: '',
    team: { domain: 'holdfast' },
    enterprise: null,
    is_enterprise_install: false,
    message: { app_id: appId },
    actions: [{ text: { emoji: true } }],
  });
  await ann.say(id, '/go');
  await expectNext({ token: '', team_domain: 'holdfast', is_enterprise_install: 'false' });
  const target = { conversationId: id };
  await ann.client.sendMessage({ target, threadSeq: at.seq, text: 'b', clientMessageId: 'b' });
  await expectNext({ event: { parent_user_id: bot } });
  await ann.client.sendMessage({ target: { username: 'app[bot]' }, text: '@app hi', clientMessageId: 'c' });
  await expectNext({ event: { text: `<@${bot}> hi` } });
});
