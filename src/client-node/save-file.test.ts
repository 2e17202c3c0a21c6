import { readFile, readdir, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../test/testkit/temporary-folder.js';
import { saveFile } from './save-file.js';
import { savePaths } from './save-paths.js';

async function* contentOf(...parts: string[]) {
  for (const part of parts) yield await Promise.resolve(Buffer.from(part));
}

it('saves each file in the folder, whatever its name is', () => {
  const names = ['../../etc/passwd', '/root/.ssh/id', '..', '.bashrc', '-rf', 'a\nb', 'C:\\x.exe', ''];
  const paths = savePaths(
    '/here',
    names.map((name) => ({ name })),
  );
  expect(paths).toEqual(
    ['passwd', 'id', 'file', 'bashrc', 'rf', 'ab', 'x.exe', 'file (2)'].map((name) => `/here/${name}`),
  );
  const same = ['a.jpg', 'A.jpg', 'a.jpg'].map((name) => ({ name }));
  expect(savePaths('.', same)).toEqual(['a.jpg', 'A (2).jpg', 'a (3).jpg']);
});

it.each([
  [`${'a'.repeat(249)}.txt`, `${'a'.repeat(247)} (2).txt`],
  [`${'😀'.repeat(62)}.txt`, `${'😀'.repeat(61)} (2).txt`],
  [`a.${'b'.repeat(253)}`, `a.${'b'.repeat(249)} (2)`],
])('shortens a long name to make room for its number (%#)', (name, second) => {
  expect(savePaths('.', [{ name }, { name }])).toEqual([name, second]);
});

it('replaces nothing unless it is told to, and leaves no half files', async () => {
  const folder = await temporaryFolder();
  const path = join(folder, 'a');
  await saveFile(path, contentOf('one', 'two'), { size: 6 });
  expect(await readFile(path, 'utf8')).toBe('onetwo');
  const again = saveFile(path, contentOf('new'), { size: 3 });
  await expect(again).rejects.toMatchObject({ reason: 'FILE_UNUSABLE' });
  // It appears during the download.
  const late = join(folder, 'late');
  async function* slow() {
    yield* contentOf('new');
    await writeFile(late, 'mine');
  }
  await expect(saveFile(late, slow(), { size: 3 })).rejects.toThrow('already exists');
  const link = join(folder, 'link');
  await symlink(join(folder, 'elsewhere'), link);
  await expect(saveFile(link, contentOf('new'), { size: 3 })).rejects.toThrow('already exists');
  await expect(saveFile(join(folder, 'short'), contentOf('a'), { size: 3 })).rejects.toThrow('1 of 3 bytes');
  await saveFile(path, contentOf('new'), { size: 3, replace: true });
  expect([await readFile(path, 'utf8'), await readFile(late, 'utf8')]).toEqual(['new', 'mine']);
  expect((await readdir(folder)).sort()).toEqual(['a', 'late', 'link']);
});

it('names the folder if that is missing', async () => {
  const folder = join(await temporaryFolder(), 'none');
  const saved = saveFile(join(folder, 'a'), contentOf('a'), { size: 1 });
  await expect(saved).rejects.toThrow(`${folder}: there is no such folder.`);
});
