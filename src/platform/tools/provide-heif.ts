import { constants } from 'node:fs';
import { chmod, mkdir, mkdtemp, readdir, rename, rm, writeFile } from 'node:fs/promises';
import { delimiter, dirname, isAbsolute, join, relative } from 'node:path';
import { PrivateApt } from './private-apt.js';
import { isPermitted, ownFolder, toolFolders, type Environment } from './tool-folders.js';
import { unpackPackages } from './unpack-packages.js';

/** The program of libheif that reads photos of iPhones. Newer versions have the first name. */
const names = ['heif-dec', 'heif-convert'];

/** Returns its path; undefined if it is neither on PATH nor where `provideHeif` puts it. */
export async function findHeif(path: string | undefined, env?: Environment): Promise<string | undefined> {
  const installed = toolFolders('heif', env).map((folder) => join(folder, 'bin'));
  for (const folder of [...(path ?? '').split(delimiter).filter(isAbsolute), ...installed]) {
    for (const name of names)
      if (await isPermitted(join(folder, name), constants.X_OK)) return join(folder, name);
  }
  return undefined;
}

/**
 * Unpacks the program from Debian's packages and returns its path. `folder` is where to install it. Default: next
 * to this program if it is a clone that the user can write to, otherwise in the user's data folder. Throws an
 * error with a message of one line.
 */
export async function provideHeif({
  folder,
  env,
  signal,
}: {
  readonly folder?: string;
  readonly env?: Environment;
  readonly signal?: AbortSignal;
} = {}): Promise<string> {
  const target = folder ?? (await ownFolder('heif', env));
  await mkdir(dirname(target), { recursive: true });
  const work = await mkdtemp(`${target}-`);
  try {
    const files = await unpack(work, signal);
    const [name] = names.filter((one) => files.some((file) => file.endsWith(`/usr/bin/${one}`)));
    if (name === undefined) throw new Error('the package does not include a HEIC decoder');
    await mkdir(join(work, 'bin'));
    await writeFile(join(work, 'bin', name), wrapper(work, files, name));
    await chmod(join(work, 'bin', name), 0o755);
    await rm(target, { recursive: true, force: true });
    await rename(work, target);
    return join(target, 'bin', name);
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/** Returns the paths of all unpacked files. */
async function unpack(work: string, signal: AbortSignal | undefined): Promise<string[]> {
  const apt = await PrivateApt.create(join(work, 'lists'), signal);
  await apt.update();
  const options = { dependencies: true, apt, signal };
  const program = 'libheif-examples';
  // Since Debian 13, what decodes is a package of its own.
  const files = await unpackPackages(work, [program, 'libheif-plugin-libde265'], options).catch(async () => {
    signal?.throwIfAborted();
    return unpackPackages(work, [program], options);
  });
  await rm(join(work, 'lists'), { recursive: true });
  const entries = await readdir(files, { recursive: true, withFileTypes: true });
  return entries.filter((entry) => !entry.isDirectory()).map((entry) => join(entry.parentPath, entry.name));
}

/** A command that finds its libraries wherever the folder is. */
function wrapper(work: string, files: readonly string[], name: string): string {
  const variable = (key: string, pattern: RegExp) => {
    const found = files.filter((file) => pattern.test(file));
    const folders = new Set(found.map((file) => `$here/${relative(work, dirname(file))}`));
    return folders.size === 0 ? '' : `export ${key}="${[...folders].join(':')}"\n`;
  };
  const libraries = variable('LD_LIBRARY_PATH', /\.so(\.\d+)+$/);
  const plugins = variable('LIBHEIF_PLUGIN_PATH', /libheif-[^/]*\.so$/);
  return `#!/bin/sh
here=$(dirname "$0")/..
${libraries}${plugins}exec "$here/files/usr/bin/${name}" "$@"
`;
}
