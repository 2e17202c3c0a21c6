// @ts-check
// Native programs contain libraries that no package.json names. This file says which, and where their licenses come from.
// After a change, run `node scripts/licenses/update.js` (docs/development/releasing.md#licenses).
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

/**
 * @typedef {object} Library
 * @property {string} name
 * @property {string} license An SPDX expression.
 * @property {string} [debian] The Debian source package whose copyright file covers it.
 * @property {string} [authors] For a library that Debian lacks. It gets the standard text of its license.
 * @property {string} [version]
 */

/** @type {(name: string, license: string, debian?: string) => Library} */
const inDebian = (name, license, debian = name) => ({ name, license, debian });
/** @type {(license: string, authors: string, names: string) => Library[]} */
const by = (license, authors, names) => names.split(' ').map((name) => ({ name, license, authors }));

const lgpl = 'LGPL-3.0-or-later';

/** Its oldest part has terms of its own, which every copy must repeat. */
const imagequantAuthors = `1989, 1991 by Jef Poskanzer.

Permission to use, copy, modify, and distribute this software and its
documentation for any purpose and without fee is hereby granted, provided
that the above copyright notice appear in all copies and that both that
copyright notice and this permission notice appear in supporting
documentation.  This software is provided "as is" without express or
implied warranty.

Copyright (c) 1997-2002 by Greg Roelofs; based on an idea by Stefan Schneider.
Copyright (c) 2009-2014 by Kornel Lesiński.`;

/** By their keys in the package's versions.json. Its README says under which licenses they are used. */
const libvips = [
  inDebian('aom', 'BSD-2-Clause'),
  inDebian('archive', 'BSD-2-Clause', 'libarchive'),
  inDebian('cairo', 'MPL-1.1'),
  inDebian('cgif', 'MIT'),
  inDebian('exif', lgpl, 'libexif'),
  inDebian('expat', 'MIT'),
  inDebian('ffi', 'MIT', 'libffi'),
  inDebian('fontconfig', 'HPND-sell-variant'),
  inDebian('freetype', 'FTL'),
  inDebian('fribidi', lgpl),
  inDebian('glib', lgpl, 'glib2.0'),
  inDebian('harfbuzz', 'MIT-Modern-Variant'),
  inDebian('heif', lgpl, 'libheif'),
  inDebian('highway', 'BSD-3-Clause'),
  // Debian has a later version, which is under the GPL.
  ...by('BSD-2-Clause', imagequantAuthors, 'imagequant'),
  inDebian('lcms', 'MIT', 'lcms2'),
  // This fork and zlib-ng have the licenses of their origins.
  inDebian('mozjpeg', 'IJG AND BSD-3-Clause AND Zlib', 'libjpeg-turbo'),
  inDebian('pango', lgpl, 'pango1.0'),
  inDebian('pixman', 'MIT'),
  inDebian('png', 'libpng-2.0', 'libpng1.6'),
  ...by(lgpl, 'Tor Lillqvist', 'proxy-libintl'),
  // Debian's file also covers the Rust crates in it.
  inDebian('rsvg', lgpl, 'librsvg'),
  inDebian('tiff', 'libtiff'),
  inDebian('uhdr', 'MIT OR Apache-2.0', 'libultrahdr'),
  // Includes libnsgif.
  inDebian('vips', lgpl),
  inDebian('webp', 'BSD-3-Clause', 'libwebp'),
  inDebian('xml2', 'MIT', 'libxml2'),
  inDebian('zlib-ng', 'Zlib', 'zlib'),
];

/** The crates that Debian lacks. All others get their licenses from its packages. */
export const otherCrates = [
  ...by(
    'MIT AND BSD-2-Clause',
    'LongYinan, Nugine, Nick Galbreath, Wojciech Muła, Matthieu Darbois and Alfred Klomp',
    'argon2-rust',
  ),
  ...by('MIT', 'LongYinan and GitHub', 'napi napi-sys'),
  ...by('MIT OR Apache-2.0', 'Alex Crichton', 'dlmalloc'),
  ...by('MIT OR Apache-2.0', 'David Herman', 'neon'),
  ...by('MIT OR Apache-2.0', 'the Rust and WebAssembly Working Group', 'gloo-utils'),
  ...by('MPL-2.0', 'Bodil Stokke and Joe Neeman', 'imbl'),
  ...by('MIT', 'Lucio Franco', 'tonic-web'),
  ...by('MPL-2.0', 'the eyeball authors', 'eyeball eyeball-im'),
  ...by('MPL-2.0', 'the readlock authors', 'readlock'),
  ...by('MIT', 'the libSQL authors', 'libsql libsql-replication libsql-sys'),
  ...by('MIT', 'the rusqlite developers', 'libsql-rusqlite'),
  ...by('MIT OR Apache-2.0', 'gwenn and the libSQL authors', 'libsql-sqlite3-parser'),
  ...by('MIT', 'Alorel', 'matrix-indexed-db-futures wasm-evt-listener'),
  ...by(
    'Apache-2.0',
    'The Matrix.org Foundation C.I.C.',
    'matrix-sdk-common matrix-sdk-indexeddb matrix-sdk-qrcode',
  ),
  ...by(
    'Apache-2.0',
    'The Matrix.org Foundation C.I.C., Damir Jelić, Devin Ragotzy, Karl Linderhed and Timo Kösters',
    'matrix-sdk-crypto',
  ),
  ...by('Apache-2.0', 'The Matrix.org Foundation C.I.C. and Damir Jelić', 'matrix-sdk-store-encryption'),
];

