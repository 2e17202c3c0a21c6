// What becomes of the exports of Slack and Mattermost.
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Caller, Message } from '../../src/chat/context/types.js';
import type { Chat } from '../../src/features/create-chat.js';
import { backupOf, restoreText, storeInFolder } from '../testkit/data/backup.js';
import {
  claim,
  epoch,
  folderOf,
  leftOut,
  mattermostExport,
  move,
  said,
  seenBy,
  slackTeam,
  total,
  ts,
  zipOf,
} from '../testkit/data/imports.js';
import { bodyOf, exportText, importText, openStore } from '../testkit/data/transfer.js';
import { operator, startService } from '../testkit/domain/admin.js';
import { bytesOf, filesOnDisk } from '../testkit/domain/files.js';
import { startChat } from '../testkit/domain/test-chat.js';

const deck = 'deck/2020-09-13.json';

async function contentOf(
  chat: Chat,
  caller: Caller,
  { conversationId, seq, files = [] }: Message = expect.fail(),
) {
  const opened = await chat.files.open(caller, {
    fileId: files[0]?.id ?? '',
    message: { conversationId, seq },
  });
  return bytesOf(opened.read(0, opened.file.size));
}

it('a team of Slack finds itself again, and the report names all that is left out', async () => {
  const { chat } = await startChat({ files: await filesOnDisk() });
  const chart = randomBytes(2_000_000);
  const reactions = [
    { name: '+1', users: ['UJ', 'UK'], count: 3 },
    { name: 'thumbsup', users: ['UJ'], count: 1 },
    { name: 'wave::skin-tone-4', users: ['UX'], count: 1 },
    { name: 'our-logo', users: ['UI'], count: 1 },
  ];
  const files = slackTeam({
    'mpims.json': [{ id: 'G2', name: 'mpdm-ida--jon--kim-1', members: ['UI', 'UJ', 'UK'] }],
    'mpdm-ida--jon--kim-1/2020-09-13.json': [said(1, 'UK', 'we three')],
    'stray/2020-09-13.json': [said(1, 'UI', 'for whom?')],
    '__uploads/F1/Seekarte ü.bin': chart,
    // A day's file need not be in order.
    [deck]: [
      said(3, 'UJ', 'an answer', { thread_ts: ts(2) }),
      said(1, 'UJ', '<@UJ> has joined the channel', { subtype: 'channel_join' }),
      said(2, 'UI', '<@UJ> see <#G1> :tada:', {
        thread_ts: ts(2),
        reactions,
        pinned_to: ['C1'],
        edited: { ts: ts(9) },
      }),
      said(4, 'UX', '', {
        files: [
          { id: 'F1', name: 'Seekarte ü.bin' },
          { id: 'F2', mode: 'tombstone' },
        ],
      }),
      {
        ts: ts(5),
        subtype: 'bot_message',
        bot_id: 'B1',
        username: 'Log Bot',
        attachments: [{ title: 'Fog', fields: [{ title: 'Sight', value: '50 m' }] }],
      },
      said(6, 'UK', 'its question is older than the export', { thread_ts: ts(-5) }),
      said(7, 'UI', 'so is mine', { thread_ts: ts(-5) }),
      said(7, 'UI', 'so is mine', { thread_ts: ts(-5) }),
      { user: 'UI', text: 'when?' },
    ],
    'deck/2020-09-14.json': [
      said(90_000, 'UK', 'for all', { thread_ts: ts(2), subtype: 'thread_broadcast' }),
    ],
    'D1/2020-09-13.json': [
      said(4, 'UJ', 'a secret'),
      said(5, 'UI', 'kept', { thread_ts: ts(4), reactions: [{ name: 'eyes', users: ['UJ'] }] }),
    ],
  });
  const path = await zipOf(files);
  const trial = await move(chat, path, { dryRun: true });
  await expect(chat.accounts.get('ida')).rejects.toMatchObject({ reason: 'ACCOUNT_NOT_FOUND' });
  const report = await move(chat, path);
  expect(trial.conversations).toEqual(report.conversations);
  expect(leftOut(report)).toEqual([
    '#deck: 1 files file_gone',
    '#deck: 1 messages damaged',
    '#deck: 1 messages notice',
    '#deck: 1 messages twice',
    '#deck: 1 reactions custom_emoji',
    '#deck: 1 reactions twice',
    '#deck: 1 reactions unnamed',
    'stray: 1 messages unlisted',
  ]);
  const places = report.conversations.flatMap(({ tally }) => tally.leftOut.flatMap((one) => one.places));
  expect(places).toEqual([`${deck}, message 9: "ts" is missing`]);

  const [jon, kim] = [await claim(chat, 'jon'), await claim(chat, 'kim')];
  const seen = await seenBy(chat, jon);
  expect(Object.keys(seen).sort()).toEqual(['bridge', 'deck', 'ida', 'ida, jon, kim']);
  expect(Object.keys(await seenBy(chat, kim)).sort()).toEqual(['deck', 'ida, jon, kim']);
  expect(seen.deck?.group).toMatchObject({
    handle: 'deck',
    topic: 'Ropes & sails',
    join: 'open',
    preview: true,
    role: 'owner',
  });
  expect(seen.bridge?.group).toMatchObject({ join: 'invited', role: 'member' });
  expect(seen.deck?.lines).toEqual([
    'ida: @jon see #bridge 🎉',
    'jon: an answer',
    'UX: Seekarte ü.bin',
    'Log.Bot: > *Fog*\n> *Sight*: 50 m',
    'kim: its question is older than the export',
    'ida: so is mine',
    'kim: for all',
  ]);
  const [root = expect.fail(), , withFile, , standIn] = seen.deck?.messages ?? [];
  const { conversationId, seq } = root;
  expect(root).toMatchObject({
    createTime: (epoch + 2) * 1_000,
    editTime: (epoch + 9) * 1_000,
    pinned: true,
  });
  expect(root.reactions).toEqual([
    { emoji: '👍', count: 2, own: true },
    { emoji: '👋🏽', count: 1, own: false },
  ]);
  expect(seen.deck?.messages.map((one) => one.threadSeq ?? 0)).toEqual([0, seq, 0, 0, 0, standIn?.seq, seq]);
  expect(seen.deck?.messages.filter((one) => one.alsoToGroup).map(({ text }) => text)).toEqual(['for all']);
  const answers = await chat.threads.listAnswers(jon, {
    conversationId,
    threadSeq: seq,
    pageSize: 9,
    pageToken: '',
  });
  expect(answers.items.map(({ text }) => text).sort()).toEqual(['an answer', 'for all']);
  expect(chart.equals(await contentOf(chat, kim, withFile))).toBe(true);
  expect(seen.ida?.messages[1]).toMatchObject({
    threadSeq: 1,
    reactions: [{ emoji: '👀', count: 1, own: true }],
  });
  for (const { unreadCount } of Object.values(seen)) expect(unreadCount).toBe(0);

  // Imported things are like any others.
  await chat.changes.react(kim, { conversationId, seq, emoji: '🎉', remove: false });
  const [changed] = await chat.changes.get(jon, { conversationId, seqs: [seq] });
  expect(changed).toMatchObject({ pinned: true, reactions: [{ count: 2 }, { count: 1 }, { emoji: '🎉' }] });
  await chat.changes.react(jon, { conversationId, seq, emoji: '👍', remove: true });
  const reacted = await chat.changes.listReactions(jon, {
    conversationId,
    seq,
    emoji: '👍',
    pageSize: 9,
    pageToken: '',
  });
  expect(reacted.items.map(({ username }) => username)).toEqual(['kim']);
  await expect(claim(chat, 'UX')).rejects.toMatchObject({ reason: 'ACCOUNT_DISABLED' });
  await chat.administration.enable(operator, { username: 'UX' });
  expect((await claim(chat, 'UX')).accountId).toBe(withFile?.senderId);
  const accounts = await chat.administration.list(operator, { pattern: 'ida', pageSize: 9, pageToken: '' });
  expect(accounts.items).toMatchObject([{ displayName: 'Ida Näs', role: 'member', withoutPassword: true }]);
});

