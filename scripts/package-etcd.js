// @ts-check
// Selects the builds of etcd for a package. src/cluster/etcd-supervisor/find-etcd.ts reads the layout.
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { fetchEtcd } from './debian-tool.js';
import { etcdLibraries } from './licenses/components.js';
import { root } from './setup.js';

const home = join('.setup', 'etcd');
/** Existing clusters run this minor version, and cannot skip one, so every package has it. */
const base = '3.5';

const minorOf = (/** @type {string} */ version) => version.split('.', 2).join('.');
/** @type {<Module>(name: string) => Promise<Module>} */
const compiled = (name) => import(pathToFileURL(join(root, 'dist', 'cluster', 'etcd-supervisor', name)).href);

/**
 * Runs each program, and prints its known faults. Throws an error with a message of one line.
 * @param {readonly string[]} folders Each has the program `etcd` and its license.
 * @returns {Promise<{ files: [string, string][], components: import('./licenses/components.js').Component[] }>} For each
 * file, its path in the package and its source.
 */
export async function packageEtcd(folders) {
  /** @type {Map<string, { program: string, license: string, version: string }>} */
  const builds = new Map();
  for (const folder of folders) {
    const program = join(folder, 'etcd');
    const version = await verify(program);
    const minor = minorOf(version);
    const license = ['LICENSE', 'copyright'].map((name) => join(folder, name)).find(existsSync);
    if (!license) throw new Error(`put etcd's license into ${folder}, as LICENSE or copyright`);
    if (builds.has(minor))
      throw new Error(`etcd ${minor} is given twice: name one build for each minor version`);
    builds.set(minor, { program, license, version });
  }
  if (!builds.has(base)) builds.set(base, await fetchBase());
  /** @type {[string, string][]} */
  const files = [...builds].flatMap(([minor, { program, license }]) => [
    [join(home, minor === base ? 'bin' : minor, 'etcd'), program],
    [join(home, minor === base ? '' : minor, 'copyright'), license],
  ]);
  const components = [...builds.values()].map(({ license, version }) => ({
    name: 'etcd',
    version,
    license: 'Apache-2.0',
    purl: `pkg:golang/go.etcd.io/etcd/server/v3@v${version}`,
    text: readFileSync(license, 'utf8'),
    contains: etcdLibraries(),
  }));
  return { files, components };
}

async function fetchBase() {
  const folder = join(root, home);
  const license = join(folder, 'copyright');
  if (!existsSync(license)) rmSync(folder, { recursive: true, force: true });
  const program = String(
    await fetchEtcd(folder, (/** @type {string} */ version) => minorOf(version) === base),
  );
  return { program, license, version: await verify(program) };
}

/**
 * Throws unless a new node would accept the program.
 * @param {string} program
 * @returns {Promise<string>} Its version.
 */
async function verify(program) {
  /** @type {typeof import('../src/cluster/etcd-supervisor/find-etcd.js')} */
  const { findEtcd } = await compiled('find-etcd.js');
  /** @type {typeof import('../src/cluster/etcd-supervisor/choose-etcd.js')} */
  const { chooseEtcd, flawOf } = await compiled('choose-etcd.js');
  const choice = chooseEtcd(await findEtcd({ configured: program, path: undefined }), {
    data: undefined,
    others: [],
  });
  const { version } = choice.program;
  const flaw = flawOf(version);
  if (flaw) process.stderr.write(`holdfast: etcd ${version} ${flaw}. Use --etcd-from to pack a newer one.\n`);
  return version;
}
