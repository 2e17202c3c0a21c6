// Keys and defaults come from the server's schema, and their descriptions from ../config-keys.js.
import { configKeys } from '../config-keys.js';
import { code, table } from '../markdown.js';
import { importSource } from '../source.js';

/** @typedef {import('zod').ZodType} Schema */

const { fileSchema } = await importSource('src/config/config.ts');

/**
 * The definitions of a schema and of all that it wraps, outermost first.
 * @param {Schema} schema
 */
function layersOf({ def }) {
  const piped = def.in?.def.type === 'transform' ? def.out : def.in;
  const inner = def.innerType ?? def.element ?? piped;
  return inner ? [def, ...layersOf(inner)] : [def];
}

/** @type {Map<string, Record<string, Schema>>} The keys of each object, by its path. A shared schema counts once. */
const sections = new Map();

/**
 * @param {string} path
 * @param {Schema} schema
 */
function collectSections(path, schema) {
  const { shape } = layersOf(schema).at(-1);
  if (!shape || [...sections.values()].includes(shape)) return;
  if (!(path in configKeys)) throw new Error(`scripts/docs/config-keys.js lacks the section ${path}`);
  sections.set(path, shape);
  for (const [key, value] of Object.entries(shape)) collectSections(path ? `${path}.${key}` : key, value);
}

collectSections('', fileSchema);

/**
 * @param {Schema} schema
 * @param {string | undefined} fallback What applies if the key is optional and missing.
 */
function defaultOf(schema, fallback) {
  const layers = layersOf(schema);
  const given = layers.find(({ type }) => ['default', 'prefault', 'optional'].includes(type));
  if (!given) return 'required';
  if (layers.at(-1).shape) return fallback ?? '';
  if (given.type === 'optional') return fallback ?? 'none';
  const value = given.defaultValue;
  const json = code(JSON.stringify(value, null, 1).replaceAll(/,\n */g, ', ').replaceAll(/\n */g, ''));
  if (typeof value !== 'number' || value < 2 ** 20) return json;
  return value < 2 ** 30 ? `${json} (${value / 2 ** 20} MiB)` : `${json} (${value / 2 ** 30} GiB)`;
}

/** @param {string} path Of a section, such as `files.s3`. Empty for the top level. */
export function render(path = '') {
  const shape = sections.get(path);
  if (!shape) throw new Error(`the configuration has no section ${path}`);
  const described = new Set();
  const rows = Object.entries(configKeys[path]).map(([key, description]) => {
    if (!(key in shape)) throw new Error(`scripts/docs/config-keys.js describes the unknown key ${key}`);
    const [meaning, fallback] = [description].flat();
    const names = [key, `${key}_file`].filter((name) => name in shape);
    for (const name of names) described.add(name);
    return [names.map(code).join(', '), meaning, defaultOf(shape[key], fallback)];
  });
  const missing = Object.keys(shape).filter((key) => !described.has(key));
  if (missing.length > 0) throw new Error(`scripts/docs/config-keys.js lacks ${missing.join(', ')}`);
  return table([path ? `key in ${code(path)}` : 'key', 'meaning', 'default'], rows);
}