it("takes Mattermost's lines in any order, with their files and several teams", async () => {
  const { chat } = await startChat({ files: await filesOnDisk() });
  const post = (second: number, user: string, message: string, more = {}) => ({
    user,
    message,
    create_at: (epoch + second) * 1_000,
    ...more,
  });
  const quay = { team: 'port', channel: 'quay' };
  const member = (username: string, roles: string) => ({
    username,
    teams: [{ name: 'port', channels: [{ name: 'quay', roles }] }],
  });
  const replies = [
    post(9, 'ida', 'later'),
    post(6, 'jon', '', { attachments: [{ path: 'a/tide.txt' }, { path: '../outside.txt' }] }),
  ];
  const lines = [
    [
      'post',
      {
        ...quay,
        ...post(5, 'jon', '*see* [this](https://a.example) in ~quay, @ida', {
          replies,
          reactions: [{ user: 'ida', emoji_name: 'eyes' }],
        }),
      },
    ],
    ['post', { ...quay, ...post(1, 'ida', 'one') }],
    ['post', { ...quay, ...post(1, 'ida', 'two in the same millisecond') }],
    ['direct_post', { channel_members: ['ida', 'ida'], ...post(2, 'ida', 'a note', { replies: null }) }],
    ['direct_channel', { members: [] }],
    ['direct_post', { channel_members: [], ...post(3, 'ida', 'to whom?') }],
    ['user', member('ida', 'channel_user')],
    ['user', member('jon', 'channel_user channel_admin')],
    ['team', { name: 'port', type: 'O', allow_open_invite: true }],
    ['team', { name: 'board', type: 'I' }],
    ['channel', { team: 'port', name: 'quay', display_name: 'Quay', type: 'O', deleted_at: 1 }],
    ['channel', { team: 'board', name: 'quay', display_name: 'Quay', type: 'O' }],
    ['team', { name: 'crew', type: 'O', allow_open_invite: false }],
    ['channel', { team: 'crew', name: 'quay', display_name: 'Quay', type: 'O' }],
    ['emoji', { name: 'our-logo' }],
  ] as const;
  const text = [
    '\ufeff{"type":"version","version":1}',
    ...lines.map(([type, fields]) => JSON.stringify({ type, [type]: fields })),
    '',
  ].join('\r\n');
  const files = { 'import.jsonl': text, 'data/a/tide.txt': 'high at six' };
  const folder = await folderOf({
    ...Object.fromEntries(Object.entries(files).map(([name, content]) => [`x/${name}`, content])),
    'outside.txt': 'no',
    'x/outside.txt': 'no',
  });
  const report = await move(chat, join(folder, 'x', 'import.jsonl'));
  expect(leftOut(report)).toEqual([
    '#port-quay: 1 files file_missing',
    'chats without members: 1 messages nobody',
  ]);
  expect([...report.others]).toEqual([['custom emoji', 1]]);
  // The channels of the closed teams have no members, and must not be open to the others.
  const reported = (name: string) => report.conversations.find(({ label }) => label === name);
  for (const name of ['#board-quay', '#crew-quay'])
    expect(reported(name)).toMatchObject({ open: false, result: 'leftOut' });
  expect(reported('#port-quay')).toMatchObject({ open: true });
  const ida = await claim(chat, 'ida');
  const seen = await seenBy(chat, ida);
  expect(seen.ida?.lines).toEqual(['ida: a note']);
  const group = seen['Quay (port)'];
  expect(group?.group).toMatchObject({
    posting: 'moderators',
    topic: 'Archived.',
    role: 'member',
    readOnly: true,
  });
  expect(group?.lines).toEqual([
    'ida: one',
    'ida: two in the same millisecond',
    'jon: _see_ [this](https://a.example) in #port-quay, @ida',
    'jon: [File not imported: outside.txt]',
    'ida: later',
  ]);
  expect(group?.messages.map((one) => one.threadSeq ?? 0)).toEqual([0, 0, 0, 4, 4]);
  expect(String(await contentOf(chat, ida, group?.messages[3]))).toBe('high at six');
  const again = await move(chat, await zipOf(files));
  expect([
    total(again, 'messages', 'added'),
    total(again, 'messages', 'there'),
    total(again, 'files', 'there'),
  ]).toEqual([0, 6, 1]);
});

