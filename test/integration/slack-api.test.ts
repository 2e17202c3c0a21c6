import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { ChatError } from '../../src/chat/errors/chat-error.js';
import { MessageStore } from '../../src/chat/messages/message-store.js';
import { BotClient } from '../../src/client/rpc/bot-client.js';
import { InteractionClient } from '../../src/client/rpc/interaction-client.js';
import { UrgentClient } from '../../src/client/rpc/urgent-client.js';
import { channelId } from '../../src/transport/slack/ids.js';
import { slackMethods } from '../../src/transport/slack/methods.js';
import { outcomeOf, slackWorkspace } from '../testkit/client/slack-workspace.js';

const button = { type: 'button', action_id: 'go', value: '7', text: { type: 'plain_text', text: 'Go' } };
const blocks = [{ type: 'actions', block_id: 'row', elements: [button] }];
const types = 'public_channel,private_channel,im';
const textsOf = ({ messages = [] }: { messages?: { text?: string }[] }) =>
  messages.map(({ text }) => text).join('');

describe("Slack's Web API", () => {
  it('ends a page of history within a long run of deleted messages', async () => {
    const { slack, channel, ann, id } = await slackWorkspace();
    await slack.chat.postMessage({ channel, text: 'kept' });
    for (let round = 0; round < 3; round += 1) {
      const sent = await Promise.all(
        Array.from({ length: 70 }, async () =>
          ann.client.sendMessage({
            target: { conversationId: id },
            text: 'gone',
            clientMessageId: crypto.randomUUID(),
            knownSeq: 0,
          }),
        ),
      );
      await ann.client.deleteMessages({
        conversationId: id,
        seqs: sent.map(({ seq }) => seq),
        forEveryone: true,
      });
    }
    const first = await slack.conversations.history({ channel });
    expect(first).toMatchObject({ messages: [], has_more: true });
    const cursor = first.response_metadata?.next_cursor ?? '';
    expect(textsOf(await slack.conversations.history({ channel, cursor }))).toContain('kept');
  });

  it('posts, edits, reacts, pins and deletes', async () => {
    const { slack, channel, ann, id, bot, server } = await slackWorkspace();
    expect(await slack.auth.test()).toMatchObject({ user_id: bot, user: 'app' });
    const text = `<@${ann.user}> :rocket: &lt;3 <https://a.example/?a&amp;b|log> <https://b.example/@ann_(x)>.`;
    const { ts = '' } = await slack.chat.postMessage({ channel: '#ops', text, blocks });
    const last = async () => (await slack.conversations.history({ channel, limit: 1 })).messages?.[0];
    expect(await last()).toMatchObject({ ts, text, user: bot, blocks: [{ type: 'section' }, ...blocks] });
    await slack.chat.update({ channel, ts, blocks: [] });
    expect(await last()).toMatchObject({ text });
    expect(await last()).not.toHaveProperty('blocks');
    await slack.chat.update({ channel, ts, text: `in <#${channel}>` });
    const mark = { channel, timestamp: ts, name: '+1::skin-tone-3' };
    await slack.reactions.add(mark);
    expect(await outcomeOf(slack.reactions.add(mark))).toBe('already_reacted');
    expect(await outcomeOf(slack.pins.add(mark))).toBe('restricted_action');
    await ann.client.groups.setRole({ conversationId: id, username: 'app[bot]', role: 'moderator' });
    await slack.pins.add(mark);
    expect(await outcomeOf(slack.pins.add(mark))).toBe('already_pinned');
    expect((await slack.conversations.replies({ channel, ts })).messages).toMatchObject([
      {
        text: 'in #ops',
        edited: { user: bot },
        pinned_to: [channel],
        reactions: [{ name: mark.name, count: 1, users: [bot] }],
      },
    ]);
    await slack.reactions.remove(mark);
    expect(await outcomeOf(slack.reactions.remove(mark))).toBe('no_reaction');
    const { permalink } = await slack.chat.getPermalink({ channel, message_ts: ts });
    expect(permalink).toBe(`${server.webAddress}/#/conversation/${id}/${Number(ts.slice(-6))}`);
    await slack.chat.delete({ channel, ts });
    expect(await outcomeOf(slack.chat.delete({ channel, ts }))).toBe('message_not_found');
    await slack.chat.postEphemeral({ channel, user: ann.user, text: 'psst' });
    expect(await InteractionClient.of(ann.client).listEphemeral()).toMatchObject([{ text: 'psst' }]);
    expect(textsOf(await slack.conversations.history({ channel }))).toBe('');
  });

  it('pages through history and threads', async () => {
    const { slack, channel, ann, id } = await slackWorkspace();
    const all: string[] = [];
    for (const text of 'abcde') all.push((await ann.say(id, text)).ts);
    const [ts = '', oldest = '', , latest = ''] = all;
    for (const text of 'xyz') await slack.chat.postMessage({ channel, text, thread_ts: ts });
    await slack.chat.delete({
      channel,
      ts: (await slack.chat.postMessage({ channel, text: 'gone' })).ts ?? '',
    });
    const pages = async (method: string, more: object) => {
      const found: string[] = [];
      for await (const page of slack.paginate(`conversations.${method}`, { channel, limit: 2, ...more }))
        found.push(textsOf(page as object));
      return found.join(' ').trim();
    };
    expect(await pages('history', {})).toBe('ed cb a');
    expect(await pages('history', { oldest })).toBe('dc e');
    expect(await pages('history', { oldest, latest })).toBe('c');
    expect(await pages('history', { oldest, latest, inclusive: true })).toBe('dc b');
    expect(await pages('history', { latest: '1' })).toBe('');
    expect(await pages('replies', { ts })).toBe('axy z');
    const root = await slack.conversations.history({ channel, latest: ts, inclusive: true, limit: 1 });
    expect(root.messages).toMatchObject([{ thread_ts: ts, reply_count: 3 }]);
    const { messages = [] } = await slack.conversations.replies({ channel, ts });
    expect(messages.map((one) => one.thread_ts)).toEqual([ts, ts, ts, ts]);
    expect(await pages('replies', { ts, oldest: messages[1]?.ts })).toBe('ayz');
  });

  it('creates groups, lists people and opens direct conversations', async () => {
    const { slack, ann, ben, bot } = await slackWorkspace();
    expect(await outcomeOf(slack.conversations.open({ users: ben.user }))).toBe('channel_not_found');
    const channel = (await slack.conversations.create({ name: 'incident' })).channel?.id ?? '';
    await slack.conversations.invite({ channel, users: `${ann.user},${ben.user}` });
    await slack.conversations.setTopic({ channel, topic: 'Fire' });
    const shown = { id: channel, name: 'incident', topic: { value: 'Fire' }, num_members: 3 };
    expect((await slack.conversations.join({ channel })).channel).toMatchObject(shown);
    expect((await slack.conversations.list()).channels).toMatchObject([shown]);
    const members = async (method: string) => {
      const found: unknown[] = [];
      for await (const page of slack.paginate(method, { channel, limit: 1 }))
        found.push('members' in page && page.members);
      return found.flat();
    };
    expect(await members('conversations.members')).toEqual([ann.user, bot, ben.user]);
    expect(await members('users.list')).toHaveLength(3);
    expect((await slack.users.info({ user: ben.user })).user).toMatchObject({ name: 'ben', is_bot: false });

    const direct = (await slack.conversations.open({ users: ben.user })).channel?.id ?? '';
    expect((await slack.conversations.history({ channel: direct })).messages).toEqual([]);
    const { ts = '' } = await slack.chat.postMessage({ channel: direct, text: 'a' });
    await slack.chat.postMessage({ channel: ben.user, text: 'b', thread_ts: ts });
    expect(textsOf(await slack.conversations.history({ channel: direct }))).toBe('a');
    expect(textsOf(await slack.conversations.replies({ channel: direct, ts }))).toBe('ab');
    expect((await slack.conversations.list({ types: 'im' })).channels).toMatchObject([
      { id: direct, user: ben.user },
    ]);
  });

  it('stores a post once after an unknown outcome, or with an id', async () => {
    const { slack, channel } = await slackWorkspace();
    const send = vi.spyOn(MessageStore.prototype, 'send');
    onTestFinished(() => send.mockRestore());
    send.mockImplementationOnce(async function lost(this: MessageStore, ...given) {
      await this.send(...given);
      throw new ChatError('OUTCOME_UNKNOWN');
    });
    await slack.chat.postMessage({ channel, text: 'a' });
    expect(send).toHaveBeenCalledTimes(3);
    for (const text of 'bb') await slack.apiCall('chat.postMessage', { channel, text, client_msg_id: 'one' });
    expect(textsOf(await slack.conversations.history({ channel }))).toBe('ba');
  });

  it('shows no method a conversation that the token does not reach', async () => {
    const { slack, connect, ben, bots, channel: home } = await slackWorkspace();
    const narrow = await connect('manage', 'home');
    await bots.update('app', { available: true });
    const group = async (handle: string, join: 'open' | 'invited') =>
      (
        await ben.client.groups.create({
          title: handle,
          handle,
          join,
          preview: join === 'open',
          usernames: [],
        })
      ).id;
    const [shared, open, closed] = [
      await group('secret-a', 'open'),
      await group('secret-b', 'open'),
      await group('secret-c', 'invited'),
    ];
    await BotClient.of(ben.client, shared).add('app');
    const direct = await slack.chat.postMessage({ channel: ben.user, text: 'secret' });
    const places = [
      ['home', (await ben.say(shared, 'secret')).ts, [channelId(shared), '#secret-a']],
      ['home', direct.ts, [direct.channel, ben.user]],
      ['all', (await ben.say(open, 'secret')).ts, [channelId(open), '#secret-b']],
      ['all', (await ben.say(closed, 'secret')).ts, [channelId(closed), '#secret-c']],
      ['all', direct.ts, ['C'.repeat(33), 'D'.repeat(33), '#missing']],
    ] as const;
    const withoutChannel = /^(?:apps|auth|bots|team|users)\.|\.(?:list|create|getUploadURLExternal)$/;
    for (const [reach, ts, channels] of places) {
      const client = await connect('manage', reach);
      const fields = {
        ts,
        timestamp: ts,
        message_ts: ts,
        text: 'a',
        topic: 'a',
        name: 'x',
        user: ben.user,
        users: ben.user,
        files: [{ id: 'F' }],
      };
      for (const method of [...slackMethods.keys()].filter((one) => !withoutChannel.test(one))) {
        for (const channel of channels)
          expect([
            method,
            await outcomeOf(client.apiCall(method, { ...fields, channel, channel_id: channel })),
          ]).toEqual([method, 'channel_not_found']);
      }
    }
    const seen = async (client: typeof slack) =>
      JSON.stringify([
        await client.conversations.list({ types }),
        await client.users.list({}),
        await client.chat.postMessage({
          channel: home,
          text: [shared, open, closed].map((id) => `<#${channelId(id)}>`).join(' '),
        }),
      ]);
    expect(await seen(narrow)).not.toMatch(/secret|"ben"/);
    expect(await seen(slack)).toMatch(/secret-a.*"ben".*#secret-a/);
    expect(await seen(slack)).not.toMatch(/secret-[bc]/);
    expect(await outcomeOf(narrow.conversations.create({ name: 'new' }))).toBe('missing_scope');
    expect(await outcomeOf(narrow.conversations.open({ users: ben.user }))).toBe('missing_scope');
  });

  it('applies the scope of the token to every method', async () => {
    const { connect, withToken, ann } = await slackWorkspace();
    const denied = {
      post: /^(?!auth|reactions|chat\.(?:postMessage|update|delete|getPermalink))/,
      read: /^(?:files|reactions|pins)|\.(?:post|update|delete|create|invite|set)/,
      write: /\.(?:create|invite|set)/,
    };
    for (const scope of ['post', 'read', 'write'] as const) {
      const client = await connect(scope, 'all');
      for (const method of slackMethods.keys())
        expect([scope, method, (await outcomeOf(client.apiCall(method))) === 'missing_scope']).toEqual([
          scope,
          method,
          denied[scope].test(method),
        ]);
    }
    expect(await outcomeOf(withToken(ann.token).auth.test())).toBe('not_allowed_token_type');
    expect(await outcomeOf(withToken('xoxb-1').auth.test())).toBe('invalid_auth');
    expect(await outcomeOf(withToken('').auth.test())).toBe('not_authed');
  });

  it('lets a token that only posts handle its own messages, and shows it nothing else', async () => {
    const { connect, slack, channel, ann, id } = await slackWorkspace();
    const notifier = await connect('post', 'home');
    const { ts: foreign } = await ann.say(id, 'secret');
    const posted = await notifier.chat.postMessage({ channel: '#renamed', text: `<@${ann.user}> look` });
    const { ts = '' } = posted;
    await slack.reactions.add({ channel, timestamp: ts, name: 'eyes' });
    const updated = await notifier.chat.update({ channel, ts, text: `<@${ann.user}> done` });
    expect(posted.channel).toBe(channel);
    expect(JSON.stringify([posted, updated])).not.toMatch(/eyes|\bann\b/);
    expect((await slack.conversations.history({ channel, limit: 1 })).messages).toMatchObject([
      { ts, text: `<@${ann.user}> done` },
    ]);
    expect(await outcomeOf(notifier.chat.getPermalink({ channel, message_ts: ts }))).toBe('ok');
    expect(await outcomeOf(notifier.apiCall('chat.postMessage', { channel }))).toBe('no_text');
    const fields = { channel, ts: foreign, message_ts: foreign, timestamp: foreign, text: 'a', name: 'eyes' };
    for (const method of ['chat.update', 'chat.delete', 'chat.getPermalink', 'reactions.add'])
      expect(await outcomeOf(notifier.apiCall(method, fields))).toBe('message_not_found');
  });

  it('pages for the alerts of an urgent token, and resolves them with an update', async () => {
    const { bots, withToken, channel, ann, id } = await slackWorkspace();
    for (const scope of ['post', 'write'] as const) {
      const { chat } = withToken((await bots.createToken('app', scope, '', { urgentAlerts: true })).token);
      const { ts = '' } = await chat.postMessage({ channel: '#ops', text: `[FIRING:1] ${scope}` });
      const state = async () =>
        (await UrgentClient.of(ann.client).get({ conversationId: id, seq: Number(ts.slice(-6)) })).urgent
          .state;
      expect(await state()).toBe('open');
      await chat.update({ channel, ts, text: `[RESOLVED] ${scope}` });
      expect(await state()).toBe('resolved');
    }
  });

  it("pages nobody for Grafana's image in the thread of an alert", async () => {
    const { bots, withToken, channel, ann, id } = await slackWorkspace();
    const { chat } = withToken((await bots.createToken('app', 'post', '', { urgentAlerts: true })).token);
    const attachments = [{ title: 'Hot', color: '#D63232', footer: 'Grafana v13.0.0' }];
    const { ts: alert = '' } = await chat.postMessage({ channel, attachments });
    const { ts: image = '' } = await chat.postMessage({ channel, attachments, thread_ts: alert });
    const urgentAt = async (ts: string) =>
      UrgentClient.of(ann.client).get({ conversationId: id, seq: Number(ts.slice(-6)) });
    expect((await urgentAt(alert)).urgent.state).toBe('open');
    await expect(urgentAt(image)).rejects.toThrow(/urgent/i);
  });

  it('takes only a bot that reads for part of a loop, and never refuses its alerts', async () => {
    const { slack, channel } = await slackWorkspace();
    const post = async (text: string) => outcomeOf(slack.chat.postMessage({ channel, text }));
    for (let i = 0; i < 22; i += 1) expect(await post('a')).toBe('ok');
    await slack.conversations.history({ channel });
    await expect.poll(async () => post('a')).toBe('bot_loop');
    expect(await post('[FIRING:1] Hot')).toBe('ok');
  });

  it('names what is wrong with a request', async () => {
    const { slack, channel, ann, ben, id } = await slackWorkspace();
    const { ts } = await ann.say(id, 'mine');
    const cases = [
      ['views.open', {}, 'unknown_method'],
      ['chat.postMessage', {}, 'no_text'],
      ['chat.postMessage', { blocks: '[' }, 'invalid_blocks_format'],
      ['chat.postMessage', { blocks: [7] }, 'invalid_arguments'],
      ['chat.postMessage', { text: 'a', thread_ts: `1${ts}` }, 'thread_not_found'],
      ['chat.postMessage', { text: 'a'.repeat(3_000_000) }, 'request_too_large'],
      ['chat.postEphemeral', { text: 'a', user: ben.user }, 'user_not_in_channel'],
      ['chat.update', { ts, text: 'a' }, 'cant_update_message'],
      ['chat.delete', { ts }, 'cant_delete_message'],
      ['reactions.add', { timestamp: ts, name: 'no_such_emoji' }, 'invalid_name'],
      ['conversations.create', { name: 'ops' }, 'name_taken'],
      ['conversations.create', { name: 'a b' }, 'invalid_name_specials'],
      ['conversations.invite', { users: ann.user }, 'already_in_channel'],
      ['conversations.history', { cursor: 'x' }, 'invalid_cursor'],
      ['conversations.history', { oldest: 'x' }, 'invalid_ts_oldest'],
      ['conversations.list', { limit: -1 }, 'invalid_limit'],
      ['conversations.list', { types: 'x' }, 'invalid_types'],
      ['users.info', { user: `U${'0'.repeat(32)}` }, 'user_not_found'],
      ['files.getUploadURLExternal', { filename: 'a', length: 1e14 }, 'file_upload_size_restricted'],
      ['files.completeUploadExternal', { channel_id: channel, files: [{ id: 'x' }] }, 'file_not_found'],
    ] as const;
    const outcomes: string[] = [];
    for (const [method, fields] of cases)
      outcomes.push(await outcomeOf(slack.apiCall(method, { channel, ...fields })));
    expect(outcomes).toEqual(cases.map((one) => one[2]));
  });

  it('takes JSON and GET, follows a proxy, and limits the rate', async () => {
    const {
      slack: { token = '' },
      api,
      channel,
    } = await slackWorkspace();
    const post = async (body: string) => fetch(`${api}chat.postMessage`, { method: 'POST', body });
    expect(await (await post(JSON.stringify({ token, channel, blocks }))).json()).toMatchObject({ ok: true });
    expect(await (await post('{')).json()).toEqual({ ok: false, error: 'invalid_json' });
    const headers = { 'x-forwarded-host': 'chat.example:8443', 'x-forwarded-proto': 'https' };
    expect(await (await fetch(`${api}auth.test?token=${token}`, { headers })).json()).toMatchObject({
      url: 'https://chat.example:8443/',
    });
    const change = async (agent = 'script') =>
      fetch(`${api}chat.delete?token=${token}`, { headers: { 'user-agent': agent } });
    let response = await change();
    for (let i = 0; i < 200 && response.ok; i += 1) response = await change();
    expect([response.status, response.headers.get('retry-after')]).toEqual([429, '1']);
    do response = await change('Alertmanager/0.28');
    while (response.ok);
    expect(response.status).toBe(503);
    expect(await (await post(JSON.stringify({ token, channel, blocks }))).json()).toMatchObject({ ok: true });
  });
});
