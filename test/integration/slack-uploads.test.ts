import { once } from 'node:events';
import { request } from 'node:http';
import { describe, expect, it } from 'vitest';
import { outcomeOf, slackWorkspace } from '../testkit/client/slack-workspace.js';

const multipart = { 'content-type': 'multipart/form-data; boundary=b' };
const part = (name: string, text: string) =>
  `--b\r\ncontent-disposition: form-data; name="${name}"\r\n\r\n${text}`;
const post = async (url: string, body: string, headers: Record<string, string> = {}) =>
  (await fetch(url, { method: 'POST', body, headers })).status;

describe("uploads through Slack's API", () => {
  it("shares the files of the official client's uploadV2", async () => {
    const { slack, channel, ann, id } = await slackWorkspace();
    const { ts } = await ann.say(id, 'Logs?');
    const file = Buffer.alloc(20_000_000, 'line\r\n--');
    await slack.files.uploadV2({
      channel_id: channel,
      thread_ts: ts,
      initial_comment: 'Here',
      file_uploads: [
        { filename: 'big.log', file },
        { filename: 'ä.txt', content: 'small' },
      ],
    });
    const [, reply] = (await slack.conversations.replies({ channel, ts })).messages ?? [];
    expect(reply).toMatchObject({ text: 'Here', files: [{ name: 'big.log' }, { name: 'ä.txt', size: 5 }] });
    const response = await fetch(reply?.files?.[0]?.url_private ?? '', {
      headers: { authorization: `Bearer ${slack.token}` },
    });
    expect(file.equals(Buffer.from(await response.arrayBuffer()))).toBe(true);
    expect(await outcomeOf(slack.files.uploadV2({ filename: 'unshared.txt', content: 'a' }))).toBe('ok');
  });

  it('refuses wrong content, takes a raw body, and shares once', async () => {
    const { slack, channel, connect, bots } = await slackWorkspace();
    const begin = async () => slack.files.getUploadURLExternal({ filename: 'a.txt', length: 5 });
    const { upload_url: url = '', file_id: id = '' } = await begin();
    const complete = async (client = slack) =>
      outcomeOf(client.files.completeUploadExternal({ channel_id: channel, files: [{ id }] }));
    expect(await post(url.slice(0, -4), 'hello')).toBe(403);
    const long = 'x'.repeat(5_000_000);
    expect(await post(url, long)).toBe(400);
    const forms = [
      '',
      'hello',
      '--b\r\ncontent',
      part('body', 'he'),
      part('other', 'he'),
      part('other', 'hello\r\n--b--'),
      part('body', `${long}\r\n--b--`),
    ];
    for (const form of forms) expect(await post(url, form, multipart)).toBe(400);
    expect(await post(url, 'hello', { 'content-type': 'multipart/form-data' })).toBe(400);
    expect(await post(url, 'he')).toBe(400);
    const abandoned = request(url, { method: 'POST', headers: multipart });
    abandoned.write(part('body', 'he'), () => void abandoned.destroy());
    await once(abandoned, 'error');
    expect(await complete()).toBe('file_incomplete');
    expect([await post(url, 'hello'), await post(url, 'hello')]).toEqual([200, 200]);
    expect(await complete(await connect('write', 'home'))).toBe('file_not_found');
    expect([await complete(), await complete()]).toEqual(['ok', 'ok']);
    const { messages = [] } = await slack.conversations.history({ channel });
    expect(messages.filter(({ files }) => files)).toMatchObject([{ text: '', files: [{ id, size: 5 }] }]);

    const { upload_url: late = '' } = await begin();
    await bots.remove('app');
    expect(await post(late, 'hello')).toBe(401);
  });
});