it('keeps the threads apart that one author has begun in the same millisecond', async () => {
  const { chat } = (await startService()).first;
  const post = (second: number, message: string, ...replies: object[]) => ({
    team: 'port',
    channel: 'quay',
    user: 'ida',
    message,
    replies,
    create_at: (epoch + second) * 1_000,
  });
  const exportOf = async (...replies: object[]) =>
    zipOf(
      mattermostExport({
        team: [{ name: 'port', type: 'O', allow_open_invite: true }],
        channel: [{ team: 'port', name: 'quay', display_name: 'Quay', type: 'O' }],
        user: [{ username: 'ida', teams: [{ name: 'port', channels: [{ name: 'quay' }] }] }],
        post: [post(1, 'disk', post(3, 'on disk')), post(1, 'cpu', post(2, 'on cpu'), ...replies)],
      }),
    );
  await move(chat, await exportOf());
  await move(chat, await exportOf(post(4, 'more on cpu')));
  const { messages = [] } = (await seenBy(chat, await claim(chat, 'ida'))).Quay ?? {};
  const rootOf = ({ threadSeq }: Message) => messages.find(({ seq }) => seq === threadSeq)?.text;
  expect(messages.filter(({ threadSeq }) => threadSeq).map((one) => [one.text, rootOf(one)])).toEqual([
    ['on cpu', 'cpu'],
    ['on disk', 'disk'],
    ['more on cpu', 'cpu'],
  ]);
});

