import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import type { JsonObject, JsonValue } from '@bufbuild/protobuf';
import { expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { noLimits } from '../../harness/no-limits.js';
import { readImport } from '../../src/chat/packs/packable-import.js';
import { readConfig } from '../../src/config/config.js';
import { openMoment, openStore } from '../../src/operations/operator/open-store.js';
import type { Moment } from '../../src/storage/kv/moment.js';
import { ReleaseClient } from '../releases/release-client.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { password } from '../testkit/client/api-client.js';
import { untilAvailable } from '../testkit/client/until-available.js';
import { TestCluster } from '../testkit/cluster/test-cluster.js';
import { exportText, importText } from '../testkit/data/transfer.js';
import { itLong } from '../testkit/runner/how-often.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { countSideRows } from '../testkit/store/packed-rows.js';
import { storeOver } from '../testkit/store/store-over.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

type Request = readonly [user: string, rpc: string, request: JsonObject];

const release = join(import.meta.dirname, '..', 'releases', '0.3.0');
const packing = { keep_messages: 8, interval_seconds: 1 };
const users = ['ann', 'ben', 'cat'];
const long = 120_000;

/** Some people's requests to one server. */
class People {
  private readonly client: ReleaseClient;

  constructor(
    address: string,
    readonly tokens: Record<string, string> = {},
  ) {
    this.client = new ReleaseClient(join(release, 'api.binpb.gz'), address);
    onTestFinished(() => this.client.close());
  }

  async logIn(usernames: readonly string[]): Promise<void> {
    for (const username of usernames) {
      const login = await this.request(['', 'SessionService.Login', { username, password }]);
      this.tokens[username] = (login as { token: string }).token;
    }
  }

  async request([user, rpc, request]: Request): Promise<JsonValue> {
    return untilAvailable(() => this.client.request(rpc, request, this.tokens[user]));
  }

  /** The responses, without the times in them. */
  async all(conversationId: string, requests: readonly Request[]): Promise<unknown> {
    const responses: JsonValue[] = [];
    for (const [user, rpc, request] of requests)
      responses.push(await this.request([user, rpc, { conversationId, ...request }]));
    return JSON.parse(JSON.stringify(responses).replaceAll(/"\d{4}-[\d-]+T[\d:.]+Z"/g, '"time"'));
  }
}

async function withMoment<T>(server: ServerProcess, use: (moment: Moment) => Promise<T>): Promise<T> {
  const moment = await openMoment(readConfig(server.configPath, {}, undefined));
  try {
    return await use(moment);
  } finally {
    await moment.close();
  }
}

let sent = 0;
const send = (user: string, text: string, more: JsonObject = {}): Request => [
  user,
  'MessageService.SendMessage',
  { text, clientMessageId: `m${(sent += 1)}`, ...more },
];
const react = (user: string, seq: number, remove = false): Request => [
  user,
  'MessageService.React',
  { seq, emoji: '👍', remove },
];
const edit = (seq: number, text: string): Request => [
  'ann',
  'MessageService.EditMessage',
  { seq, text, clientEditId: text },
];
const filler = (): Request[] => Array.from({ length: 16 }, () => send('ann', 'filler'));

const history: readonly Request[] = [
  ...[send('ann', 'root @ben'), send('ann', 'other @cat'), send('ann', 'doomed')],
  ...users.flatMap((user) => [send(user, 'reply @cat', { threadSeq: 2 }), react(user, 2), react(user, 4)]),
  ...[edit(2, 'first'), edit(4, 'secret'), ...filler()],
];
const changes: readonly Request[] = [
  ...[react('ben', 2, true), react('cat', 3), edit(2, 'second'), edit(3, 'nobody')],
  ['ann', 'MessageService.DeleteMessages', { seqs: [4, 5], forEveryone: true }],
  ['ann', 'MessageService.PinMessage', { seq: 3 }],
  ['cat', 'ThreadService.FollowThread', { threadSeq: 2, leave: true }],
  send('ben', 'late reply', { threadSeq: 2 }),
];
const reads = users.flatMap((user): Request[] => [
  [user, 'ConversationService.GetConversation', {}],
  [user, 'MessageService.ListMessages', { pageSize: 100, threads: true }],
  [user, 'MessageService.ListVersions', { seq: 2 }],
  [user, 'MessageService.ListReactions', { seq: 2, emoji: '👍' }],
  [user, 'MessageService.ListPinned', {}],
  [user, 'ThreadService.ListThreads', { followed: true }],
  [user, 'ThreadService.ListAnswers', { threadSeq: 2 }],
]);

itLong.each(['running', 'restarted'])(
  'a %s cluster packs during a large import, and responds like a server without packs, also with a node dead',
  async (kind) => {
    const server = await ServerProcess.start(await temporaryFolder(), { config: { limits: noLimits } });
    const plain = new People(server.address);
    for (const username of users)
      await plain.request(['', 'AccountService.CreateAccount', { username, password }]);
    await plain.logIn(users);
    const created = await plain.request([
      'ann',
      'ConversationService.CreateGroup',
      { title: 'Ops', usernames: users.slice(1) },
    ]);
    const { id } = (created as { conversation: { id: string } }).conversation;
    await plain.all(id, history);

    const cluster = await TestCluster.start(3, { limits: noLimits, packing });
    await cluster.pagesKnowAll();
    const store = await openStore(readConfig(cluster.node(2).configPath, {}, cluster.node(2).id));
    onTestFinished(() => store.close());
    const allPacked = async (): Promise<unknown> =>
      eventually(
        'all side rows are packed',
        async () => (await countSideRows(store).catch(() => -1)) === 0,
        long,
        200,
      );
    let restarted: Promise<void> | undefined;
    const restart = async (): Promise<void> => {
      await Promise.all(cluster.nodes.map(async (node) => node.kill()));
      await Promise.all(cluster.nodes.map(async (node) => node.launch()));
      const allWait = () =>
        cluster.nodes.every(({ log }) => log.includes('waiting for a restore or import to finish'));
      await eventually('all nodes wait for the import', allWait, long);
    };
    const unfinishedUntilPacked = storeOver(store, {
      async commit(commit) {
        if (kind === 'restarted' && !restarted && (await readImport(store)) === 'packable')
          restarted ??= restart();
        await restarted;
        if (
          commit.writes.some(
            (write) => write.type === 'put' && Buffer.from(write.value).includes('\xa4done', 0, 'latin1'),
          )
        )
          await allPacked();
        return store.commit(commit);
      },
    });
    await importText(unfinishedUntilPacked, await withMoment(server, exportText), { large: 0, wait });
    expect(restarted !== undefined).toBe(kind === 'restarted');
    await Promise.all(cluster.nodes.map(async (node) => node.serving()));
    expect(await countSideRows(store)).toBe(0);

    const packed = new People(cluster.node(2).address);
    await packed.logIn(users);
    const other = new People(cluster.node(1).address, packed.tokens);
    const compareAfter = async (requests: readonly Request[]): Promise<void> => {
      for (const people of [plain, packed]) await people.all(id, requests);
      const expected = await plain.all(id, reads);
      for (const people of [packed, other]) expect(await people.all(id, reads)).toEqual(expected);
    };
    await compareAfter([]);
    await compareAfter(changes);
    await cluster.node(0).kill();
    await compareAfter(filler());
    await allPacked();
    await compareAfter([react('ben', 2), react('ann', 2, true)]);
  },
  300_000,
);

it('the rows that 0.3.0 has left beside its packs are packed, and read as they did there', async () => {
  const folder = await temporaryFolder();
  const config = join(folder, 'config.json');
  await writeFile(config, JSON.stringify({ server_data: join(folder, 'data') }));
  const restore = ['restore', join(release, 'data.backup'), config];
  expect(await new CommandLine(folder, 'localhost:1').start(restore)).toMatchObject({ status: 0 });
  const server = await ServerProcess.start(folder, { config: { packing } });
  await eventually(
    'all side rows are packed',
    async () => (await withMoment(server, countSideRows)) === 0,
    long,
    200,
  );

  const people = new People(server.address);
  await people.logIn(['ann', 'Ben']);
  const recording = JSON.parse(await readFile(join(release, 'recording.json'), 'utf8')) as {
    reads: { user: string; rpc: string; request: JsonObject; response: JsonValue }[];
  };
  // The other responses change once the scheduled message is due.
  const lasting = recording.reads.filter(({ rpc }) =>
    /Versions|Reactions|Pinned|Answers|Saved|FileService/.test(rpc),
  );
  expect(lasting).toHaveLength(7);
  for (const { user, rpc, request, response } of lasting)
    expect(await people.request([user, rpc, request]), rpc).toEqual(response);
}, 180_000);
