import { randomUUID } from 'node:crypto';
import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { BotScope, HookEvent } from '../../src/api/holdfast/v1/bot_pb.js';
import { ConversationKind, GroupJoin } from '../../src/api/holdfast/v1/conversation_pb.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { operator } from '../testkit/domain/admin.js';
import { MemoryContents } from '../testkit/domain/packs.js';
import { password } from '../testkit/domain/test-chat.js';
import { Memory, MemoryStore } from '../testkit/store/memory-store.js';
import { pageHost, startNode, type CountedNode, type Environment } from './counted-node.js';
import { routeClient, type RequestOf, type RouteClient } from './route-client.js';

const startTime = 1_700_000_000_000;
export const tomorrow = timestampFromMs(startTime + 86_400_000);
export const kinds = [ConversationKind.DIRECT, ConversationKind.GROUP];
export const data = Buffer.from('pressure: 4 bar');

export const byName = (value: string) => ({ case: 'username' as const, value });
export const byId = (value: string) => ({ case: 'conversationId' as const, value });

type Send = RequestOf<'sendMessage'> & { $typeName?: never };

export function message(target: NonNullable<Send['target']>, fields: Send = {}): Send {
  return { target, text: 'the pump runs', clientMessageId: randomUUID(), ...fields };
}

export function defined<T>(value: T | undefined): T {
  if (value === undefined) throw new Error('a response lacks a field');
  return value;
}

/** The secret at the end of a link. */
export function codeIn({ link }: { readonly link: string }): string {
  return defined(/[\w.-]+$/.exec(link)?.[0]);
}

export async function createFile(client: RouteClient): Promise<string> {
  const { file } = await client.createFile({
    name: 'log.txt',
    size: BigInt(data.length),
    clientFileId: randomUUID(),
  });
  return defined(file).id;
}

export async function uploadFile(client: RouteClient): Promise<string> {
  const fileId = await createFile(client);
  await client.upload({ fileId, data });
  return fileId;
}

export async function uploadSticker(client: RouteClient, id: string): Promise<{ place: { fileId: string } }> {
  const picture = Buffer.from('image/png');
  const kind = { type: { case: 'sticker', value: { id } } } as const;
  const { file } = await client.createFile({
    kind,
    size: BigInt(picture.length),
    clientFileId: randomUUID(),
  });
  const fileId = defined(file).id;
  await client.upload({ fileId, data: picture });
  return { place: { fileId } };
}

/**
 * A service in use. Ann owns it, and a group with Ben, Cat and a bot. She has direct conversations with Ben and Cat,
 * and blocks Eve. Dan has only an account.
 */
export async function createSeed() {
  const memory = new Memory();
  const store = new MemoryStore(memory);
  const contents = new MemoryContents();
  await raiseSchema(store);
  const node = await startNode({ store, contents, emails: [], clock: { now: startTime } });
  const client = (token: string) => routeClient(() => node, token);
  const join = async (username: string) => {
    await client('').createAccount({ username, password });
    return client('').login({ username, password });
  };
  const logins = { ann: await join('ann'), ben: await join('ben'), cat: await join('cat') };
  for (const username of ['dan', 'eve']) await join(username);
  await node.chat.administration.setRole(operator, { username: 'ann', role: 'owner' });
  const ids = await populate(client(logins.ann.token), client(logins.ben.token), client(logins.cat.token));
  await node.chat.close();
  const accountIds = Object.values(logins).map(({ account }) => defined(account).id);
  return { memory, contents, logins, ids: { ...ids, accountIds } };
}

async function populate(ann: RouteClient, ben: RouteClient, cat: RouteClient) {
  const send = async (client: RouteClient, request: Send) => {
    const { conversationId, seq } = defined((await client.sendMessage(request)).message);
    return { conversationId, seq };
  };
  const { conversation } = await ann.createGroup({
    title: 'Pumps',
    handle: 'pumps',
    join: GroupJoin.OPEN,
    usernames: ['ben', 'cat'],
  });
  const conversationId = defined(conversation).id;
  const group = byId(conversationId);
  const ownDirect = await send(ann, message(byName('ben')));
  const { resumeToken } = await ann.subscribe({ kinds, changes: true, personal: true, threads: true });
  const own = await send(ann, message(group));
  const fileId = await uploadFile(ann);
  const withFile = await send(ann, message(group, { fileIds: [fileId] }));
  const reply = await send(ben, message(group, { threadSeq: own.seq }));
  const unread = await send(ben, message(group, { text: '@ann which pump?' }));
  const unreadDirect = await send(ben, message(byName('ann')));
  await send(cat, message(byName('ann')));
  for (const place of [own, ownDirect]) {
    await ann.editMessage({ ...place, text: 'the pump stands', clientEditId: 'first' });
    await ben.react({ ...place, emoji: '👍' });
    await ben.markRead(place);
    await ann.pinMessage(place);
    await ann.saveMessage(place);
  }
  await cat.reportMessage({ ...unread, reason: 'rude' });
  await ann.reportMessage({ ...unreadDirect, reason: 'rude' });
  await ann.saveDraft({ conversationId: ownDirect.conversationId, text: 'I think' });
  await ann.scheduleMessage({ id: 'later', target: group, text: 'good morning', sendTime: tomorrow });
  await ann.block({ username: 'eve' });
  await ann.setLegalHold({ subject: byName('eve'), held: true });
  await ann.login({ username: 'ann', password, deviceName: 'phone' });
  // The first use of each of these creates a key of the service.
  await ann.getPush();
  await ann.startCodes({ pageHost });
  await ann.createFileLink({ place: { ...withFile, fileId } });
  const bot = { conversationId, name: 'monitor' };
  await ann.createBot(bot);
  const botToken = await ann.createBotToken({ ...bot, scope: BotScope.WRITE });
  const { hook } = await ann.createHook({
    ...bot,
    url: 'https://hook.example/',
    events: [HookEvent.MESSAGES],
  });
  return {
    group: { conversationId },
    thread: { conversationId, threadSeq: own.seq },
    file: { place: { ...withFile, fileId } },
    hook: { conversationId, hookId: defined(hook).id },
    invitation: defined((await ann.createInvitation({ conversationId })).invitation),
    serviceInvitation: await ann.createServiceInvitation(),
    otherSession: defined((await ann.listSessions()).sessions.find(({ current }) => !current)).id,
    own,
    ownDirect,
    reply,
    unread,
    unreadDirect,
    resumeToken,
    bot,
    botToken,
  };
}

export type Seed = Awaited<ReturnType<typeof createSeed>>;

/** One test's copy of the service. The clients call whichever node is `node`. */
export type Fixture = Seed['ids'] &
  Environment & {
    node: CountedNode;
    /** The token with which the measured call is made. At first Ann's. */
    token: string;
    readonly logins: Seed['logins'];
    readonly ann: RouteClient;
    readonly ben: RouteClient;
  };

export async function startFixture({ memory, contents, logins, ids }: Seed): Promise<Fixture> {
  const copy = new Memory();
  copy.revision = memory.revision;
  for (const key of memory.keys({ start: Buffer.of(0), end: Buffer.of(255) })) copy.put(key, memory.get(key));
  const environment = { store: new MemoryStore(copy), contents, emails: [], clock: { now: startTime } };
  const fixture: Fixture = {
    ...ids,
    ...environment,
    logins,
    node: await startNode(environment),
    token: logins.ann.token,
    ann: routeClient(() => fixture.node, logins.ann.token),
    ben: routeClient(() => fixture.node, logins.ben.token),
  };
  return fixture;
}
