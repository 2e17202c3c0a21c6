// @ts-check
// A signed apt repository as static files (https://wiki.debian.org/DebianRepository/Format).
// The new index is the old index plus the new packages. It never comes from listing the folder, which may have been on a web
// server: a file that somebody has added or changed there would get the publisher's signature.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** @import { SigningKey } from './signing-key.js' */

const suite = join('dists', 'stable');

export const sha256 = (/** @type {string | Buffer} */ content) =>
  createHash('sha256').update(content).digest('hex');
/** @type {(stanza: string, name: string) => string} */
const fieldOf = (stanza, name) => new RegExp(`^${name}: (.*)`, 'm').exec(stanza)?.[1] ?? '';

/**
 * Adds the packages to the repository, which keeps its earlier versions. Creates the repository if there is none.
 * @param {string} folder
 * @param {readonly string[]} packages Paths of .deb files.
 * @param {SigningKey} key
 */
export function addToRepository(folder, packages, key) {
  const stanzas = publishedPackages(folder, key);
  for (const file of packages) {
    const control = execFileSync('dpkg-deb', ['--field', file], { encoding: 'utf8' }).trim();
    const name = ['Package', 'Version', 'Architecture'].map((field) => fieldOf(control, field)).join('_');
    const [path, content] = [`pool/main/${name}.deb`, readFileSync(file)];
    const checksum = sha256(content);
    const earlier = stanzas.find((stanza) => fieldOf(stanza, 'Filename') === path);
    if (earlier === undefined) {
      write(join(folder, path), content);
      stanzas.push(`${control}\nFilename: ${path}\nSize: ${content.length}\nSHA256: ${checksum}`);
    } else if (fieldOf(earlier, 'SHA256') !== checksum) {
      throw new Error(
        `${folder} already has a different ${name}.deb. Servers that installed it would never get this one, so raise the version.`,
      );
    }
  }
  const architectures = [...new Set(stanzas.map((stanza) => fieldOf(stanza, 'Architecture')))].sort();
  const indexes = architectures.map((architecture) => {
    const text = `${stanzas.filter((stanza) => fieldOf(stanza, 'Architecture') === architecture).join('\n\n')}\n`;
    const path = `main/binary-${architecture}/Packages`;
    for (const place of [byHash(path, sha256(text)), path]) write(join(folder, suite, place), text);
    return ` ${sha256(text)} ${Buffer.byteLength(text)} ${path}`;
  });
  const release = [
    ...['Origin: Holdfast', 'Label: Holdfast', 'Suite: stable', 'Codename: stable', 'Components: main'],
    `Architectures: ${architectures.join(' ')}`,
    `Date: ${new Date().toUTCString().replace('GMT', 'UTC')}`,
    // Clients then find the index of the InRelease that they have, even during an upload or behind a cache.
    'Acquire-By-Hash: yes',
    'SHA256:',
    ...indexes,
  ];
  write(join(folder, 'holdfast.asc'), key.publicKey());
  write(join(folder, suite, 'InRelease'), key.signInline(`${release.join('\n')}\n`));
}

/**
 * The entry of each package in the repository. Throws if any file differs from what the key has signed.
 * @param {string} folder
 * @param {SigningKey} key
 * @returns {string[]}
 */
export function publishedPackages(folder, key) {
  const signed = join(folder, suite, 'InRelease');
  if (!existsSync(signed)) {
    if (existsSync(join(folder, 'pool')))
      throw new Error(`${signed} is missing. Restore the repository from a backup.`);
    return [];
  }
  /** @type {(path: string, checksum: string) => Buffer} */
  const readChecked = (path, checksum) => {
    const file = join(folder, path);
    const content = existsSync(file) ? readFileSync(file) : undefined;
    if (!content || sha256(content) !== checksum)
      throw new Error(`${file} is missing or was changed. Restore the repository from a backup.`);
    return content;
  };
  let release;
  try {
    release = key.verify(readFileSync(signed, 'utf8'));
  } catch (cause) {
    throw new Error(`${signed} was changed, or another key signed it: ${String(cause)}`, { cause });
  }
  const stanzas = [...release.matchAll(/^ (\w{64}) \d+ (\S+)$/gm)].flatMap(([, checksum = '', path = '']) =>
    readChecked(join(suite, byHash(path, checksum)), checksum)
      .toString()
      .trim()
      .split('\n\n'),
  );
  for (const stanza of stanzas) readChecked(fieldOf(stanza, 'Filename'), fieldOf(stanza, 'SHA256'));
  return stanzas;
}

/** @type {(path: string, checksum: string) => string} */
const byHash = (path, checksum) => join(dirname(path), 'by-hash', 'SHA256', checksum);

/**
 * A web server may be serving the folder, so each file appears whole.
 * @param {string} path
 * @param {string | Buffer} content
 */
function write(path, content) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(`${path}.new`, content);
  renameSync(`${path}.new`, path);
}
