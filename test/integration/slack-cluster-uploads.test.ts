import { expect, it } from 'vitest';
import { BotClient } from '../../src/client/rpc/bot-client.js';
import { clientOf, signUp } from '../testkit/client/chat-user.js';
import { slackClient } from '../testkit/client/slack-workspace.js';
import { TestCluster } from '../testkit/cluster/test-cluster.js';

it("takes each step of Slack's upload on another node, and keeps the file when that node is lost", async () => {
  const cluster = await TestCluster.start(3);
  const servers = cluster.nodes.map(({ address }) => address);
  const ann = clientOf(servers).as((await signUp(servers, 'ann')).token);
  const bots = BotClient.of(ann, (await ann.groups.create({ title: 'Night shift' })).id);
  await bots.create('app');
  const { token } = await bots.createToken('app', 'write', '');
  const filesAt = (i: number) => slackClient(cluster.node(i).webAddress, token).files;

  const { upload_url: url = '', file_id: id = '' } = await filesAt(0).getUploadURLExternal({
    filename: 'a.txt',
    length: 5,
  });
  const upload = await fetch(cluster.node(1).webAddress + new URL(url).pathname, {
    method: 'POST',
    body: 'hello',
  });
  expect(upload.status).toBe(200);
  const share = async (i: number) =>
    (await filesAt(i).completeUploadExternal({ channel_id: '#night-shift', files: [{ id }] })).files?.[0]
      ?.url_private ?? '';
  const shared = await share(2);
  expect(new URL(await share(0)).search).toBe(new URL(shared).search);

  await cluster.node(1).kill();
  const download = async () =>
    (await fetch(shared, { headers: { authorization: `Bearer ${token}` } })).text();
  await expect.poll(download, { timeout: 60_000 }).toBe('hello');
}, 180_000);
