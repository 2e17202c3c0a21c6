import { expect, it } from 'vitest';
import { TestBrowser } from '../testkit/browser/browser.js';
import { connect, join, refusalOf } from '../testkit/client/api-client.js';
import { startMinio } from '../testkit/external/minio.js';
import { HttpProxy } from '../testkit/network/http-proxy.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use();

it('lets people talk in a group with packed mentions, pins and threads while the bucket is silent', async () => {
  const { endpoint, bucket, accessKey, secretKey } = await (await startMinio()).newBucket();
  const proxy = await HttpProxy.start(endpoint);
  const server = await startServer({
    files: { s3: { endpoint: proxy.url, bucket, access_key: accessKey, secret_key: secretKey } },
    packing: { keep_messages: 100, interval_seconds: 1, rest_ratio: 0 },
  });
  const client = connect(server.address);
  const ann = await join(client, 'ann');
  const bensLogin = await join(client, 'ben');
  const { conversation } = await client.conversations.createGroup({ title: 'Ops', usernames: ['ben'] }, ann);
  const target = { case: 'conversationId', value: conversation.id };
  let last = 0n;
  const send = async (text: string, more = {}) => {
    const request = { target, text, clientMessageId: `${last}`, knownSeq: last, ...more };
    last = (await client.messages.sendMessage(request, ann)).message.seq;
    return last;
  };
  last = conversation.headSeq;
  await client.messages.pinMessage({ conversationId: conversation.id, seq: await send('@ben runbook') }, ann);
  while (last < 270n) await send(`old ${last}`);
  const threadSeq = await send('a question');
  while (last < 360n) await send(`reply ${last}`, { threadSeq });
  await send('the newest');
  await expect.poll(async () => (await client.cluster.getStatus({}, ann)).packs?.messages).toBe(256n);
  proxy.intercept = () => 'hang';
  const oldPage = async () => refusalOf(client.messages.listMessages({ target, afterSeq: 0n }, ann));
  expect(await oldPage()).toBe('Unavailable FILES_UNAVAILABLE');

  const ben = await browser.person();
  ben.foreseen = /503 \(FILES_UNAVAILABLE\)/;
  const { page } = ben;
  await ben.logIn(server.webAddress, 'ben');
  await page.getByRole('link', { name: /Ops/ }).click();
  const messages = page.getByRole('list', { name: 'Messages in Ops' });
  await messages.getByText('the newest').waitFor();
  // The unread messages before them are skipped, not read.
  await page.getByRole('button', { name: /new messages/ }).waitFor();
  await ben.say('Ops', 'I am here');
  await expect
    .poll(async () => (await client.messages.listMessages({ target, pageSize: 1 }, ann)).messages[0].text)
    .toBe('I am here');
  await send('good to hear');
  await messages.getByText('good to hear').waitFor();
  const listed = await client.conversations.getConversation({ target }, bensLogin);
  expect(listed.conversation).toMatchObject({ readSeq: 0n, mentionCount: 1, estimated: true });
});