it('keeps what is larger than a message, a commit or a call', async () => {
  const { chat } = (await startService()).first;
  const crowd = Array.from({ length: 320 }, (_, i) => `U${i}`);
  const long = 'Wörter '.repeat(5_000);
  const files = slackTeam({
    'users.json': ['UI', 'UJ', 'UK', ...crowd].map((id) => ({ id, name: id })),
    'channels.json': [{ id: 'C1', name: 'deck', creator: 'UI', members: ['UI', ...crowd.slice(0, 120)] }],
    [deck]: [
      said(0, 'UI', long, { reactions: [{ name: 'tada', users: crowd }] }),
      ...Array.from({ length: 700 }, (_, i) =>
        said(1 + i, `U${i % 320}`, `m${i}`, {
          thread_ts: ts(i % 2 === 0 ? 0 : i),
          pinned_to: i < 101 ? ['C1'] : [],
        }),
      ),
    ],
  });
  expect(leftOut(await move(chat, await folderOf(files)))).toEqual(['#deck: 1 pins too_many']);
  const { messages = [], group } = (await seenBy(chat, await claim(chat, 'UI'))).deck ?? {};
  expect(group).toMatchObject({ role: 'owner' });
  expect(
    messages
      .slice(0, 3)
      .map(({ text }) => text)
      .join(''),
  ).toBe(long);
  expect(messages[0]?.reactions).toEqual([{ emoji: '🎉', count: 320, own: false }]);
  expect(messages.slice(3).map(({ text }) => text)).toEqual(Array.from({ length: 700 }, (_, i) => `m${i}`));
  // The answers to answers are in the same thread.
  expect(new Set(messages.slice(3).map(({ threadSeq }) => threadSeq))).toEqual(new Set([messages[0]?.seq]));
});

it('fetches files only from the server that it is told, and saves no error page as a file', async () => {
  const { chat } = await startChat({ files: await filesOnDisk({ file: 1_000, person: 1 }) });
  const asked: string[] = [];
  let isDown = true;
  const server = createServer(({ url = '' }, response) => {
    asked.push(url);
    if (isDown) response.writeHead(503).end();
    else if (url === '/moved') response.writeHead(302, { location: '/login' }).end();
    else if (url === '/page') response.writeHead(200, { 'content-type': 'text/html' }).end('<p>Log in</p>');
    else response.end('content');
  }).listen(0, '127.0.0.1');
  onTestFinished(() => server.close().closeAllConnections());
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const download = `http://127.0.0.1:${port}`;
  // The same server under another name, so that a request that must not be made would be seen.
  const addresses = [
    `${download}/good?t=secret`,
    `${download}/moved`,
    `${download}/page`,
    `http://localhost:${port}/elsewhere`,
    `${download}/large`,
  ];
  const files = addresses.map((address, i) => ({
    id: `F${i}`,
    name: `${i}.txt`,
    size: i === 4 ? 1_001 : 7,
    url_private: address,
  }));
  const path = await folderOf(slackTeam({ [deck]: [said(1, 'UI', 'files', { files })] }));
  expect(leftOut(await move(chat, path, { dryRun: true }))).toContain('#deck: 4 files file_not_fetched');
  await move(chat, path, { dryRun: true, download });
  expect(asked).toEqual([]);
  await expect(move(chat, path, { download, pauses: [0] })).rejects.toThrow(
    /^[^?]*is not serving files right now/,
  );
  isDown = false;
  const report = await move(chat, path, { download });
  expect(leftOut(report)).toEqual([
    '#deck: 1 files file_elsewhere',
    '#deck: 1 files file_too_large',
    '#deck: 2 files file_refused',
  ]);
  expect(asked).toEqual(['/good?t=secret', '/good?t=secret', '/good?t=secret', '/moved', '/page']);
  const ida = await claim(chat, 'ida');
  const [message] = (await seenBy(chat, ida)).deck?.messages ?? [];
  expect(message?.text).toBe(
    ['files', ...[1, 2, 3, 4].map((i) => `[File not imported: ${i}.txt]`)].join('\n'),
  );
  expect(String(await contentOf(chat, ida, message))).toBe('content');
});

