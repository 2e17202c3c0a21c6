import { mkdir, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../../test/testkit/temporary-folder.js';
import { nameOf } from './program-name.js';

async function put(path: string, text = ''): Promise<string> {
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, text);
  return path;
}

/** A program in a folder, and an empty folder on PATH. */
async function install(...names: readonly string[]) {
  const top = await temporaryFolder();
  const folder = join(top, ...names);
  const program = await put(join(folder, 'bin', 'holdfast.js'));
  const bin = join(top, 'usr', 'bin');
  await mkdir(bin, { recursive: true });
  return { top, folder, program, bin };
}

it('is holdfast where that starts this program: by a link, or by a script', async () => {
  const { top, folder, program, bin } = await install('lib', 'node_modules', 'holdfast');
  await symlink(program, join(bin, 'holdfast'));
  const script = await put(join(top, 'scripts', 'holdfast'), `#!/bin/sh\nexec node ${program} "$@"\n`);
  expect(nameOf(folder, `/nowhere:${bin}`)).toBe('holdfast');
  expect(nameOf(folder, dirname(script))).toBe('holdfast');
});

it('is npx holdfast in a clone, and where npm has installed the package into a project', async () => {
  const clone = await install('holdfast');
  await put(join(clone.folder, 'scripts', 'setup.js'));
  const project = await install('project', 'node_modules', 'holdfast');
  const links = join(project.top, 'project', 'node_modules', '.bin');
  await mkdir(links);
  await symlink(project.program, join(links, 'holdfast'));
  expect(nameOf(clone.folder, clone.bin)).toBe('npx holdfast');
  // As npx sets it.
  expect(nameOf(project.folder, `${links}:${project.bin}`)).toBe('npx holdfast');
});

it('is the path of a program that was only unpacked, also beside another one on PATH', async () => {
  const { folder, program, bin } = await install('opt', 'holdfast-1.0');
  await put(join(bin, 'holdfast'), '#!/bin/sh\nexec node /another/bin/holdfast.js "$@"\n');
  expect(nameOf(folder, bin)).toBe(program);
});

it('is the launcher of a package with its own Node.js, or holdfast if PATH has a link to it', async () => {
  const { folder, bin } = await install('opt', 'holdfast-1.0');
  const launcher = await put(join(folder, 'bin', 'holdfast'));
  expect(nameOf(folder, bin)).toBe(launcher);
  await symlink(launcher, join(bin, 'holdfast'));
  expect(nameOf(folder, bin)).toBe('holdfast');
});
