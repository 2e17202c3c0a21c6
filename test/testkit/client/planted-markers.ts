// Plants a secret through every feature of an encrypted channel, and looks for it wherever a server could have put it.
// The marker `control` goes through a plain channel, and proves that each search can find something.
import { randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { base32crockford } from '@scure/base';
import { expect, onTestFinished } from 'vitest';
import { eventually } from '../../../harness/deadline.js';
import { GrpcTransports } from '../../../src/client-node/grpc-transports.js';
import { KeyFolder } from '../../../src/client-node/key-folder.js';
import { useKeyFolder } from '../../../src/client-node/node-encryption.js';
import { ChatClient } from '../../../src/client/chat-client.js';
import type { DeviceRecord } from '../../../src/client/encryption/device.js';
import { Encryption } from '../../../src/client/encryption/encryption.js';
import { grpcFileTransfer, grpcFiles } from '../../../src/client/files/grpc-file-transfer.js';
import { MemoryOutboxStorage } from '../../../src/client/outbox/outbox-storage.js';
import { BlockClient } from '../../../src/client/rpc/block-client.js';
import { MailClient } from '../../../src/client/rpc/mail-client.js';
import { PersonalClient } from '../../../src/client/rpc/personal-client.js';
import { PreviewClient } from '../../../src/client/rpc/preview-client.js';
import { PushClient } from '../../../src/client/rpc/push-client.js';
import { ReminderClient } from '../../../src/client/rpc/reminder-client.js';
import { ScheduledClient } from '../../../src/client/rpc/scheduled-client.js';
import { SearchClient } from '../../../src/client/rpc/search-client.js';
import { UrgentClient } from '../../../src/client/rpc/urgent-client.js';
import { transcript } from '../../../src/client/transcript/transcript.js';
import type { FileKind } from '../../../src/model/content/file-kind.js';
import { defaultPolicy } from '../../../src/model/content/urgent.js';
import { CommandLine } from '../cli/command-line.js';
import { ChatUser, clientOf } from './chat-user.js';
import { EncryptingDevice } from './encrypting-device.js';
import {
  decodedIn,
  filesIn,
  markersIn,
  markersInIndex,
  recording,
  unpacked,
  type Markers,
} from '../data/marker-search.js';
import { MailServer } from '../external/mail-server.js';
import { PushService } from '../external/push-service.js';
import type { ServerProcess } from '../server/server-process.js';
import { temporaryFolder } from '../temporary-folder.js';

const readable = [
  ...['text', 'edit', 'reply', 'thread', 'mention', 'link', 'urgent', 'fileName', 'history'],
  'outbox',
] as const;
const others = [
  ...[
    'fileContent',
    'voiceName',
    'voice',
    'preview',
    'query',
    'queriedName',
    'draft',
    'scheduled',
    'report',
    'forward',
  ],
  ...['title', 'laterTitle', 'poll', 'option', 'reminder', 'direct', 'control'],
] as const;
/** Random words of 24 letters, so that they can be mentioned and searched. */
const marker = Object.fromEntries(
  [...readable, ...others].map((name) => [
    name,
    String.fromCharCode(...randomBytes(24).map((one) => 97 + (one % 26))),
  ]),
) as Record<(typeof readable | typeof others)[number], string>;

const urgently = { content: { type: 'urgent', mode: 'any' } } as const;
export const debugLog = { HOLDFAST_LOG: 'debug' };

type Node = Pick<ServerProcess, 'address' | 'configPath' | 'log' | 'output' | 'stop'>;
type Deployment = {
  readonly nodes: readonly (readonly [Node, dataFolder: string])[];
  readonly flags: readonly string[];
};

async function upload(
  { client }: EncryptingDevice,
  conversationId: string,
  name: string,
  text: string,
  kind?: FileKind,
) {
  const content = grpcFileTransfer.memory.wrap(Buffer.from(text));
  const request = { conversationId, name, clientFileId: client.random.id(), content, kind };
  return { fileIds: [(await grpcFiles(client).upload(request)).id] };
}

/** Ann's urgent message reaches Ben by push, and then by email. */
async function page(ann: EncryptingDevice, id: string, text: string, mail: MailServer): Promise<void> {
  const urgent = UrgentClient.of(ann.client);
  const steps = [{ afterSeconds: 600, people: [], teams: [], email: true }];
  await urgent.setPolicy(id, { ...defaultPolicy, steps });
  const count = mail.letters.length;
  await urgent.escalate(await ann.say(id, `@ben ${text}`, urgently));
  await mail.received(count + 1);
}

async function plantMessages(ann: EncryptingDevice, ben: EncryptingDevice, id: string): Promise<number> {
  const { seq } = await ann.say(id, marker.text);
  await ann.client.changes.edit({ conversationId: id, seq, text: marker.edit });
  await ben.say(id, marker.reply, { replyTo: seq });
  await ben.say(id, marker.thread, { threadSeq: seq });
  await ann.say(id, `@ben @${marker.mention} https://example.com/${marker.link}`);
  await ann.say(id, '', await upload(ann, id, `${marker.fileName}.txt`, marker.fileContent));
  const voice = { type: 'voice', seconds: 1, waveform: [1, 2] } as const;
  await ann.say(id, '', await upload(ann, id, `${marker.voiceName}.ogg`, `OggS${marker.voice}`, voice));
  await ann.say(id, marker.history);
  const user = await ChatUser.start(ann.saved, new MemoryOutboxStorage(), ann.client);
  const { client } = user.session;
  useKeyFolder(client, { stateFolder: ann.folder, accountId: ann.saved.accountId, onError: () => undefined });
  await user.session.outbox.add({ target: { conversationId: id }, text: marker.outbox });
  await user.allSent();
  await user.end();
  await (await Encryption.of(client)).close();
  await ann.say((await ann.encryption.openDirect('ben')).id, marker.direct);
  return seq;
}

/** Ben tries the features that can't work. `seq`: a message of Ann's. */
async function trySideDoors(
  ben: EncryptingDevice,
  id: string,
  seq: number,
  plain: { conversationId: string; seq: number },
) {
  const { client } = ben;
  const place = { conversationId: id };
  const poll = {
    type: 'poll',
    question: marker.poll,
    options: [{ text: marker.option }, { text: 'no' }],
    single: true,
  } as const;
  const later = { id: 'later', target: place, text: marker.scheduled, sendTime: Date.now() + 60_000 };
  const attempts: (() => Promise<unknown>)[] = [
    async () => PersonalClient.of(client).saveDraft({ ...place, text: marker.draft, knownVersion: 0 }),
    async () => ScheduledClient.of(client).schedule(later),
    async () => PreviewClient.of(client).get({ ...place, url: `https://example.com/${marker.link}` }),
    async () => BlockClient.of(client).report({ ...place, seq, reason: marker.report }),
    async () => ben.say(plain.conversationId, marker.edit, { forward: { ...place, seq } }),
    async () => ben.say(id, marker.forward, { forward: plain }),
    async () => ben.say(id, marker.text, { title: marker.title }),
    async () => client.threads.setTitle({ ...place, threadSeq: seq, title: marker.laterTitle }),
    async () => ben.say(id, '', { content: poll }),
  ];
  for (const attempt of attempts)
    await expect(attempt()).rejects.toMatchObject({ reason: 'ENCRYPTION_EXCLUDES' });
}

/** A person's recovery key and private keys, as texts and as bytes. */
async function keysOf({
  saved: { username, accountId },
  folder,
  recoveryKey,
}: EncryptingDevice): Promise<Markers> {
  const { secrets } = JSON.parse(
    (await new KeyFolder(folder, accountId).get('device')) ?? '',
  ) as DeviceRecord;
  if (!secrets) throw new Error(`${username} has no keys`);
  const { masterKey, selfSigningKey, userSigningKey, dehydrationKey, backupKeys } = secrets;
  const keys = { masterKey, selfSigningKey, userSigningKey, dehydrationKey, ...backupKeys };
  const compact = recoveryKey.replaceAll(' ', '');
  const all: (readonly [string, string | Buffer])[] = [
    ['recovery key', recoveryKey],
    ['compact recovery key', compact],
    ['recovery key in bytes', Buffer.from(base32crockford.decode(compact))],
    ...Object.entries(keys),
    ...Object.entries(keys).map(([name, key]) => [`${name} in bytes`, Buffer.from(key, 'base64')] as const),
  ];
  return Object.fromEntries(all.map(([name, secret]) => [`${username}'s ${name}`, secret]));
}

/** `start` gets the configuration, and must set `debugLog` as the environment. */
export async function plantAndSearch(start: (config: object) => Promise<Deployment>): Promise<void> {
  const [pushes, mail] = [await PushService.start(), await MailServer.start()];
  const { nodes, flags } = await start({
    push: { allowed_addresses: ['127.0.0.1'] },
    mail: { host: '127.0.0.1', port: mail.port, tls: 'none', from: 'chat@example.org' },
    packing: { keep_messages: 8, interval_seconds: 1 },
  });
  const [transports, requests] = [new GrpcTransports(), [] as Buffer[]];
  onTestFinished(() => transports.close());
  const createTransport = (server: string) => recording(transports.create(server), requests);
  const connect = (servers: readonly string[]) =>
    ChatClient.create({ servers, createTransport, addresses: 'grpc' });
  const servers = nodes.map(([{ address }]) => address);
  const ann = await EncryptingDevice.setUp(servers, 'ann', connect);
  const ben = await EncryptingDevice.setUp(servers.toReversed(), 'ben', connect);
  const cleo = await EncryptingDevice.setUp(servers, 'cleo', connect);
  const phone = pushes.device();
  const { key, secret, ...subscription } = phone.subscription;
  const keys = { p256dh: Uint8Array.from(key), auth: Uint8Array.from(secret) };
  await PushClient.of(ben.client).subscribe({ ...subscription, ...keys });
  await MailClient.of(ben.client).set({ address: 'ben@example.org', withText: true, language: 'en' });
  await MailClient.of(ben.client).confirm(
    /code is (\d+)/.exec((await mail.received(1))[0]?.text ?? '')?.[1] ?? '',
  );

  const plain = (await ann.client.groups.create({ title: 'Plain', usernames: ['ben'] })).id;
  const control = await ann.say(plain, marker.control, await upload(ann, plain, 'notes.txt', marker.control));
  await page(ann, plain, marker.control, mail);

  const { id } = await ann.encryption.createChannel({ title: 'Breach', usernames: ['ben'], history: 'all' });
  const seq = await plantMessages(ann, ben, id);
  await trySideDoors(ben, id, seq, control);
  await BlockClient.of(ben.client).report({ conversationId: id, seq });
  await PersonalClient.of(ben.client).saveMessage({ conversationId: id, seq });
  const reminded = await ann.say(id, marker.reminder);
  // On a busy machine, the time can pass before the request arrives.
  await expect
    .poll(
      async () =>
        ReminderClient.of(ben.client).set({
          conversationId: id,
          seq: reminded.seq,
          remindTime: Date.now() + 500,
        }),
      { timeout: 30_000 },
    )
    .toBeUndefined();
  await UrgentClient.of(ann.client).preview(id, `@ben ${marker.preview} @${marker.mention}`);
  await page(ann, id, marker.urgent, mail);
  const query = `${marker.reply} OR ${marker.query} -from:${marker.queriedName}`;
  expect((await SearchClient.of(ann.client).messages({ conversationId: id, query })).hits).toHaveLength(1);
  await eventually('Ben has a page and a reminder about the encrypted channel', () =>
    (['urgent', 'reminder'] as const).every((kind) =>
      phone.pushed.some(({ payload }) => payload[kind]?.conversationId === id),
    ),
  );

  // The markers were really sent: a new member's new device reads them all.
  await ann.client.groups.addMembers({ conversationId: id, usernames: ['cleo'] });
  const request = {
    target: { conversationId: id },
    format: 'markdown',
    reader: 'cleo',
    since: 0,
    until: Date.now() + 60_000,
  } as const;
  const parts: string[] = [];
  for await (const part of transcript((await cleo.recoverElsewhere()).client, request)) parts.push(part);
  expect(markersIn(parts, marker)).toEqual(expect.arrayContaining([...readable]));

  for (let i = 0; i < 16; i += 1) await ann.say(plain, 'filler');
  for (let i = 0; i < 10; i += 1) await ann.say(id, 'filler');
  const markers = { ...marker, ...(await keysOf(ann)), ...(await keysOf(ben)), ...(await keysOf(cleo)) };
  const packsIn = async (folder: string) => unpacked(await filesIn(join(folder, 'files')).catch(() => []));
  for (const [{ address }, folder] of nodes) {
    const search = SearchClient.of(clientOf([address]).as(ann.saved.token));
    await eventually('the node has packed both channels, and indexed them', async () => {
      const packed = markersIn(await packsIn(folder), { control: marker.control, ciphertext: 'm.megolm' });
      return packed.length === 2 && (await search.messages({ query: marker.control })).hits.length > 0;
    });
  }

  const scratch = await temporaryFolder();
  const found: Record<string, readonly string[]> = {};
  for (const command of ['backup', 'export']) {
    const [path, config] = [join(scratch, command), nodes[0]?.[0].configPath ?? ''];
    const result = await new CommandLine(scratch, 'localhost:1').run([command, path, config, ...flags]);
    expect(result).toMatchObject({ status: 0 });
    const lines = await readFile(path);
    found[command] = markersIn([lines, ...decodedIn(lines)], markers);
    if (command === 'backup') found['packs in the backup'] = markersIn(unpacked(decodedIn(lines)), markers);
  }
  await Promise.all(nodes.map(async ([node]) => node.stop()));
  for (const [i, [, folder]] of nodes.entries()) {
    found[`folder ${i}`] = markersIn(await filesIn(folder), markers);
    found[`file chunks ${i}`] = markersIn(await filesIn(join(folder, 'files')), markers);
    found[`packs ${i}`] = markersIn(await packsIn(folder), markers);
    found[`search index ${i}`] = await markersInIndex(folder, marker);
  }
  found.requests = markersIn(requests, markers);
  found.pushes = markersIn([JSON.stringify([phone.pushed, phone.additions])], markers);
  found.emails = markersIn([JSON.stringify(mail.letters)], markers);
  // No message is ever logged, not even a plain one. Each request's method is.
  const logs = nodes.flatMap(([{ log, output }]) => [log, output]);
  expect.soft(markersIn(logs, { ...markers, method: 'SendMessage' })).toEqual(['method']);
  expect(found).toEqual(Object.fromEntries(Object.keys(found).map((place) => [place, ['control']])));
}
