// @ts-check
// The third-party software in a build, with its licenses. Every function throws if a license is missing.
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { crateName, embeddedIn, otherCrates } from './embedded.js';

/**
 * @typedef {object} Component
 * @property {string} name
 * @property {string | undefined} [version] Missing if the binary that contains it does not tell.
 * @property {string} license
 * @property {boolean} [isInformal] Whether `license` is a name and no SPDX expression.
 * @property {string} [purl] Its package URL.
 * @property {string} text Its copyright notices and license texts.
 * @property {Component[]} [contains]
 */

/**
 * @typedef {object} Copyrights
 * @property {Record<string, string>} sources Debian's copyright files, by source package.
 * @property {Record<string, { source: string, license: string, needs: string[] }>} crates
 * @property {string[]} etcd The source packages of the Go libraries in Debian's etcd.
 * @property {Record<string, string>} common The files of /usr/share/common-licenses.
 */

export const copyrightsFile = join(import.meta.dirname, 'copyrights.json.gz');
const update = 'Run node scripts/licenses/update.js.';

/** @type {Copyrights | undefined} */
let cached;

/** @returns {Copyrights} */
function copyrights() {
  cached ??= /** @type {Copyrights} */ (JSON.parse(gunzipSync(readFileSync(copyrightsFile)).toString()));
  return cached;
}

/** @typedef {{ name: string, version: string, license?: unknown, author?: string | { name: string } }} Manifest */

export const manifestOf = (/** @type {string} */ folder) =>
  /** @type {Manifest} */ (JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')));

/**
 * @param {string} folder Of an npm package.
 * @returns {Component}
 */
export function npmComponent(folder) {
  const { name, version, license, author = `the authors of ${name}` } = manifestOf(folder);
  if (typeof license !== 'string' || /^(UNLICENSED|)$/.test(license))
    throw new Error(`${name} ${version} declares no license`);
  const texts = readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isFile() && /^(licen[cs]e|copying|notice)/i.test(entry.name))
    .map((entry) => readFileSync(join(folder, entry.name), 'utf8'));
  const text =
    texts.join('\n\n').trim() ||
    standardText(name, license, typeof author === 'string' ? author : author.name);
  const { libraries, crates } = embeddedIn(name, folder);
  const contains = [...libraries.map(libraryComponent), ...crateComponents(crates, name)];
  return { name, version, license, purl: `pkg:npm/${name.replace('@', '%40')}@${version}`, text, contains };
}

/**
 * The Go libraries in Debian's build of etcd. Its binary does not name them.
 * @returns {Component[]}
 */
export function etcdLibraries() {
  return copyrights().etcd.map((name) => {
    const text = debianText(name);
    const [, license = 'see its copyright file'] = /^Files:\s+\*$[^]*?^License: *(.+)/m.exec(text) ?? [];
    return { name, license, isInformal: true, text };
  });
}

/** SQLite is in the public domain, so its builds come without a license file. */
export const sqliteLicense = () => debianText('sqlite3');

/**
 * @param {import('./embedded.js').Library} library
 * @returns {Component}
 */
function libraryComponent({ name, version, license, debian, authors = '' }) {
  return { name, version, license, text: debian ? debianText(debian) : standardText(name, license, authors) };
}

/**
 * @param {readonly { name: string, version?: string }[]} found
 * @param {string} container
 * @returns {Component[]} With the crates that these need.
 */
function crateComponents(found, container) {
  const { crates } = copyrights();
  const names = new Set(found.map(({ name }) => crateName(name)));
  for (const name of names) for (const next of crates[name]?.needs ?? []) names.add(next);
  return [...names].sort().flatMap((key) => {
    const known = crates[key];
    const library = known
      ? { name: key, license: known.license, debian: known.source }
      : otherCrates.find(({ name }) => name === key);
    if (!library) throw new Error(`no license for the Rust crate ${key} in ${container}. ${update}`);
    const component = libraryComponent(library);
    const seen = found.filter(({ name, version }) => crateName(name) === key && version !== undefined);
    if (seen.length === 0) return component;
    return seen.map(({ name, version = '' }) => ({
      ...component,
      name,
      version,
      purl: `pkg:cargo/${name}@${version}`,
    }));
  });
}

/** @param {string} source */
function debianText(source) {
  const text = copyrights().sources[source];
  if (!text) throw new Error(`no license for ${source}. ${update}`);
  return `From Debian's package ${source}:\n\n${text}`;
}

/** Long licenses by their SPDX names. `noticesOf` appends their texts once. */
const longLicenses = new Map([
  ['Apache-2.0', ['Apache-2.0']],
  ['GPL-3.0-only WITH GCC-exception-3.1', ['GPL-3']],
  ['MPL-1.1', ['MPL-1.1']],
  ['MPL-2.0', ['MPL-2.0']],
  ['LGPL-3.0-or-later', ['LGPL-3', 'GPL-3']],
]);

/** @type {(expression: string) => string[]} */
const licensesIn = (expression) => expression.split(/[()]| (?:AND|OR) /).filter(Boolean);

/**
 * For software that names its license, but ships no text.
 * @param {string} name
 * @param {string} license
 * @param {string} authors
 */
function standardText(name, license, authors) {
  const texts = licensesIn(license).map((id) => {
    if (longLicenses.has(id)) return `Licensed under ${id}, whose text is at the end of this file.`;
    if (!readdirSync(import.meta.dirname).includes(`${id}.txt`))
      throw new Error(`${name} has no license file. Add the text of ${id} to scripts/licenses/${id}.txt.`);
    return readFileSync(join(import.meta.dirname, `${id}.txt`), 'utf8').trim();
  });
  return [`Copyright (c) ${authors}`, ...texts].join('\n\n');
}

/**
 * One text with all notices, and with the long licenses that they only refer to.
 * @param {readonly Component[]} components
 * @returns {string}
 */
export function noticesOf(components) {
  const { common } = copyrights();
  /** @type {Map<string, string>} The heading under which a text came first. */
  const printed = new Map();
  /** @type {Set<string>} */
  const appended = new Set();
  /** @type {(component: Component, container?: string) => string[]} */
  const sectionsOf = ({ name, version, license, text, contains = [] }, container) => {
    const title = version === undefined ? name : `${name} ${version}`;
    const heading = container ? `In ${container}: ${title} (${license})` : `${title} (${license})`;
    const first = container && printed.get(text);
    if (!printed.has(text)) printed.set(text, heading);
    for (const id of licensesIn(license)) for (const file of longLicenses.get(id) ?? []) appended.add(file);
    for (const [, file = ''] of text.matchAll(/common-licenses\/([\w.-]*\w)/g))
      if (file in common) appended.add(file);
    return [
      `${heading}\n\n${first ? `See "${first}".` : text}`,
      ...contains.flatMap((one) => sectionsOf(one, name)),
    ];
  };
  const sections = components.flatMap((component) => sectionsOf(component));
  const texts = [...appended]
    .sort()
    .map(
      (file) =>
        `The text of ${file} (on Debian: /usr/share/common-licenses/${file})\n\n${common[file] ?? ''}`,
    );
  return `${[...sections, ...texts].join(separator)}\n`;
}

const separator = `\n\n${'-'.repeat(80)}\n\n`;

/**
 * The npm packages in a text of `noticesOf`.
 * @param {string} notices
 * @returns {{ name: string, version: string }[]}
 */
export function packagesIn(notices) {
  return notices.split(separator).flatMap((section) => {
    const [, name, version] = /^(\S+) (\d\S*) \(.*\)\n/.exec(section) ?? [];
    return name && version ? [{ name, version }] : [];
  });
}
