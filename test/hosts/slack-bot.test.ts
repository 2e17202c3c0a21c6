import { randomUUID } from 'node:crypto';
import { App, LogLevel } from '@slack/bolt';
import { expect, it, onTestFinished } from 'vitest';
import { freePorts } from '../../harness/free-port.js';
import { BotClient } from '../../src/client/rpc/bot-client.js';
import { InteractionClient } from '../../src/client/rpc/interaction-client.js';
import { withToken } from '../testkit/client/api-client.js';
import { clientOf, signUp } from '../testkit/client/chat-user.js';
import { readWeb } from '../testkit/client/web-files.js';
import { TestCluster } from '../testkit/cluster/test-cluster.js';
import { startNginx } from '../testkit/external/nginx.js';
import { describeOnBed } from '../testkit/hosts/test-bed.js';

const slowly = { timeout: 90_000, interval: 300 };

/** Uses the first address for as long as it answers. */
async function startProxy(addresses: readonly string[]): Promise<string> {
  const [port = 0] = await freePorts(1);
  const servers = addresses.map((url, i) => `server ${new URL(url).host} ${i > 0 ? 'backup' : ''};`);
  await startNginx(
    `upstream nodes { ${servers.join(' ')} }
    server {
      listen 127.0.0.1:${port};
      location / {
        proxy_pass http://nodes;
        proxy_next_upstream error non_idempotent;
        proxy_http_version 1.1;
        proxy_set_header Host $http_host;
        proxy_set_header Upgrade $http_upgrade;
        proxy_set_header Connection $http_connection;
      }
    }`,
    port,
  );
  return `http://127.0.0.1:${port}`;
}

/** Knows nothing of Holdfast. */
async function startBot(slackApiUrl: string, token: string) {
  const app = new App({
    token,
    appToken: token,
    socketMode: true,
    clientOptions: { slackApiUrl },
    logLevel: LogLevel.ERROR,
  });
  const seen = new Set<string>();
  const payloads: unknown[] = [];
  app.use(async ({ body, next }) => {
    payloads.push(body);
    await next();
  });
  app.message(({ message }) => {
    if (message.subtype === undefined) seen.add(message.text ?? '');
    if (message.subtype === 'message_changed' && 'text' in message.message)
      seen.add(`edit ${message.message.text}`);
    return Promise.resolve();
  });
  app.event('reaction_added', ({ event }) => {
    seen.add(`:${event.reaction}:`);
    return Promise.resolve();
  });
  app.event('app_mention', async ({ event, say }) => {
    const button = { type: 'button', action_id: 'go', text: { type: 'plain_text', text: 'Go' } } as const;
    const blocks = [{ type: 'actions', block_id: 'choice', elements: [button] }];
    await say({ text: 'Deploy?', blocks, thread_ts: event.thread_ts ?? event.ts });
  });
  app.command('/status', async ({ command, ack, respond }) => {
    await ack();
    await respond(`${command.text} is fine`);
  });
  app.action('go', async ({ ack, body, client }) => {
    await ack();
    const { user } = await client.users.info({ user: body.user.id });
    await client.files.uploadV2({
      channel_id: body.channel?.id ?? '',
      filename: 'deploy.log',
      content: `by ${user?.name}`,
    });
  });
  await app.start();
  onTestFinished(async () => {
    await app.stop();
  });
  return { app, seen, payloads };
}

describeOnBed('a bot on @slack/bolt', () => {
  it('answers, uploads, and misses no event when its node is killed behind a proxy', async () => {
    const cluster = await TestCluster.onHosts(3, {}, { delay: 15 });
    await cluster.start();
    await cluster.pagesKnowAll();
    const servers = cluster.nodes.map(({ address }) => address);
    const saved = await signUp(servers, 'ann');
    const ann = clientOf(servers, slowly.timeout).as(saved.token);
    const interactions = InteractionClient.of(ann);
    const { id: conversationId } = await ann.groups.create({ title: 'Ops', usernames: [] });
    const foreign = await ann.groups.create({ title: 'Salaries', usernames: [] });
    const bots = BotClient.of(ann, conversationId);
    await bots.create('deploy');
    const { token } = await bots.createToken('deploy', 'write', '', { reach: 'all' });
    const leader = await cluster.leader(withToken(saved.token));
    const proxy = await startProxy([0, 1, 2].map((i) => cluster.node((leader + i) % 3).webAddress));
    const { app, seen, payloads } = await startBot(`${proxy}/slack/api/`, token);
    const say = async (text: string, more: object = {}) =>
      ann.sendMessage({
        target: { conversationId },
        text,
        clientMessageId: randomUUID(),
        knownSeq: 0,
        ...more,
      });
    const sayElsewhere = async () =>
      say('Salaries, @deploy[bot]', { target: { conversationId: foreign.id } });
    const privateReplies = async () => (await interactions.listEphemeral()).map(({ text }) => text);

    await sayElsewhere();
    const { seq: threadSeq } = await say('Release 1');
    await say('@deploy[bot] please', { threadSeq });
    const question = async () =>
      (await ann.threads.listAnswers({ conversationId, threadSeq })).items.find(
        ({ text }) => text === 'Deploy?',
      );
    await expect.poll(question, slowly).toMatchObject({ content: { buttons: [{ label: 'Go' }] } });
    await say('/status web');
    await expect.poll(privateReplies, slowly).toContain('web is fine');

    // Bolt waits five seconds before it connects again.
    const texts = Array.from({ length: 10 }, (_, i) => `line ${i}`);
    const { seq } = (await question()) ?? {};
    for (const text of texts.slice(0, 3)) await say(text);
    await cluster.node(leader).kill();
    await Promise.all([
      ...texts.slice(3).map(async (text) => say(text)),
      say('in the thread', { threadSeq }),
      say('/status db'),
      sayElsewhere(),
      ann.changes.edit({ conversationId, seq: threadSeq, text: 'Release 2' }),
      ann.changes.react({ conversationId, seq: threadSeq, emoji: '🚀' }),
      interactions.press({
        conversationId,
        seq,
        buttonId: 'go',
        rowId: 'choice',
        clientPressId: randomUUID(),
      }),
    ]);
    const wanted = [...texts, 'in the thread', 'edit Release 2', ':rocket:'];
    await expect.poll(() => wanted.filter((text) => !seen.has(text)), slowly).toEqual([]);
    await expect.poll(privateReplies, slowly).toContain('db is fine');

    const upload = async () =>
      (await ann.listMessages({ target: { conversationId } })).items.find(({ files }) => files);
    await expect.poll(upload, slowly).toMatchObject({ files: [{ name: 'deploy.log' }] });
    const message = await upload();
    const place = { conversationId, seq: BigInt(message?.seq ?? 0), fileId: message?.files?.[0]?.id ?? '' };
    expect(String(await readWeb(proxy, withToken(saved.token), place))).toBe('by ann');

    const { channels } = await app.client.conversations.list({ types: 'public_channel,private_channel' });
    expect(channels).toHaveLength(1);
    expect(JSON.stringify([channels, payloads])).not.toMatch(/salaries/i);
  }, 300_000);
});
