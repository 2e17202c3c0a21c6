// @ts-check
// `node scripts/licenses/update.js` writes copyrights.json.gz: the licenses of the libraries inside native code. Their npm
// packages and etcd ship without them. Debian has reviewed the same libraries, so this takes its copyright files.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import { productionPackages } from '../release/production-packages.js';
import { root } from '../setup.js';
import { copyrightsFile, manifestOf } from './components.js';
import { crateName, embeddedIn, otherCrates } from './embedded.js';

/** @typedef {{ name: string, source: string, size: number, provides: string[], builtUsing: string }} DebianPackage */

/** @type {(message: string) => never} */
const fail = (message) => {
  throw new Error(message);
};
/** @type {<Module>(name: string) => Promise<Module>} */
const compiled = (name) => import(pathToFileURL(join(root, 'dist', 'platform', 'tools', name)).href);

// No setup here: it fails while a license is missing, but only after it has compiled these.
/** @type {typeof import('../../src/platform/tools/private-apt.js')} */
const { PrivateApt } = await compiled('private-apt.js');
/** @type {typeof import('../../src/platform/tools/unpack-packages.js')} */
const { unpackPackages } = await compiled('unpack-packages.js');

const work = mkdtempSync(join(tmpdir(), 'holdfast-licenses-'));
process.once('exit', () => rmSync(work, { recursive: true, force: true }));
const apt = await PrivateApt.create(join(work, 'lists'));
await apt.update('sid');
const index = await readIndex();

/** @type {import('./components.js').Copyrights} */
const copyrights = { sources: {}, crates: {}, etcd: [], common: {} };
const embedded = productionPackages().map((folder) => embeddedIn(manifestOf(folder).name, folder));
await addCrates(embedded.flatMap(({ crates }) => crates.map(({ name }) => crateName(name))));
const builtUsing = index.find(({ name }) => name === 'etcd-server')?.builtUsing ?? '';
copyrights.etcd = [...builtUsing.matchAll(/(golang\S+) \(/g)].map(([, name = '']) => name);
if (copyrights.etcd.length === 0) fail("Debian's etcd-server does not name its Go libraries");
const libraries = embedded.flatMap((one) => one.libraries.flatMap(({ debian }) => debian ?? []));
await addSources([...new Set([...libraries, ...copyrights.etcd])]);
for (const name of readdirSync('/usr/share/common-licenses'))
  copyrights.common[name] = readFileSync(join('/usr/share/common-licenses', name), 'utf8');
writeFileSync(copyrightsFile, gzipSync(JSON.stringify(copyrights, undefined, 1), { level: 9 }));
process.stdout.write(`wrote ${Object.keys(copyrights.sources).length} copyright files\n`);

/** @returns {Promise<DebianPackage[]>} Smallest first. */
async function readIndex() {
  const file = (await apt.run('indextargets', '--format', '$(FILENAME)', 'Created-By: Packages')).trim();
  const text = execFileSync('/usr/lib/apt/apt-helper', ['cat-file', file], {
    maxBuffer: Infinity,
    encoding: 'utf8',
  });
  const packages = text.split('\n\n').map((stanza) => {
    const field = (/** @type {string} */ key) => new RegExp(`^${key}: (.*)`, 'm').exec(stanza)?.[1] ?? '';
    const name = field('Package');
    const [source = name] = /\S+/.exec(field('Source')) ?? [];
    const provides = field('Provides').match(/librust-\S+-dev/g) ?? [];
    return { name, source, size: Number(field('Size')), provides, builtUsing: field('Static-Built-Using') };
  });
  return packages.sort((a, b) => a.size - b.size);
}

/**
 * Unpacks the packages, and stores their copyright files. Returns the folder.
 * @param {readonly DebianPackage[]} packages
 */
async function unpack(packages) {
  const files = await unpackPackages(work, [...new Set(packages.map(({ name }) => name))], { apt });
  for (const { name, source } of packages) {
    const file = join(files, 'usr', 'share', 'doc', name, 'copyright');
    if (!existsSync(file)) continue;
    const paragraphs = readFileSync(file, 'utf8')
      .trim()
      .split(/\n{2,}/);
    // Debian's own packaging is not part of any binary. Its paragraph stays if it has the text of a license.
    const isPackaging = (/** @type {string} */ text) =>
      /^Files:\s+debian\/\*\n(?![^]*^License:.*\n )/m.test(text);
    copyrights.sources[source] = paragraphs.filter((text) => !isPackaging(text)).join('\n\n');
  }
  return files;
}

/**
 * Some packages only link to another one's copyright file, so this tries each package of a source in turn.
 * @param {readonly string[]} sources
 */
async function addSources(sources, attempt = 0) {
  const missing = sources.filter((source) => !(source in copyrights.sources));
  if (missing.length === 0) return;
  // After a source was renamed, only a package still has its name.
  const next = (/** @type {string} */ source) => ({
    ...(index.filter((one) => one.source === source || one.name === `${source}-dev`)[attempt] ??
      fail(`Debian has no copyright file for ${source}`)),
    source,
  });
  await unpack(missing.map(next));
  await addSources(missing, attempt + 1);
}

/**
 * Also adds the crates that these always need at run time.
 * @param {readonly string[]} names
 */
async function addCrates(names) {
  const wanted = [...new Set(names)].filter(
    (name) => !(name in copyrights.crates) && !otherCrates.some((other) => other.name === name),
  );
  if (wanted.length === 0) return;
  const packageOf = (/** @type {string} */ crate) =>
    index.find(({ name }) => name === `librust-${crate}-dev`) ??
    index.findLast(({ provides }) => provides.includes(`librust-${crate}-dev`));
  const unknown = wanted.filter((name) => !packageOf(name));
  if (unknown.length > 0)
    fail(`Debian lacks these crates. Add them to otherCrates in embedded.js: ${unknown.join(' ')}`);
  const registry = join(
    await unpack(wanted.flatMap((name) => packageOf(name) ?? [])),
    'usr/share/cargo/registry',
  );
  const folders = readdirSync(registry);
  for (const name of wanted) {
    const folder = folders.find((one) => crateName(one.replace(/-\d+\.\d+\.\d.*/, '')) === name);
    const manifest = readFileSync(join(registry, folder ?? name, 'Cargo.toml'), 'utf8');
    const [, license = fail(`the crate ${name} declares no license`)] =
      /^license = "(.*)"/m.exec(manifest) ?? [];
    // A macro's dependencies only run in the compiler.
    const needs = /^proc[-_]macro = true/m.test(manifest) ? [] : dependenciesIn(manifest);
    copyrights.crates[name] = {
      source: packageOf(name)?.source ?? '',
      license: license.replaceAll(/ *\/ */g, ' OR '),
      needs,
    };
  }
  await addCrates(wanted.flatMap((name) => copyrights.crates[name]?.needs ?? []));
}

/**
 * Those that are neither optional nor for a particular system. Cargo writes a table for each, and people write a line.
 * @param {string} manifest
 * @returns {string[]}
 */
function dependenciesIn(manifest) {
  const tables = manifest.split(/^\[/m).flatMap((table) => {
    if (table.startsWith('dependencies]')) return table.split(/\n(?=[\w-]+(?:\.workspace)? *=)/).slice(1);
    return table.startsWith('dependencies.') ? [table.slice('dependencies.'.length)] : [];
  });
  return tables
    .filter((text) => !/optional *= *true/.test(text))
    .map((text) => crateName(/package *= *"(.*?)"/.exec(text)?.[1] ?? /^[\w-]+/.exec(text)?.[0] ?? ''));
}
