import { once } from 'node:events';
import { expect } from 'vitest';
import { WebSocket } from 'ws';
import { noLimits } from '../../harness/no-limits.js';
import { slackMethods } from '../../src/transport/slack/methods.js';
import { slackWorkspace } from '../testkit/client/slack-workspace.js';
import { damaged, mutate, varied, type Random } from './mutator.js';
import type { Target } from './target.js';

type Envelope = {
  readonly type: string;
  readonly envelope_id: string;
  readonly payload: { readonly response_url: string };
};

const form =
  '--b\r\ncontent-disposition: form-data; name="a"\r\n\r\n1\r\n--b\r\ncontent-disposition: form-data; name="body"; filename*=utf-8\'\'a%20b\r\ncontent-type: text/plain\r\n\r\nhello\r\n--b--\r\n';
/** A token's rate would refuse further changes before they are parsed. */
const casesPerToken = 25;

/** Slack's arguments, blocks, ids, forms and frames, sent to a real server. */
export async function slackTargets(): Promise<Target[]> {
  const { server, api, ann, ben, id, channel, bots } = await slackWorkspace({ limits: noLimits });
  const newToken = async () => bots.createToken('app', 'manage', '', { reach: 'all' });
  let current = await newToken();
  let count = 0;
  const post = async (url: string, body = '', type = 'text/plain') => {
    const headers = { authorization: `Bearer ${current.token}`, 'content-type': type };
    const response = await fetch(new URL(url, api), { method: 'POST', body, headers });
    expect(response.status).toBeLessThan(500);
    const answer = (await response.json()) as Record<string, string>;
    expect(answer.error, `${url} ${body}`).not.toBe('internal_error');
    return answer;
  };
  const target = (name: string, run: (random: Random) => Promise<unknown>): Target => ({
    name,
    run: async (random) => {
      if ((count += 1) % casesPerToken === 0) {
        await bots.revokeToken('app', current.id);
        current = await newToken();
      }
      await run(random);
    },
  });
  const text = `*a* <@${ann.user}> <#${channel}> <https://a.example|b> :wave:`;
  const button = {
    type: 'button',
    action_id: 'a',
    value: 'v',
    url: 'https://a.example',
    text: { text: 'Go' },
  };
  const blocks = [{ type: 'section', block_id: 'b', text: { type: 'mrkdwn', text }, accessory: button }];
  const content = {
    text,
    blocks,
    attachments: [{ text }],
    response_type: 'ephemeral',
    replace_original: 'true',
  };
  return [
    target("Slack's methods", async (random) => {
      const { ts: root } = await ann.say(id, 'root');
      const { ts } = await post('chat.postMessage', `channel=${channel}&text=own`);
      const fields = {
        ...content,
        channel: random.pick([channel, channel, '#ops', ann.user]),
        user: ann.user,
        users: ben.user,

        ts,
        timestamp: ts,
        message_ts: ts,
        thread_ts: root,
        oldest: root,
        latest: ts,
        limit: '2',
        cursor: '',

        name: 'wave',
        topic: 'a',
        types: 'im',
        filename: 'a.txt',
        length: '5',
        client_msg_id: `m${count}`,
        files: [{ id: `F${'A'.repeat(32)}` }],
      };
      const given = varied(random, fields) ?? {};
      const pairs = Object.entries(given).map(([name, one]): [string, string] => [
        name,
        typeof one === 'string' ? one : JSON.stringify(one),
      ]);
      const body = random.pick([JSON.stringify(given), new URLSearchParams(pairs).toString()]);
      await post(random.pick([...slackMethods.keys()]), random.below(4) === 0 ? damaged(random, body) : body);
    }),
    target("Slack's uploads", async (random) => {
      const { upload_url: url = '', file_id: fileId = '' } = await post(
        'files.getUploadURLExternal',
        'filename=a&length=5',
      );
      const boundary = random.pick(['b', 'b', 'b', '"b"', '', '"', 'b'.repeat(300)]);
      await post(url, damaged(random, form), `multipart/form-data; boundary=${boundary}`);
      expect(await post(url, 'hello')).toEqual({ ok: true });
      // The number of unsent files is limited.
      await post(
        'files.completeUploadExternal',
        JSON.stringify({ channel_id: ann.user, files: [{ id: fileId }] }),
      );
    }),
    target('Socket Mode', async (random) => {
      const socket = new WebSocket((await post('apps.connections.open')).url ?? '');
      const closed = once(socket, 'close');
      const command = new Promise<Envelope>((resolve) => {
        socket.on('message', (data: Buffer) => {
          const frame = JSON.parse(data.toString()) as Envelope;
          if (frame.type === 'slash_commands') resolve(frame);
        });
      });
      await once(socket, 'message');
      await ann.say(id, '/go');
      const { envelope_id: envelopeId, payload } = await command;
      const frame = JSON.stringify({ envelope_id: envelopeId, payload: varied(random, content) });
      socket.send(random.below(2) === 0 ? frame : mutate(random, [Buffer.from(frame)]), {
        binary: random.below(2) === 0,
      });
      await post(payload.response_url, JSON.stringify(varied(random, content)));
      socket.close();
      await closed;
      expect(await (await fetch(`${server.webAddress}/metrics`)).text()).not.toContain('status="INTERNAL"');
    }),
  ];
}
