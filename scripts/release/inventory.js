// @ts-check
// Lists all third-party software of a package: as license notices, and as a software bill of materials in CycloneDX 1.6.
import { randomUUID } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { manifestOf, noticesOf, npmComponent, packagesIn } from '../licenses/components.js';
import { root } from '../setup.js';
import { productionPackages } from './production-packages.js';

/** @import { Component } from '../licenses/components.js' */

export const noticesFile = 'THIRD-PARTY-LICENSES.txt';
export const billFile = 'sbom.cdx.json';

/** Each bundler writes which packages it has copied from. Most of these are devDependencies. */
const bundles = [
  'dist/program/LICENSES.txt',
  'dist/library/LICENSES.txt',
  'dist/modules/LICENSES.txt',
  'dist-web/licences.txt',
  'dist-web/font-licences.txt',
  'dist-help/assets/licenses.txt',
];

const read = (/** @type {string} */ path) => readFileSync(join(root, path), 'utf8');

/**
 * The npm packages that the program loads or was bundled with, and its data from elsewhere. Throws if a license is missing.
 * @returns {Component[]}
 */
export function programComponents() {
  const { packages } = /** @type {{ packages: Record<string, { version: string }> }} */ (
    JSON.parse(read('package-lock.json'))
  );
  const bundled = bundles.flatMap((file) => {
    const listed = packagesIn(read(file));
    if (listed.length === 0) throw new Error(`${file} lists no packages`);
    return listed.map(({ name, version }) => {
      const isIt = (/** @type {string} */ path) =>
        path.endsWith(`node_modules/${name}`) && packages[path]?.version === version;
      const path = Object.keys(packages).find(isIt);
      if (path === undefined)
        throw new Error(`${file} lists ${name} ${version}, but package-lock.json does not`);
      return join(root, path);
    });
  });
  const components = [...new Set([...productionPackages(), ...bundled])].sort().map(npmComponent);
  return [...new Map(components.map((component) => [component.purl, component])).values(), emojiNames()];
}

/** @returns {Component} */
function emojiNames() {
  const header = /^(#.*\n)+/.exec(read('locales/emoji/all-emoji-de.txt'))?.[0] ?? '';
  const [, version, text] =
    /CLDR (\S+)[^]*?(UNICODE LICENSE[^]*)/.exec(header.replaceAll(/^# ?/gm, '')) ?? [];
  if (text === undefined) throw new Error('the emoji names in locales/emoji have no license');
  return { name: 'unicode-cldr', version, license: 'Unicode-3.0', text };
}

/**
 * Writes `noticesFile` and `billFile` into the folder.
 * @param {string} folder
 * @param {readonly Component[]} components
 */
export function writeInventory(folder, components) {
  const { name, version } = manifestOf(root);
  const heading = `Holdfast ${version} is under the Apache License 2.0. It includes the following software.\n\n`;
  writeFileSync(join(folder, noticesFile), heading + noticesOf(components));
  const entries = components.map((one) => ({
    'bom-ref': `${one.name}@${one.version ?? ''}`,
    ...entryOf(one),
  }));
  const licenses = [{ expression: 'Apache-2.0' }];
  const bill = {
    bomFormat: 'CycloneDX',
    specVersion: '1.6',
    serialNumber: `urn:uuid:${randomUUID()}`,
    version: 1,
    metadata: {
      timestamp: new Date().toISOString(),
      component: { 'bom-ref': name, type: 'application', name, version, licenses },
    },
    components: entries,
    dependencies: [{ ref: name, dependsOn: entries.map((entry) => entry['bom-ref']) }],
  };
  writeFileSync(join(folder, billFile), `${JSON.stringify(bill, undefined, 1)}\n`);
}

/**
 * @param {Component} component
 * @returns {object}
 */
function entryOf({ name, version, license, isInformal, purl, contains = [] }) {
  return {
    type: 'library',
    name,
    version,
    purl,
    licenses: [isInformal ? { license: { name: license } } : { expression: license }],
    components: contains.length > 0 ? contains.map(entryOf) : undefined,
  };
}
