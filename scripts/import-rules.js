// Turns the order of folders in scripts/layers into rules for the linter. It matches the text of an import, which is
// relative, so every folder gets patterns of its own.
import { readdirSync } from 'node:fs';
import { posix } from 'node:path';
import * as chat from './layers/chat.js';
import * as clients from './layers/clients.js';
import * as features from './layers/features.js';
import * as server from './layers/server.js';
import * as src from './layers/src.js';
import * as web from './layers/web.js';

/**
 * The subfolders of a folder in layers, lowest first. A subfolder imports only from lower layers, and not from its
 * neighbours in the same layer. Types count, tests do not. `.` stands for the files beside the subfolders. Where
 * these belong to several layers, each is listed by its name instead.
 * @typedef {Record<string, string[][]>} Layers
 * @typedef {{ regex: string, message: string }} Pattern
 * @typedef {Map<string, string[]>} Tree The names of the source files in each folder.
 */

/** @type {Layers} */
const layers = {
  ...src.layers,
  ...chat.layers,
  ...features.layers,
  ...server.layers,
  ...clients.layers,
  ...web.layers,
};
const maxSourceFiles = 40;

/** @type {(folder: string, parent: string) => boolean} */
const isIn = (folder, parent) => `${folder}/`.startsWith(`${parent}/`);
/** @type {(folder: string, parent: string) => string} */
const partOf = (folder, parent) => posix.relative(parent, folder).split('/')[0] || '.';
/** @type {(folder: string, parent: string) => number} */
const layerOf = (folder, parent) =>
  (layers[parent] ?? []).findIndex((layer) => layer.includes(partOf(folder, parent)));
/** @type {(folder: string) => string[]} */
const layeredParents = (folder) => Object.keys(layers).filter((parent) => isIn(folder, parent));
/** @type {(folder: string) => boolean} */
const listsFiles = (folder) => (layers[folder] ?? []).flat().some((part) => part.endsWith('.ts'));

/**
 * What needs a place in the order: the folder, or each of its files.
 * @type {(folder: string, files: string[]) => string[]}
 */
const unitsOf = (folder, files) => (listsFiles(folder) ? files.map((file) => `${folder}/${file}`) : [folder]);

/**
 * @param {string} root
 * @returns {Tree}
 */
export function readTree(root) {
  const tree = new Map();
  for (const top of ['src', 'web/src']) {
    for (const name of readdirSync(posix.join(root, top), { recursive: true, encoding: 'utf8' })) {
      if (!/\.(tsx?|css)$/.test(name)) continue;
      const { dir, base } = posix.parse(posix.join(top, name));
      if (!tree.has(dir)) tree.set(dir, []);
      if (!base.includes('.test.')) tree.get(dir).push(base);
    }
  }
  return tree;
}

/**
 * @param {Tree} tree
 * @returns {string[]} A line for each folder that is too large, or has no place in the order.
 */
export function layoutErrors(tree) {
  return [...tree].flatMap(([folder, files]) => {
    const isUnknown = isIn(folder, 'src') && !(partOf(folder, 'src') in src.arrows);
    const unplaced = unitsOf(folder, files).find((unit) =>
      layeredParents(unit).some((parent) => layerOf(unit, parent) < 0),
    );
    if (isUnknown || (files.length > 0 && unplaced))
      return `${unplaced ?? folder} needs a place in scripts/layers`;
    // Generated files follow the API's package, which is flat.
    if (files.length <= maxSourceFiles || isIn(folder, 'src/api')) return [];
    return `${folder} has ${files.length} source files, more than ${maxSourceFiles}: group them by subject`;
  });
}

/**
 * @param {Record<string, string[]>} arrows
 * @returns {string[]} A line for each arrow to a higher folder. Without those, no two folders can import each other.
 */
export function arrowErrors(arrows = src.arrows) {
  const order = Object.keys(arrows);
  return order.flatMap((top, height) =>
    (arrows[top] ?? [])
      .filter((other) => !order.slice(0, height).includes(other.split('/')[0] ?? ''))
      .map((other) => `src/${top} may not import src/${other}, which is not below it in scripts/layers`),
  );
}

/**
 * @param {Tree} tree
 * @returns {{ files: string[], patterns: Pattern[] }[]} Forbidden imports. The last entry that matches a file counts.
 */
export function importRules(tree) {
  const folders = [...tree.keys()];
  return [...tree].flatMap(([folder, files]) => {
    const always = arrowPatterns(folder, folders);
    /** @type {Pattern[]} */
    const ofSource = patternsOf(
      folder,
      features.unneededFeatures(folder, folders),
      'list the feature under `needs` in feature.ts',
    );
    if (isIn(folder, 'web/src')) always.push({ regex: '^node:', message: 'web runs in browsers' });
    if (isIn(folder, 'src/client'))
      ofSource.push({ regex: '^(node:|@connectrpc/connect-)', message: 'src/client runs on every platform' });
    return [
      ...unitsOf(folder, files).map((unit) => ({
        files: [unit === folder ? `${folder}/*.{ts,tsx}` : unit],
        patterns: [
          ...always,
          ...layeredParents(unit).flatMap((parent) => layerPatterns(folder, unit, parent)),
          ...ofSource,
        ],
      })),
      { files: [`${folder}/*.test.ts`], patterns: always },
    ];
  });
}

/** @type {(folder: string, folders: string[]) => Pattern[]} */
function arrowPatterns(folder, folders) {
  const top = isIn(folder, 'src') ? partOf(folder, 'src') : 'web';
  const arrows = top === 'web' ? ['api', 'client', 'model/content', 'model/i18n'] : (src.arrows[top] ?? []);
  const allowed = [top, ...arrows, ...src.everywhere].map((name) => `src/${name}`);
  const forbidden = folders
    .filter((other) => isIn(other, 'src') && !allowed.some((one) => isIn(other, one)))
    .map((other) => {
      const whole = `src/${partOf(other, 'src')}`;
      return allowed.some((one) => isIn(one, whole)) ? `${other}/.` : whole;
    });
  return patternsOf(folder, forbidden, `${top} may import from: ${arrows.join(', ') || 'no other folder'}`);
}

/** @type {(folder: string, unit: string, parent: string) => Pattern[]} */
function layerPatterns(folder, unit, parent) {
  const own = partOf(unit, parent);
  const notBelow = (layers[parent] ?? []).slice(layerOf(unit, parent)).flat();
  const forbidden = notBelow.filter((part) => part !== own).map((part) => `${parent}/${part}`);
  return patternsOf(
    folder,
    forbidden,
    `${posix.join(parent, own)} may import only from lower layers (scripts/layers)`,
  );
}

/**
 * A forbidden folder includes its subfolders, unless it ends with `/.`.
 * @type {(folder: string, forbidden: string[], message: string) => Pattern[]}
 */
function patternsOf(folder, forbidden, message) {
  const paths = [...new Set(forbidden)].map((other) => {
    const path = posix.relative(folder, other).replaceAll('.', '\\.');
    if (other.endsWith('.ts')) return `${path.slice(0, -2)}js$`;
    return `${path}/${other.endsWith('/.') ? '[^/]+$' : ''}`;
  });
  return paths.length > 0 ? [{ regex: `^(\\./)?(${paths.join('|')})`, message }] : [];
}
