// What an import leaves out does not stop it, and is in the report with its name and the reason.
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import {
  claim,
  folderOf,
  move,
  printed,
  said,
  seenBy,
  slackTeam,
  total,
  ts,
  zipBytes,
  zipOf,
} from '../testkit/data/imports.js';
import { startService } from '../testkit/domain/admin.js';
import { bytesOf, filesOnDisk } from '../testkit/domain/files.js';
import { startChat } from '../testkit/domain/test-chat.js';

const uncounted = { 'the file lists.json, whose lists could not be counted': 1 };

it.each([
  ['[\n""\n]', {}],
  ['', {}],
  ['[{}, null, "F1"]', { lists: 2 }],
  ['{"lists": []}', uncounted],
  ['[{"cut', uncounted],
  [Buffer.from([0x5b, 0xff, 0x5d]), uncounted],
])('imports an export whose lists.json is %j', async (content, others) => {
  const { chat } = (await startService()).first;
  const report = await move(
    chat,
    await zipOf(slackTeam({ 'lists.json': content, 'canvases.json': '[\n\n]' })),
  );
  expect([total(report, 'messages', 'added'), Object.fromEntries(report.others)]).toEqual([5, others]);
});

it("counts Mattermost's other lines whatever is in them", async () => {
  const { chat } = (await startService()).first;
  const lines = [
    '{"type":"emoji","emoji":"logo"}',
    '{"type":"role","role":[]}',
    '{"type":"rank","user":"ida"}',
  ];
  const report = await move(chat, await folderOf({ 'import.jsonl': lines.join('\n') }));
  expect(Object.fromEntries(report.others)).toEqual({
    'custom emoji': 1,
    roles: 1,
    'lines of the unknown type "rank"': 1,
  });
});

it('a first import has nothing that is there already, and names each conversation that it leaves out', async () => {
  const { chat } = (await startService()).first;
  const path = await folderOf(
    slackTeam({
      'groups.json': [{ id: 'G2', name: 'empty', members: [] }],
      'dms.json': ['UI', 'UJ', 'UK'].map((other, i) => ({ id: `D${i}`, members: ['UI', other] })),
      'FC:F01:Notes/2020-09-13.json': [said(1, 'UK', 'a typo')],
      'D2/2020-09-13.json': [said(1, 'UK', '')],
    }),
  );
  for (const dryRun of [true, false]) {
    const text = printed(await move(chat, path, { dryRun }));
    expect(text).toMatch(/\nconversations +7 +2 +0 +5\n/);
    expect(
      [...text.matchAll(/ {2}(.*) \(.*\n +entire conversation skipped: ([^,\n]*)/g)].map((one) =>
        one.slice(1),
      ),
    ).toEqual([
      ['#empty', 'it has no members'],
      ['FC:F01:Notes', 'comments on a canvas or a list'],
      ['bridge', 'the export does not list it'],
      ['ida', 'it is a direct message with no messages to import'],
      ['ida, kim', 'it is a direct message with no messages to import'],
    ]);
  }
});

it('names an attachment that is damaged in the zip file, and takes it from a sound one later', async () => {
  const { chat } = await startChat({ files: await filesOnDisk() });
  const chart = randomBytes(1_500_000);
  const day = [said(1, 'UI', 'see', { files: [{ id: 'F1' }] })];
  const files = slackTeam({ 'deck/2020-09-13.json': day, '__uploads/F1/chart.bin': chart });
  const zip = zipBytes(files);
  zip.writeUInt8(zip.readUInt8(5_000) ^ 1, 5_000);
  const report = await move(chat, join(await folderOf({ 'export.zip': zip }), 'export.zip'));
  expect(printed(report)).toMatch(/1 file: could not be read\n +__uploads\/F1\/chart.bin/);

  await move(chat, await zipOf(files));
  const ida = await claim(chat, 'ida');
  const [message = expect.fail()] = (await seenBy(chat, ida)).deck?.messages ?? [];
  const opened = await chat.files.open(ida, { fileId: message.files?.[0]?.id ?? '', message });
  expect(chart.equals(await bytesOf(opened.read(0, chart.length)))).toBe(true);
});

it('names everything else that it leaves out, already in a dry run', async () => {
  const { chat } = await startChat({ files: await filesOnDisk() });
  const button = { type: 'button', text: { type: 'plain_text', text: 'Approve' } };
  const pins = [{ id: ts(1) }, { id: ts(99) }];
  const path = await folderOf(
    slackTeam({
      'users.json': [{ id: 'UI', name: 'ida', profile: { phone: '555' } }],
      'channels.json': [
        { id: 'C1', name: 'deck', members: ['UI'], pins, topic: { value: 'a'.repeat(5_000) } },
      ],
      'canvases.json': [{ title: 'Plan' }],
      'deck/notes.json': [],
      'deck/.DS_Store': '',
      'emojis/wave.png': 'a',
      'emojis/huge.png': Buffer.alloc(2_000_000),
      'deck/2020-09-13.json': [
        said(1, 'UI', 'see', {
          attachments: [{ from_url: 'https://a.example', title: 'A page' }],
          files: [{ id: 'F1', name: 'plan.pdf' }],
          reactions: [{ name: 'ours', users: ['UI'] }],
        }),
        said(2, 'UI', '', { blocks: [{ type: 'of_next_year' }] }),
        said(3, 'UI', 'ok?', { blocks: [{ type: 'actions', elements: [button] }, { type: 'novel' }] }),
        said(4, 'UI', 'is new', { subtype: 'welcome_party' }),
        said(5, 'UI', ''),
      ],
    }),
  );
  for (const dryRun of [true, false]) {
    const report = await move(chat, path, { dryRun });
    const all = [...report.omissions, ...report.conversations.flatMap(({ tally }) => tally.leftOut)];
    expect(Object.fromEntries(all.map(({ why, count, names }) => [why, [count, ...names]]))).toEqual({
      unused_files: [1, 'deck/notes.json'],
      canvases: [1, 'Plan'],
      previews: [1, 'deck'],
      controls: [1, 'deck'],
      unknown_parts: [1, 'novel'],
      pins: [1, 'deck'],
      profiles: [1, 'ida'],
      shortened: [1, '#deck'],
      emoji_standard: [1, 'wave'],
      emoji_too_large: [1, 'huge'],
      empty: [1, '2020-09-13 12:26 UTC'],
      notice: [1, 'welcome_party'],
      unsupported: [1],
      custom_emoji: [1, 'ours'],
      file_missing: [1, 'plan.pdf'],
    });
    const text = printed(report);
    expect(all.flatMap(({ names }) => names).filter((name) => !text.includes(name))).toEqual([]);
  }
});
