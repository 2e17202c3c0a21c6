import { mkdir, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { hasUnmatched } from '../../src/data/importers/import-history.js';
import {
  folderOf,
  leftOut,
  mattermostExport,
  move,
  said,
  total,
  zipBytes,
  zipOf,
  type Files,
} from '../testkit/data/imports.js';
import { startService } from '../testkit/domain/admin.js';
import { filesOnDisk } from '../testkit/domain/files.js';
import { startChat } from '../testkit/domain/test-chat.js';

const bytesOf = (hex: string) => Buffer.from(hex, 'hex').toString('latin1');
const withChannels = (names: readonly string[], ...days: string[]): Files => ({
  'users.json': [{ id: 'UI', name: 'ida' }],
  'channels.json': names.map((name, i) => ({ id: `C${i}`, name, members: ['UI'] })),
  ...Object.fromEntries(days.map((name) => [`${name}2020-09-13.json`, [said(1, 'UI', 'hello')]])),
});

/** The names have one character for each byte. */
async function rawZipOf(files: Files): Promise<string> {
  return join(await folderOf({ 'export.zip': zipBytes(files, 'latin1') }), 'export.zip');
}

it('matches folders in UTF-8, composed or not, with either slash', async () => {
  const { chat } = (await startService()).first;
  for (const name of ['büro', 'склад', 'がら'])
    for (const folder of [`${name}/`, `${name}\\`, `${name.normalize('NFD')}/`]) {
      const report = await move(chat, await zipOf(withChannels([name], folder)), { dryRun: true });
      expect([folder, total(report, 'messages', 'added'), report.omissions]).toEqual([folder, 1, []]);
    }
});

it.each([
  ['büro', '6281726f', 'b\ufffdro'],
  ['café', '636166e9', 'caf\ufffd'],
  ['雑談', '8e47926b', '\ufffdG\ufffdk'],
])('refuses a zip file that has the folder %s in a code page', async (name, hex, shown) => {
  const { chat } = (await startService()).first;
  await expect(move(chat, await rawZipOf(withChannels([name], `${bytesOf(hex)}/`)))).rejects.toThrow(
    `${shown}/2020-09-13.json: the name is not encoded as UTF-8. Import the original zip file`,
  );
});

it('does not guess the channel of a garbled folder, and names the folder and the channels', async () => {
  const { chat } = (await startService()).first;
  const report = await move(chat, await folderOf(withChannels(['büro', 'café', 'a'], 'b├╝ro/', 'a/')));
  expect([hasUnmatched(report), leftOut(report), report.omissions]).toEqual([
    true,
    ['b├╝ro: 1 messages unlisted'],
    [{ why: 'folder_missing', count: 2, names: ['büro', 'café'] }],
  ]);
  const quiet = await move(chat, await folderOf(withChannels(['a', 'b'], 'a/', 'FC_F01_Notes/')));
  expect([hasUnmatched(quiet), quiet.omissions]).toEqual([false, []]);
  expect(hasUnmatched(await move(chat, await folderOf(withChannels(['a'], 'old/a/'))))).toBe(true);
});

it('reads a folder, and names links', async () => {
  const { chat } = (await startService()).first;
  const folder = await folderOf(withChannels(['雑談', 'linked'], '雑談/'));
  await symlink(join(folder, '雑談'), join(folder, 'linked'));
  const report = await move(chat, folder, { dryRun: true });
  expect([total(report, 'messages', 'added'), report.omissions]).toEqual([
    1,
    [{ why: 'passed_over', count: 1, names: ['linked'] }],
  ]);
});

it.runIf(process.platform === 'linux')('refuses a folder whose names are in a code page', async () => {
  const { chat } = (await startService()).first;
  const folder = await folderOf(withChannels(['büro']));
  await mkdir(Buffer.concat([Buffer.from(folder), Buffer.from('/büro', 'latin1')]));
  await expect(move(chat, folder)).rejects.toThrow('b\ufffdro: the name is not encoded as UTF-8');
});

it("finds Mattermost's files by their names in UTF-8, and refuses a code page instead of losing them", async () => {
  const { chat } = await startChat({ files: await filesOnDisk() });
  const post = {
    channel_members: ['ida'],
    user: 'ida',
    create_at: 16e11,
    attachments: [{ path: 'a/表.txt' }],
  };
  const lines = mattermostExport({ direct_post: [post] });
  const report = await move(chat, await zipOf({ ...lines, 'data\\a\\表.txt': 'words' }), { dryRun: true });
  expect([leftOut(report), report.omissions, total(report, 'messages', 'added')]).toEqual([[], [], 1]);
  const packed = await rawZipOf({ ...lines, [`data/a/${bytesOf('955c')}.txt`]: 'words' });
  await expect(move(chat, packed)).rejects.toThrow(/^data\/a\/.*\.txt: the name is not encoded as UTF-8/);
});

it('says that lines in UTF-16 need a byte order mark', async () => {
  const { chat } = await startChat();
  const lines = Buffer.from(mattermostExport({})['import.jsonl'] as string, 'utf16le');
  const file = join(await folderOf({ 'import.jsonl': lines }), 'import.jsonl');
  await expect(move(chat, file)).rejects.toThrow('UTF-16 without a byte order mark');
});
