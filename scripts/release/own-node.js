// @ts-check
// Gives a package its own Node.js, so that it needs nothing but the C library.
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fetchNode } from '../conda-node.js';

/** A release with long-term support. */
const nodeVersion = '24';
const installed = '/opt/holdfast';

/** How the installed package starts. */
export const installedProgram = `${installed}/node/bin/node ${installed}/bin/holdfast.js`;
export const units = ['holdfast.service', 'holdfast@.service'];

const launcher = `#!/bin/sh
bin=$(dirname "$(readlink -f "$0")")
exec "$bin/../node/bin/node" "$bin/holdfast.js" "$@"
`;

/**
 * Adds `node/` and the command `bin/holdfast`, and makes the systemd units use them.
 * @param {string} folder The assembled package.
 * @returns {import('../licenses/components.js').Component[]} Node.js and its libraries.
 */
export function addNode(folder) {
  const components = fetchNode(nodeVersion, join(folder, 'node'), `${installed}/node`);
  writeFileSync(join(folder, 'bin', 'holdfast'), launcher, { mode: 0o755 });
  for (const unit of units) {
    const file = join(folder, 'ops', unit);
    const text = readFileSync(file, 'utf8').replace(
      `/usr/bin/env node ${installed}/bin/holdfast.js`,
      installedProgram,
    );
    if (!text.includes(installedProgram))
      throw new Error(`ops/${unit} does not start ${installed}/bin/holdfast.js`);
    writeFileSync(file, text);
  }
  return components;
}

/**
 * The oldest glibc on which all native code in the folder runs, such as 2.34.
 * @param {string} folder
 * @returns {string}
 */
export function requiredGlibc(folder) {
  const minors = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && /^(node|etcd)$|\.(node|so(\.\d+)*)$/.test(entry.name))
    .flatMap(({ parentPath, name }) => [
      ...readFileSync(join(parentPath, name), 'latin1').matchAll(/\0GLIBC_2\.(\d+)(?=\0)/g),
    ])
    .map(([, minor]) => Number(minor));
  return `2.${Math.max(...minors)}`;
}
