// Keys, descriptions and defaults come from the server's schema.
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
export const sections = new Map();

/**
 * @param {string} path
 * @param {Schema} schema
 */
function collectSections(path, schema) {
  const { shape } = layersOf(schema).at(-1);
  if (!shape || [...sections.values()].includes(shape)) return;
  sections.set(path, shape);
  for (const [key, value] of Object.entries(shape)) collectSections(path ? `${path}.${key}` : key, value);
}

collectSections('', fileSchema);

/** @param {Schema} schema */
function defaultOf(schema) {
  const { fallback } = schema.meta();
  const layers = layersOf(schema);
  const given = layers.find(({ type }) => ['default', 'prefault', 'optional'].includes(type));
  if (!given) return 'required';
  if (given.type === 'optional') return fallback ?? 'none';
  if (layers.at(-1).shape) return fallback ?? '';
  const value = given.defaultValue;
  const json = code(JSON.stringify(value, null, 1).replaceAll(/,\n */g, ', ').replaceAll(/\n */g, ''));
  if (typeof value !== 'number' || value < 2 ** 20) return json;
  return value < 2 ** 30 ? `${json} (${value / 2 ** 20} MiB)` : `${json} (${value / 2 ** 30} GiB)`;
}

/** @param {string} path Of a section, such as `files.s3`. Empty for the top level. */
export function render(path = '') {
  const shape = sections.get(path);
  if (!shape) throw new Error(`the configuration has no section ${path}`);
  const rows = Object.entries(shape)
    .filter(([key]) => !(key.endsWith('_file') && key.slice(0, -'_file'.length) in shape))
    .map(([key, schema]) => {
      if (!schema.description)
        throw new Error(`the key ${path ? `${path}.` : ''}${key} has no description in src/config`);
      const names = [key, `${key}_file`].filter((name) => name in shape);
      return [names.map(code).join(', '), schema.description, defaultOf(schema)];
    });
  return table([path ? `key in ${code(path)}` : 'key', 'meaning', 'default'], rows);
}
