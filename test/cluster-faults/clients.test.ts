// What each kind of client gets from three nodes when one of them fails.
import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { noLimits } from '../../harness/no-limits.js';
import { ConversationService } from '../../src/api/holdfast/v1/conversation_pb.js';
import { FileService } from '../../src/api/holdfast/v1/file_pb.js';
import { BotClient } from '../../src/client/rpc/bot-client.js';
import { connect } from '../../src/library/client.js';
import { openLocalEtcd } from '../../src/operations/operator/local-etcd.js';
import { NodeDirectory } from '../../src/node/peers/node-directory.js';
import { getAccount, range, sendMessage } from '../exchange/service.js';
import { logPeopleIn, objects } from '../testkit/cli/cli-people.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { login, withToken } from '../testkit/client/api-client.js';
import { clientOf, signUp } from '../testkit/client/chat-user.js';
import { libraryGroup } from '../testkit/client/library-group.js';
import { joinSurely } from '../testkit/client/patient-client.js';
import { RawExchange, exchangeTransports, frameOf } from '../testkit/client/raw-exchange.js';
import { slackClient } from '../testkit/client/slack-workspace.js';
import { untilAvailable } from '../testkit/client/until-available.js';
import { rotateWithoutLastNode } from '../testkit/cluster/secret-rotation.js';
import { sharedCluster } from '../testkit/cluster/shared-cluster.js';
import { PushService } from '../testkit/external/push-service.js';
import { itLong } from '../testkit/runner/how-often.js';
import { program } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const three = sharedCluster(3, { limits: noLimits, push: { allowed_addresses: ['127.0.0.1'] } });

