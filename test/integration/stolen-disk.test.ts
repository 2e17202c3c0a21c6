// A thief has a full copy of a data folder, runs Holdfast's own code on it to make every kind of token, and tries them on
// the client ports of the original server.
import { randomBytes } from 'node:crypto';
import { cp, lstat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { assert, expect, it, onTestFinished } from 'vitest';
import { WebSocket } from 'ws';
import { eventually } from '../../harness/deadline.js';
import { BotScope } from '../../src/api/holdfast/v1/bot_pb.js';
import { LoginTickets } from '../../src/chat/auth/second-factor/login-tickets.js';
import { base32 } from '../../src/chat/auth/second-factor/totp.js';
import { SharedSecret } from '../../src/chat/auth/secrets/shared-secret.js';
import type { ChatContext } from '../../src/chat/context/chat-context.js';
import { FileLinks } from '../../src/features/messaging/files/file-links.js';
import { tables } from '../../src/chat/tables/tables.js';
import { readRange } from '../../src/chat/store-access/read-all.js';
import { readRow } from '../../src/chat/store-access/read-rows.js';
import { put } from '../../src/cluster/etcd-client/txn-operations.js';
import { etcdFolder } from '../../src/cluster/etcd-supervisor/member-flags.js';
import { acknowledgePath } from '../../src/model/push-payload.js';
import { linkPath } from '../../src/features/messaging/files/file-paths.js';
import { openLocalEtcd } from '../../src/operations/operator/local-etcd.js';
import { hashOfToken, nodePrefix, readNodeRecord } from '../../src/node/peers/node-directory.js';
import { uploadPath } from '../../src/transport/slack/file-methods.js';
import { responsePath, socketPath } from '../../src/transport/slack/socket-mode/paths.js';
import { MemberCopy } from '../../src/storage/etcd-files/member-copy.js';
import { decodeKey } from '../../src/storage/kv/key-codec.js';
import type { Moment } from '../../src/storage/kv/moment.js';
import type { Entry, KeyRange, Store } from '../../src/storage/kv/store.js';
import { LmdbMoment } from '../../src/storage/lmdb/lmdb-moment.js';
import { connect, join as joinAs, password, refusalOf } from '../testkit/client/api-client.js';
import { uploadWeb } from '../testkit/client/web-files.js';
import { ManagedCluster, succeeded } from '../testkit/cluster/managed-cluster.js';
import { StolenNode, nodeWays } from '../testkit/cluster/stolen-node.js';
import { TestCluster } from '../testkit/cluster/test-cluster.js';
import { plainHasher, silentLogger, startChat } from '../testkit/domain/test-chat.js';
import { appCode } from '../testkit/external/authenticator-app.js';
import { itLong } from '../testkit/runner/how-often.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

type Original = Pick<ServerProcess, 'address' | 'webAddress' | 'start' | 'stop'>;
type Workspace = Awaited<ReturnType<typeof populate>>;

const ways = [
  ...['session', 'session with two-factor authentication', 'download', 'upload'],
  ...['bot stream', 'bot response', 'acknowledgement', 'drill'],
];

/** Ann uses an authenticator app and is in the middle of a sign-in. She has sent Ben an urgent message and a file. */
async function populate({ address, webAddress }: Original) {
  const client = connect(address);
  const { conversations, messages, files, security, sessions, bots } = client;
  const [ann, ben] = [await joinAs(client, 'ann'), await joinAs(client, 'ben')];
  const { conversation } = await conversations.createGroup({ title: 'Ops', usernames: ['ben'] }, ann);
  const conversationId = conversation?.id ?? '';
  const target = { case: 'conversationId' as const, value: conversationId };
  const create = async (name: string) =>
    (await files.createFile({ name, size: 2n, clientFileId: name }, ann)).file?.id ?? '';
  const [fileId, emptyFileId] = [await create('sent'), await create('empty')];
  await uploadWeb(webAddress, ann, { fileId, offset: 0, bytes: Buffer.from('hi') });
  const sent = await messages.sendMessage({ target, clientMessageId: '1', fileIds: [fileId] }, ann);
  const seq = sent.message?.seq ?? 0n;
  const content = { type: { case: 'urgent' as const, value: {} } };
  await messages.sendMessage({ target, clientMessageId: '2', text: 'fire', content }, ann);
  await bots.createBot({ conversationId, name: 'helper' }, ann);
  const bot = await bots.createBotToken({ conversationId, name: 'helper', scope: BotScope.WRITE }, ann);
  const { setup } = await security.startCodes({}, ann);
  await security.confirmCodes(
    { setup: setup?.setup ?? '', code: appCode(setup?.secret ?? '', Date.now()) },
    ann,
  );
  await sessions.login({ username: 'ann', password, knowsSteps: true });
  const { path: link } = await files.createFileLink({ place: { fileId, conversationId, seq } }, ben);
  return { conversationId, seq: Number(seq), fileId, emptyFileId, link, botId: bot.token.slice(4, 26) };
}

/** Copies the folder of the stopped server, and returns all its rows once the server runs again. */
async function steal(original: Original, folder: string, open: (copy: string) => Promise<Moment>) {
  const copy = join(await temporaryFolder(), 'copy');
  await original.stop();
  await cp(folder, copy, { recursive: true, filter: async (path) => !(await lstat(path)).isSocket() });
  await original.start();
  const moment = await open(copy);
  try {
    return await readRange(moment, { start: Uint8Array.of(0), end: Uint8Array.of(255) });
  } finally {
    await moment.close();
  }
}

async function idsIn(store: Store, range: KeyRange): Promise<string[]> {
  return (await readRange(store, range)).map(({ key }) => String(decodeKey(key).at(-1)));
}

/** What the thief's own server makes of the rows. */
async function forge(rows: readonly Entry[], workspace: Workspace) {
  const { conversationId, seq, fileId, emptyFileId, botId } = workspace;
  const store = new MemoryStore();
  for (const { key, value } of rows)
    await store.commit({ checks: [], writes: [{ type: 'put', key, value }] });
  const [stolenKey] = await idsIn(store, tables.signingKey.range());
  const context: ChatContext = {
    store,
    now: Date.now,
    elapsed: Date.now,
    random: randomBytes,
    hasher: plainHasher,
    logger: silentLogger,
  };
  const { chat } = await startChat({ store, context, isMyTurn: () => false });
  const callerOf = async (accountId: string) => {
    const [sessionId = ''] = await idsIn(store, tables.session.range(accountId));
    return { accountId, sessionId };
  };
  const tickets = new LoginTickets(
    context,
    { knownPlace: async () => Promise.resolve(undefined) },
    new SharedSecret(context),
  );
  const person = async (folded: string) => {
    const account = (await readRow(store, tables.account.at(folded)))?.record;
    assert(account);
    return {
      ...(await callerOf(account.id)),
      ticket: await tickets.create({ accountId: account.id, folded }, account),
    };
  };
  const [ann, ben, bot] = [await person('ann'), await person('ben'), await callerOf(botId)];
  const factors = await readRow(store, tables.factors.at(ann.accountId));
  const { message } = await chat.urgent.get(ben, { conversationId, seq: seq + 1 });
  const links = new FileLinks(context);
  const tokens = {
    ann: ann.ticket,
    ben: ben.ticket,
    download: (await links.create(ben, { fileId, message: { conversationId, seq } })).token,
    upload: await links.createUpload(ann, emptyFileId),
    stream: await chat.botEvents.issueTicket('bot-connection', bot, []),
    response: await chat.botEvents.issueTicket('bot-response', bot, [
      'command',
      conversationId,
      ann.accountId,
    ]),
    acknowledgement: await chat.acknowledgeTokens.issue(ben.accountId, message),
    drill: await chat.drills.answers.token(ben, Date.now() + 600_000),
  };
  const each = (change: (token: string) => string) =>
    Object.fromEntries(Object.entries(tokens).map(([name, token]) => [name, change(token)])) as typeof tokens;
  const hashes = [...(await idsIn(store, tables.loginTicket.range(ann.accountId))), ann.sessionId];
  return {
    // The code that Ann has used for the setup is spent.
    code: appCode(base32(factors?.record.secret ?? new Uint8Array()), Date.now() + 30_000),
    variants: [
      tokens,
      // Without the signature.
      each((token) => token.replace(/\.[\w-]{98}$/, '')),
      // With the id of a key that the original knows.
      each((token) => token.replace(/\.[\w-]{12}(?=[\w-]{86}$)/, `.${stolenKey ?? ''}`)),
      ...hashes.map((hash) => each(() => hash)),
    ],
  };
}

async function opensSocket(url: string): Promise<boolean> {
  const socket = new WebSocket(url);
  const isOpen = await new Promise<boolean>((resolve) => {
    socket.on('open', () => resolve(true)).on('error', () => resolve(false));
  });
  socket.terminate();
  return isOpen;
}

/** The `ways` that the original lets the thief use. */
async function breakIn({ address, webAddress }: Original, rows: readonly Entry[], workspace: Workspace) {
  const { sessions } = connect(address);
  const signsIn = async (ticket: string, code = '') =>
    (await refusalOf(sessions.login({ ticket, code }))) === 'not refused';
  const accepts = async (path: string, body?: object) => {
    const post = {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    };
    const response = await fetch(webAddress + path, body && post);
    await response.arrayBuffer();
    return response.ok;
  };
  const open = new Set<string>();
  const { code, variants } = await forge(rows, workspace);
  for (const tokens of variants) {
    const outcomes = [
      await signsIn(tokens.ben),
      await signsIn(tokens.ann, code),
      await accepts(linkPath(tokens.download)),
      await accepts(uploadPath + tokens.upload, {}),
      await opensSocket(`${webAddress.replace('http', 'ws')}${socketPath}?ticket=${tokens.stream}`),
      await accepts(responsePath + tokens.response, { text: 'all clear', response_type: 'in_channel' }),
      await accepts(acknowledgePath + tokens.acknowledgement, {}),
      await accepts('/holdfast.v1.DrillService/AnswerDrill', { pushToken: tokens.drill }),
    ];
    for (const way of ways.filter((_, i) => outcomes[i])) open.add(way);
  }
  // A genuine link outlives the process that has signed it.
  expect(await accepts(workspace.link)).toBe(true);
  return [...open];
}

async function breakIntoServer(folder: string): Promise<string[]> {
  const server = await ServerProcess.start(folder);
  const workspace = await populate(server);
  const rows = await steal(server, join(folder, 'data'), async (copy) => LmdbMoment.open(copy));
  return breakIn(server, rows, workspace);
}

it("a copy of a single server's folder gives no session, file or other access", async () => {
  expect(await breakIntoServer(await temporaryFolder())).toEqual([]);
});

itLong(
  "a copy of a node's folder gives none either",
  async () => {
    const [node] = (await ManagedCluster.start(1)).nodes;
    assert(node);
    succeeded(await node.run('admin', 'registration', 'open'));
    const workspace = await populate(node);
    const rows = await steal(node, node.folder, async (copy) => MemberCopy.open(join(copy, etcdFolder)));
    expect(await breakIn(node, rows, workspace)).toEqual([]);
  },
  240_000,
);

itLong(
  'a copy of the folder of a node with `peers` gives none, although its gRPC port serves nodes',
  async () => {
    const node = (await TestCluster.start(1)).node(0);
    const workspace = await populate(node);
    let thief: StolenNode | undefined;
    const rows = await steal(node, node.dataFolder, async (copy) => {
      const files = await MemberCopy.open(join(copy, etcdFolder));
      thief = await StolenNode.read(files, node, workspace.fileId);
      return files;
    });
    assert(thief);
    expect(await breakIn(node, rows, workspace)).toEqual([]);
    for (const token of [undefined, 'made up', thief.tokenHash])
      expect(await thief.openWays(token)).toEqual(['status']);
    expect(await thief.askWebPort()).toBe(404);

    // The same requests succeed with a token that was announced, until the node puts its own back.
    const { client, close } = await openLocalEtcd(dirname(node.dataFolder), node.id);
    onTestFinished(close);
    const own = await readNodeRecord(client, node.id);
    const planted = JSON.stringify({ ...own, tokenHash: hashOfToken('announced') });
    await eventually('an announced token opens every way', async () => {
      await client.txn({ success: [put(nodePrefix + node.id, planted)] }, { deadline: 30_000 });
      return (await thief?.openWays('announced'))?.length === nodeWays.length;
    });
    await eventually(
      'the node announces its token again',
      async () => (await readNodeRecord(client, node.id))?.tokenHash === own?.tokenHash,
    );
  },
  240_000,
);
