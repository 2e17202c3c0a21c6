// Node.js as conda-forge builds it, with its libraries beside it: it runs from any folder, on glibc 2.28 and newer.
import { spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  statSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, relative } from 'node:path';
import { sqliteLicense } from './licenses/components.js';

/**
 * Puts `bin/node` and `lib/` into `folder`, and returns what they consist of. `version`: such as '24', for its newest release.
 * Throws an error that says what is missing.
 *
 * @param {string} version
 * @param {string} folder
 * @param {string} [prefix] Where it will be installed. OpenSSL looks for its modules and certificates there, so this must not
 * stay a temporary folder, which any user of the other machine could create.
 * @returns {import('./licenses/components.js').Component[]}
 */
export function fetchNode(version, folder, prefix = folder) {
  const work = mkdtempSync(join(tmpdir(), 'holdfast-node-'));
  try {
    const whole = join(work, 'whole');
    unpackFromConda(`nodejs=${version}`, whole, join(work, 'root'), ['--relocate-prefix', prefix]);
    const program = join(whole, 'bin', 'node');
    const files = [program, ...librariesOf(program, whole)];
    for (const file of files) {
      const place = join(folder, basename(dirname(file)), basename(file));
      mkdirSync(dirname(place), { recursive: true });
      cpSync(file, place, { dereference: true });
    }
    return packagesOf(files, whole).map((one) => componentOf(one, whole));
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

/**
 * Unpacks a package of conda-forge and what it needs. Throws an error that says what is missing.
 *
 * @param {string} name with or without a version
 * @param {string} folder a new one
 * @param {string} downloads a folder for what was fetched, not needed any more afterwards
 * @param {string[]} [options] for micromamba
 */
export function unpackFromConda(name, folder, downloads, options = []) {
  // Neither this machine's settings nor other channels have a say in it.
  run('micromamba', [
    ...['create', '--yes', '--quiet', '--no-rc', '--root-prefix', downloads, '--prefix', folder],
    ...['--override-channels', '--channel', 'conda-forge', ...options, name],
  ]);
}

/**
 * @param {ReturnType<typeof packagesOf>[number]} condaPackage
 * @param {string} folder
 */
function componentOf({ name, version, license, extracted_package_dir: unpacked, files }, folder) {
  const own = join(unpacked, 'info', 'licenses');
  const paths = [
    ...(existsSync(own) ? readdirSync(own, { recursive: true }).map((file) => join(own, String(file))) : []),
    // The compiler's libraries have theirs in another place.
    ...files.filter((file) => file.startsWith('share/licenses/')).map((file) => join(folder, file)),
  ];
  const texts = paths.filter((path) => statSync(path).isFile()).map((path) => readFileSync(path, 'utf8'));
  if (name === 'libsqlite') texts.push(sqliteLicense());
  if (texts.length === 0) throw new Error(`conda-forge's ${name} ${version} has no license text`);
  return {
    name,
    version,
    license,
    purl: `pkg:conda/${name}@${version}?channel=conda-forge`,
    text: texts.join('\n\n'),
  };
}

/**
 * The libraries that a program loads from below `folder`.
 *
 * @param {string} program
 * @param {string} folder
 */
function librariesOf(program, folder) {
  const paths = run('ldd', [program]).matchAll(/=> (\S+)/g);
  return [...paths].map(([, path = '']) => join(path)).filter((path) => path.startsWith(join(folder, 'lib')));
}

/**
 * What is noted of the packages in `folder` that these files belong to.
 *
 * @param {string[]} files
 * @param {string} folder
 * @returns {{ name: string, version: string, license: string, extracted_package_dir: string, files: string[] }[]}
 */
function packagesOf(files, folder) {
  const notes = join(folder, 'conda-meta');
  const wanted = new Set(files.map((file) => relative(folder, file)));
  return readdirSync(notes)
    .filter((file) => file.endsWith('.json'))
    .map((file) => JSON.parse(readFileSync(join(notes, file), 'utf8')))
    .filter((one) => one.files.some((/** @type {string} */ file) => wanted.has(file)));
}

/**
 * @param {string} command
 * @param {string[]} args
 */
function run(command, args) {
  const { error, status, stdout, stderr } = spawnSync(command, args, { encoding: 'utf8' });
  if (error && 'code' in error && error.code === 'ENOENT') throw new Error(`${command} is missing`);
  if (error) throw error;
  if (status !== 0) throw new Error(`${command} ${args.join(' ')} failed:\n${stdout}${stderr}`);
  return stdout;
}
