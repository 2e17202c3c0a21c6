// Joins what is compiled, and the libraries that consist of many small files, into a few files: the program starts in
// half the time (docs/development/design/dependencies.md#the-bundle).
import { readFileSync, writeFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { join } from 'node:path';
import { rolldown } from 'rolldown';
import { fastSpreads } from './fast-spreads.js';
import { licencesOf } from './licences.js';
import { publicExports } from './public-exports.js';

/** Packages that become part of the program; all others are loaded from node_modules. */
const joined =
  /^(commander|zod|@lezer\/|intl-messageformat|@formatjs\/|@connectrpc\/|@bufbuild\/|@grpc\/grpc-js|@js-sdsl\/|prom-client|tdigest|bintrees|@opentelemetry\/|jsonc-parser|lru-cache|emojilib|emoji-datasource|gemoji|uqr|htmlparser2|domelementtype|domhandler|domutils|dom-serializer|entities|lowlight|highlight\.js|devlop|string-width|strip-ansi|ansi-regex|get-east-asian-width|moment-timezone\/data\/|ical-generator|libphonenumber-js|undici|yaml|porter2)/;

const { packages } = JSON.parse(readFileSync(new URL('../package-lock.json', import.meta.url), 'utf8'));

/** Throws for a package that only a developer's node_modules has: all tests would pass, and the release wouldn't start. */
function isExternal(id) {
  if (/^[./]/.test(id) || joined.test(id)) return false;
  const [name] = /^(@[^/]+\/)?[^/]+/.exec(id);
  if (id.startsWith('node:') || isBuiltin(id) || !packages[`node_modules/${name}`]?.dev) return true;
  throw new Error(
    `The program loads ${name}, which a release doesn't include. Add it to "dependencies" in package.json, or to "joined" in scripts/bundle-program.js.`,
  );
}

/** Makes `dist/program` of `dist`, which is at `folder`. */
export async function bundleProgram(folder) {
  const bundle = await rolldown({
    input: {
      main: join(folder, 'cli/main.js'),
      // These run in processes of their own.
      decoder: join(folder, 'adapters/pictures/decoder-process.js'),
      'search-index': join(folder, 'adapters/search-index/index-process.js'),
      'scheduled-backup': join(folder, 'operations/scheduled-backups/backup-process.js'),
      importer: join(folder, 'operations/import-process/importer-process.js'),
      'push-post': join(folder, 'adapters/push/post-thread.js'),
    },
    platform: 'node',
    // What is made for bundlers comes first: jsonc-parser's other form cannot be joined.
    resolve: { mainFields: ['module', 'main'] },
    plugins: [fastSpreads()],
    external: isExternal,
  });
  // As deep as src/platform/package-path.ts, which finds the package's other files.
  const program = join(folder, 'program');
  const { output } = await bundle.write({ dir: program, format: 'cjs', sourcemap: true, cleanDir: true });
  await bundle.close();
  writeFileSync(join(program, 'package.json'), '{ "type": "commonjs" }\n');
  writeFileSync(join(program, 'LICENSES.txt'), licencesOf(output.flatMap(({ moduleIds = [] }) => moduleIds)));
}

/** Replaces `dist/library` with one module for Node.js and browsers, and its declarations. */
async function bundleLibrary(folder) {
  const dir = join(folder, 'library');
  const bundle = await rolldown({ input: join(dir, 'client.js'), platform: 'browser' });
  const { output } = await bundle.write({ dir, format: 'esm', cleanDir: true });
  await bundle.close();
  writeFileSync(join(dir, 'client.d.ts'), readFileSync(new URL('../src/library/types.ts', import.meta.url)));
  writeFileSync(join(dir, 'LICENSES.txt'), licencesOf(output.flatMap(({ moduleIds = [] }) => moduleIds)));
}

/** Makes `dist/modules`: the client library's public modules, which a package offers as `holdfast/dist/...`. */
async function bundleModules(folder) {
  const paths = Object.keys(publicExports(join(import.meta.dirname, '..')));
  const bundle = await rolldown({
    input: Object.fromEntries(paths.map((path) => [path.replace(/\.js$/, ''), join(folder, path)])),
    platform: 'node',
    // Only other packages depend on these, so a project may not be able to resolve them.
    external: (id) => !/^@(noble|scure)\//.test(id) && isExternal(id),
  });
  const dir = join(folder, 'modules');
  const { output } = await bundle.write({ dir, format: 'esm', cleanDir: true });
  await bundle.close();
  writeFileSync(join(dir, 'LICENSES.txt'), licencesOf(output.flatMap(({ moduleIds = [] }) => moduleIds)));
}

if (process.argv[1] === import.meta.filename)
  await Promise.all([bundleProgram, bundleLibrary, bundleModules].map((bundle) => bundle(process.argv[2])));