it("knows what is imported also after Holdfast's own export, and after a backup", async () => {
  const { store, folder } = await storeInFolder();
  const { chat, join: register } = await startChat({ store });
  await register('ida');
  const reactions = [{ name: 'tada', users: ['UJ', 'UX'] }];
  const day = [
    said(1, 'UI', '<@UJ>', { reactions, edited: { ts: ts(2) }, pinned_to: ['C1'] }),
    said(2, 'UX', 'gone', { subtype: 'tombstone' }),
    said(3, 'UJ', 'left', { thread_ts: ts(2) }),
  ];
  const path = await folderOf(slackTeam({ [deck]: day }));
  await move(chat, path, { same: ['ida'] });
  const expected = await seenBy(chat, await claim(chat, 'jon'));
  const text = await exportText(store);
  const [exported, restored] = [await openStore(), await openStore()];
  await importText(exported, text);
  expect(bodyOf(await exportText(exported))).toEqual(bodyOf(text));
  await restoreText(restored, await backupOf(folder));
  for (const copy of [exported, restored]) {
    const other = await startChat({ store: copy });
    const report = await move(other.chat, path);
    expect(report.people.map(({ outcome }) => outcome.state)).toEqual(['known', 'known', 'known', 'known']);
    expect(total(report, 'messages', 'added')).toBe(0);
    expect(await seenBy(other.chat, await claim(other.chat, 'jon'))).toEqual(expected);
  }
});

it("does not take Slack's log of edits and deletions for messages", async () => {
  const { chat } = await startChat();
  const entry = (second: number, text: string, more = {}) => ({
    user: 'U1',
    ts: `${epoch + second}.000100`,
    text,
    ...more,
  });
  const about = { original_ts: `${epoch}.000100`, editor_id: 'U1' };
  const files = {
    'users.json': JSON.stringify([{ id: 'U1', name: 'ida' }]),
    'channels.json': JSON.stringify([{ id: 'C1', name: 'quay', members: ['U1'] }]),
    'quay/2020-01-01.json': JSON.stringify([
      entry(0, 'at six'),
      entry(1, 'at five', { ...about, subtype: 'message_changed' }),
      entry(2, 'regretted', { ...about, subtype: 'message_deleted' }),
    ]),
  };
  expect(leftOut(await move(chat, await zipOf(files)))).toEqual(['#quay: 2 messages edit_log']);
  expect((await seenBy(chat, await claim(chat, 'ida'))).quay?.lines).toEqual(['ida: at six']);
});

it("follows Slack's redirect to its own second server, and no other", async () => {
  const { chat } = await startChat({ files: await filesOnDisk({ file: 1_000, person: 1 }) });
  const download = 'https://files.slack.com';
  const targets = ['https://files-origin.slack.com/a', 'https://files-origin.slack.com.example/b'];
  const fetched = vi.spyOn(globalThis, 'fetch').mockImplementation((url) => {
    const target = targets[Number((url as string).slice(download.length + 1))];
    return Promise.resolve(target === undefined ? new Response('content') : Response.redirect(target, 302));
  });
  onTestFinished(() => fetched.mockRestore());
  const files = [0, 1].map((i) => ({
    id: `F${i}`,
    name: `${i}.txt`,
    size: 7,
    url_private: `${download}/${i}`,
  }));
  const path = await folderOf(slackTeam({ [deck]: [said(1, 'UI', 'files', { files })] }));
  expect(leftOut(await move(chat, path, { download }))).toEqual(['#deck: 1 files file_refused']);
  expect(fetched.mock.calls.map(([url]) => url)).toEqual([`${download}/0`, targets[0], `${download}/1`]);
});
