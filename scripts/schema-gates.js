// @ts-check
// Rejects a gate for a schema that every running server has, because it is always open (docs/development/design/schema.md).
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';

/** The schema of the current release. Raise it with the oldest schema that a server runs on. */
const releasedSchema = 8;

/** The last group is the schema: a number, or the name of a constant in the same file. */
const gates = [
  /\bsinceSchema(?::| =) (\w+)/g,
  /\b(?:has|require)Schema\(\s*[\w.]+,\s*(\w+)\s*[,)]/g,
  /\bread\w*Schema\([^()]*\)\) (?:>=|<) (\w+)/g,
  /(?<=\bfirstSchemaWith = \{[^}]*)\b\w+: (\w+)/g,
];

/**
 * @param {string} root
 * @param {Map<string, string[]>} tree The names of the source files in each folder.
 * @returns {string[]}
 */
export function gateErrors(root, tree) {
  return [...tree]
    .flatMap(([folder, names]) => names.map((name) => `${folder}/${name}`))
    .flatMap((path) => gateErrorsIn(path, readFileSync(posix.join(root, path), 'utf8')));
}

/**
 * @param {string} path
 * @param {string} source
 * @returns {string[]}
 */
export function gateErrorsIn(path, source) {
  if (!source.includes('Schema')) return [];
  return gates.flatMap((gate) =>
    [...source.matchAll(gate)].flatMap(({ 1: word, index }) => {
      const schema = Number(new RegExp(`\\bconst ${word} = (\\d+);`).exec(source)?.[1] ?? word);
      if (!(schema <= releasedSchema)) return [];
      const line = source.slice(0, index).split('\n').length;
      return `${path}:${line} has a gate for schema ${schema}. Remove it: every server has schema ${releasedSchema}.`;
    }),
  );
}
