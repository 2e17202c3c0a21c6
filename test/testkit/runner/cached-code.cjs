// Loaded before the program (node --require). Node.js 20 has no compile cache, and compiling is much of a server's start.
// This compiles the program's chunks from V8's cached data. With HOLDFAST_TEST_WRITE_CODE, it writes that data on exit.
const { existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } = require('node:fs');
const Module = require('node:module');
const { basename, dirname, join } = require('node:path');
const { Script } = require('node:vm');

const program = join(__dirname, '../../../dist/program');
// Every compilation removes it.
const cache = join(program, '../cached-code');
const scripts = new Map();

/** Undefined for a chunk that uses `import()`, which a script can't. */
function scriptOf(path) {
  const source = readFileSync(path, 'utf8');
  if (source.includes('await import(')) return undefined;
  const data = join(cache, basename(path));
  const cachedData = existsSync(data) ? readFileSync(data) : undefined;
  scripts.set(path, new Script(Module.wrap(source), { filename: path, cachedData }));
  return scripts.get(path);
}

const load = Module._extensions['.js'];
Module._extensions['.js'] = (module, path) => {
  const script = dirname(path) === program && scriptOf(path);
  if (!script) return load(module, path);
  const { exports } = module;
  return script.runInThisContext().call(exports, exports, Module.createRequire(path), module, path, program);
};

if (process.env.HOLDFAST_TEST_WRITE_CODE)
  process.once('exit', () => {
    mkdirSync(cache, { recursive: true });
    for (const name of readdirSync(program).filter((one) => one.endsWith('.js'))) {
      const script = scripts.get(join(program, name)) ?? scriptOf(join(program, name));
      if (script) writeFileSync(join(cache, name), script.createCachedData());
    }
  });
