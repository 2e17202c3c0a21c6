// `npm run docs [-- [--check] PAGE…]` writes the manual's reference tables from the code. A page marks a region with
//
//   <!-- generated: NAME [ARGUMENT] -->
//   <!-- end generated -->
//
// and `render(ARGUMENT)` of tables/NAME.js returns its Markdown. With --check, a difference fails and nothing is written.
// Without PAGE, it also writes the API reference and the OpenAPI description from the protos, and the on-call
// file's JSON Schema.
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { format } from 'oxfmt';
import { openApi } from './api/openapi.js';
import { readPublicApi } from './api/public-api.js';
import { referencePages } from './api/reference.js';
import { syncFiles } from './generated-files.js';
import { fillRegions } from './regions.js';
import { importSource, root } from './source.js';

const { values, positionals } = parseArgs({
  options: { check: { type: 'boolean' } },
  allowPositionals: true,
});
const style = JSON.parse(readFileSync(join(root, '.oxfmtrc.json'), 'utf8'));

/**
 * @param {string} name
 * @param {string | undefined} argument
 */
async function render(name, argument) {
  const table = await import(`./tables/${name}.js`);
  const { code, errors } = await format(`${name}.md`, await table.render(argument), style);
  if (errors.length > 0) throw new Error(`${name} cannot be formatted: ${errors[0].message}`);
  return code;
}

function allPages() {
  return readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .map((name) => join(root, 'docs', name));
}

/** @param {string} path */
function reportChange(path) {
  if (values.check) {
    process.stderr.write(`${relative(root, path)}: differs from what the code generates: run npm run docs\n`);
    process.exitCode = 1;
  } else process.stdout.write(`${relative(root, path)}: updated\n`);
}

if (positionals.length === 0) {
  const api = await readPublicApi();
  const folder = join(root, 'docs', 'api', 'reference');
  const files = new Map(referencePages(api).map(([name, text]) => [join(folder, name), text]));
  files.set(join(root, 'docs', 'api', 'openapi.json'), openApi(api));
  const { jsonSchema, schemaPath } = await importSource('src/cli/commands/on-call-file/file-schema.ts');
  const schema = await format(schemaPath, JSON.stringify(jsonSchema(), undefined, 2), style);
  files.set(join(root, 'docs', schemaPath), schema.code);
  for (const path of syncFiles(files, { folder, check: values.check })) reportChange(path);
}

for (const path of positionals.length > 0 ? positionals : allPages()) {
  try {
    const before = readFileSync(path, 'utf8');
    const after = await fillRegions(before, render);
    if (after === before) continue;
    if (!values.check) writeFileSync(path, after);
    reportChange(path);
  } catch (error) {
    process.stderr.write(`${relative(root, path)}: ${error.message}\n`);
    process.exitCode = 1;
  }
}