const rust = {
  name: 'Rust standard library',
  license: 'MIT OR Apache-2.0',
  authors: 'The Rust Project Developers',
};

/**
 * Every npm package with native code needs an entry. A Rust binary names most of its crates, and `crates` has those that
 * it does not name: the dependencies of `otherCrates`.
 * @type {readonly { packages: RegExp, libraries?: readonly Library[], crates?: string, versions?: string }[]}
 */
const natives = [
  { packages: /^@img\/sharp-libvips-/, libraries: [...libvips, rust], versions: 'versions.json' },
  { packages: /^@img\/sharp-(?!wasm)/ },
  { packages: /^@msgpackr-extract\// },
  { packages: /^@node-rs\/argon2-/, libraries: [rust], crates: 'bitflags ctor libloading napi-sys' },
  {
    packages: /^@lmdb\//,
    libraries: [inDebian('LMDB', 'OLDAP-2.8', 'lmdb'), inDebian('LZ4', 'BSD-2-Clause', 'lz4')],
  },
  {
    packages: /^@libsql\//,
    libraries: [
      rust,
      inDebian('SQLite', 'blessing', 'sqlite3'),
      ...by('MIT', 'Ulrich Telle', 'SQLite3MultipleCiphers'),
    ],
    crates: 'bincode bitflags cbc fallible-iterator hashlink phf prost semver thiserror tower zerocopy',
  },
  {
    packages: /^@matrix-org\/matrix-sdk-crypto-wasm$/,
    libraries: [rust],
    crates: `bs58 byteorder eyeball-im getrandom gloo-timers gloo-utils http imbl js-option matrix-sdk-qrcode pbkdf2
      readlock ruma time ulid wasm-bindgen-futures wasm-evt-listener`,
  },
];

/** A path of a crate's source file, as the compiler leaves it in messages for panics. */
const cratePath =
  /(?:registry[/\\]src[/\\][\w.-]+|rust[/\\]deps)[/\\]([\w-]+?)-(\d+\.\d+\.\d+)[\w.+-]*[/\\]/g;

/** Cargo treats `_` and `-` alike, and Debian writes `-`. */
export const crateName = (/** @type {string} */ name) => name.toLowerCase().replaceAll('_', '-');

/**
 * What the native code of an npm package contains. Throws if this file does not know it.
 * @param {string} name
 * @param {string} folder
 * @returns {{ libraries: Library[], crates: { name: string, version?: string }[] }}
 */
export function embeddedIn(name, folder) {
  const binaries = binariesIn(folder);
  if (binaries.length === 0) return { libraries: [], crates: [] };
  const entry = natives.find(({ packages }) => packages.test(name));
  if (!entry) throw new Error(`${name} has native code. List its libraries in scripts/licenses/embedded.js.`);
  const { libraries = [], crates = '' } = entry;
  const readVersions = (/** @type {string} */ file) =>
    /** @type {Record<string, string>} */ (JSON.parse(readFileSync(join(folder, file), 'utf8')));
  const versions = entry.versions ? readVersions(entry.versions) : {};
  const unknown = Object.keys(versions).filter((key) => !libraries.some((library) => library.name === key));
  if (unknown.length > 0)
    throw new Error(
      `no license for ${unknown.join(', ')} in ${name}. Add it to scripts/licenses/embedded.js.`,
    );
  const paths = binaries.flatMap((file) => [...readFileSync(file, 'latin1').matchAll(cratePath)]);
  const found = new Map(
    paths.map(([, crate = '', version = '']) => [`${crate} ${version}`, { name: crate, version }]),
  );
  return {
    libraries: libraries.map((library) => {
      const version = versions[library.name];
      return version === undefined ? library : { ...library, version };
    }),
    crates: [...found.values(), ...(crates.match(/\S+/g) ?? []).map((crate) => ({ name: crate }))],
  };
}

/**
 * Leaves out the packages within the package.
 * @param {string} folder
 * @returns {string[]}
 */
function binariesIn(folder) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return entry.name === 'node_modules' ? [] : binariesIn(path);
    return /\.(node|wasm|dylib|dll|so(\.\d+)*)$/.test(entry.name) ? [path] : [];
  });
}