it("takes each step of Slack's upload on another node, and keeps the file when that node is lost", async () => {
  const cluster = three();
  const servers = cluster.nodes.map(({ address }) => address);
  const sue = clientOf(servers).as((await signUp(servers, 'sue')).token);
  const bots = BotClient.of(sue, (await sue.groups.create({ title: 'Night shift' })).id);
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

it('a follower keeps the order of sends (G4), and without a majority refuses calls but not logins', async () => {
  const cluster = three();
  const { client } = cluster.node(0);
  const xia = await joinSurely(client, 'xia');
  const follower = cluster.node(((await cluster.leader(xia)) + 1) % 3);
  const setup = await RawExchange.open('grpc', follower, xia.headers.authorization);
  for (const name of exchangeTransports) {
    await joinSurely(client, name);
    const { conversation } = await setup.call(ConversationService.method.createGroup, {
      title: name,
      usernames: [name],
    });
    for (const target of [
      { case: 'username', value: name },
      { case: 'conversationId', value: conversation?.id ?? '' },
    ] as const) {
      const { file } = await setup.call(FileService.method.createFile, { name, clientFileId: target.value });
      // The follower knows neither this login nor the conversation's head.
      const fresh = await untilAvailable(() => login(client, 'xia'));
      const exchange = await RawExchange.open(name, follower, fresh.headers.authorization);
      const sends = range(40).map(async (i) => {
        const content = {
          text: i % 5 === 0 ? `@${name} @nobody${i}` : 'plain',
          fileIds: i === 2 ? [file?.id ?? ''] : [],
        };
        return Number(
          (await exchange.call(sendMessage, { target, clientMessageId: `${i}`, ...content })).message?.seq,
        );
      });
      const seqs = await Promise.all(sends);
      expect(seqs).toEqual(seqs.toSorted((a, b) => a - b));
      await client.sessions.logout({}, fresh);
      expect(await exchange.ended).toBe('SESSION_ENDED');
    }
  }

  await Promise.all(cluster.nodes.filter((node) => node !== follower).map((node) => node.kill()));
  const all = [setup, await RawExchange.open('websocket', follower, xia.headers.authorization)];
  for (const exchange of all) exchange.send(frameOf(1, getAccount, { username: 'xia' }));
  for (const exchange of all)
    expect([await exchange.outcome(1), await exchange.ping()]).toEqual(['STORE_UNAVAILABLE', 'OK']);
});

itLong(
  'the library moves to a node that it has discovered, and answers each message once',
  async () => {
    const cluster = three();
    const { token, say, texts } = await libraryGroup([cluster.node(1).address], 'lea');
    const bot = await connect({ servers: [cluster.node(0).webAddress], token, patience: Infinity });
    onTestFinished(() => bot.close());
    let started: Promise<unknown> | undefined;
    for await (const event of bot.events({ onConnected: () => (started ??= say('1')) })) {
      if (event.type !== 'message' || event.message.sender !== 'lea') continue;
      const { text } = event.message;
      if (text === '1') {
        await cluster.node(0).kill();
        await say('2');
        await say('3');
      }
      await bot.reply(event.message, `re ${text}`);
      if (text === '3') break;
    }
    expect(await texts()).toEqual(['1', '2', '3', 're 1', 're 2', 're 3']);
  },
  120_000,
);

itLong(
  'a watch learns the nodes, and misses and doubles nothing when the leader dies that it uses',
  async () => {
    const cluster = three();
    const home = await temporaryFolder();
    const shell = new CommandLine(home, '');
    const [any] = cluster.nodes;
    const { ann } = await logPeopleIn(shell, home, [any?.address ?? ''], ['ann']);
    const leader = await cluster.leader(withToken(ann.saved.token));
    // Ben's login knows only the node that is going to die.
    const { ben } = await logPeopleIn(shell, home, [cluster.node(leader).address], ['ben']);
    const file = join(home, 'servers', 'ben.json');
    const known = async () => (JSON.parse(await readFile(file, 'utf8')) as { servers: string[] }).servers;
    const watch = () =>
      shell.spawn(process.execPath, [program, '--as', 'ben', '--json', 'watch', '--resume']);
    const seqs = (out: string) =>
      objects(out).flatMap(({ event, seq }) => (event === 'message' ? [Number(seq)] : []));
    const first = watch();
    await first.shows('"connected"');
    const nodes = cluster.nodes.map((node) => node.address).sort();
    await eventually('the other nodes are learnt', async () => (await known()).length === 3);
    expect([...(await known())].sort()).toEqual(nodes);
    // Ann goes on saying things through the others, whatever happens.
    const others = clientOf(cluster.others(leader).map((node) => node.address)).as(ann.saved.token);
    let said = 0;
    const talk = { on: true };
    const talking = (async () => {
      while (talk.on) {
        const clientMessageId = `m${said + 1}`;
        await others.sendMessage({ target: { username: 'ben' }, text: clientMessageId, clientMessageId });
        said += 1;
      }
    })();
    const shown = async (running: typeof first, more: number) => {
      const from = said;
      await eventually(`${more} more are shown`, () => (seqs(running.out).at(-1) ?? 0) >= from + more);
    };
    await shown(first, 5);
    await cluster.node(leader).kill();
    const before = said;
    await shown(first, 5);
    expect(said).toBeGreaterThan(before);
    expect(objects(first.out).map(({ event }) => event)).toContain('reconnecting');
    await first.kill();
    const seen = seqs(first.out);
    // The next one begins with a node that works, and where the first one was killed.
    const second = watch();
    await shown(second, 5);
    talk.on = false;
    await talking;
    await eventually('the last one is shown', () => seqs(second.out).at(-1) === said);
    second.signal('SIGTERM');
    expect((await second.ended()).status).toBe(0);
    const rest = seqs(second.out);
    // Showing a message and noting that cannot be one step: a kill in between shows the last one again.
    if (rest[0] === seen.at(-1)) rest.shift();
    expect([...seen, ...rest]).toEqual(Array.from({ length: said }, (_, i) => i + 1));
    expect((await ben.run(['send', 'ann', 'still here'])).status).toBe(0);
  },
);

it("notifies of an urgent message while the program of the leader's node stands still (G14)", async () => {
  const cluster = three();
  const { client } = cluster.node(0);
  const [eva, finn] = await Promise.all([joinSurely(client, 'eva'), joinSurely(client, 'finn')]);
  const phone = (await PushService.start()).device();
  const { endpoint, key, secret, withText } = phone.subscription;
  const subscription = { endpoint, p256dh: Buffer.from(key), auth: Buffer.from(secret), withText };
  await untilAvailable(() => client.push.setPushSubscription({ subscription }, finn));
  await cluster.healthy(eva);
  const leader = cluster.node(await cluster.leader(eva));

  onTestFinished(() => leader.signal('SIGCONT'));
  leader.signal('SIGSTOP');
  await untilAvailable(() =>
    cluster.node((leader.number + 1) % 3).client.messages.sendMessage(
      {
        target: { case: 'username', value: 'finn' },
        text: 'disk full',
        clientMessageId: 'urgent',
        content: { type: { case: 'urgent', value: {} } },
      },
      eva,
    ),
  );
  await eventually('the phone is notified', () => phone.pushed.length > 0, 60_000);
  expect(phone.pushed[0]?.payload).toMatchObject({ text: 'disk full', urgent: { seq: 1 } });
}, 240_000);

itLong(
  'admin rotate-secrets works while a node is down, and names that node',
  async () => {
    const cluster = three();
    const [first, last] = [cluster.node(0), cluster.node(2)];
    const etcd = await openLocalEtcd(dirname(first.dataFolder), first.id);
    onTestFinished(etcd.close);
    const directory = new NodeDirectory(etcd.client);
    const { current: old } = await directory.secrets.read();
    const shell = new CommandLine(await temporaryFolder(), first.address);
    const { remaining } = await rotateWithoutLastNode(cluster.nodes, async () => {
      const here = ['--config', first.configPath, '--node-id', first.id];
      const { out, err } = await shell.run(['--json', 'admin', 'rotate-secrets', ...here]);
      expect(err).toBe('');
      await directory.secrets.read();
      expect(directory.secrets.accepted).not.toContainEqual(old);
      return out;
    });
    expect(remaining.slice(0, 1)).toMatchObject([
      // On a busy machine, another node can miss the request too.
      { id: 'unavailable_nodes', names: expect.arrayContaining([last.id]) as string[] },
    ]);
    await cluster.healthy(await joinSurely(last.client, 'returner'));
  },
  180_000,
);
