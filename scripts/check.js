// `npm run check`: generated code and reference tables are current, the API is compatible with the last release, format,
// lint, types of the source (not of tests), the page's size. Stops at the first that fails.
// The linter takes as long as the build and all the rest together, so `npm test` starts it early: `--only-lint`, `--no-lint`.
import { spawn } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { compile, install, root } from './setup.js';

install();

const stop = new AbortController();
// Each thread of the linter and of the type checker works out the shared types again, so more threads mean more work.
const threads = String(Math.min(4, Math.ceil(availableParallelism() / 2)));

/** Returns what the command prints. The first that fails ends the others that still run, and this program. */
async function run(label, command, args, more = {}) {
  const { signal } = stop;
  // The type checker and the linter are Go programs that keep most of what they allocate.
  const env = { GOGC: '400', GOMEMLIMIT: '2GiB', ...more, ...process.env };
  const child = spawn(command, args, { cwd: root, env, stdio: ['ignore', 'pipe', 'pipe'], signal });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += String(chunk)));
  const status = await new Promise((resolve) => {
    child.once('error', (error) => resolve(String(error)));
    child.once('close', resolve);
  });
  if (status === 0) return output;
  process.stderr.write(`check: ${label} failed\n${output || String(status)}\n`);
  stop.abort();
  return process.exit(1);
}

const linting =
  !process.argv.includes('--no-lint') &&
  run('lint', process.execPath, [join('scripts', 'lint.js')], { GOMAXPROCS: threads });
if (process.argv.includes('--only-lint')) {
  await linting;
  process.exit(0);
}
compile();

const bin = (name) => join('node_modules', '.bin', name);
const types = (label, project) => run(label, bin('tsc'), ['-p', project, '--checkers', threads]);
// What is generated, by the template that says how.
const generated = { 'buf.gen.yaml': 'src/api', 'buf.gen.etcd.yaml': 'src/cluster/etcd-client/api' };
for (const [template, folder] of Object.entries(generated)) {
  // Beside what is there: tests may read that meanwhile.
  const made = mkdtempSync(join(tmpdir(), 'holdfast-api-'));
  try {
    await run('code generation', bin('buf'), ['generate', '--template', template, '--output', made]);
    await run(`${folder} is not what proto/ generates, run npm run generate: this comparison`, 'diff', [
      '-r',
      folder,
      join(made, folder),
    ]);
  } finally {
    rmSync(made, { recursive: true, force: true });
  }
}
await run('types of messages', process.execPath, [join('scripts', 'catalogues.js'), '--check']);
const releases = join('test', 'releases');
const lastRelease = readdirSync(join(root, releases))
  .filter((name) => /^\d/.test(name))
  .sort(new Intl.Collator('en', { numeric: true }).compare)
  .at(-1);
const releasedApi = join(releases, lastRelease, 'api.binpb.gz');
// Against an image, buf does not compare the two modules of proto/ as a whole unless they are one image, too.
const currentApi = join('.setup', 'api.binpb');
await run('proto build', bin('buf'), ['build', '--output', currentApi]);
// Beside each other, as none of these changes anything.
await Promise.all([
  run('proto lint', bin('buf'), ['lint']),
  run(`compatibility with ${lastRelease}`, bin('buf'), ['breaking', currentApi, '--against', releasedApi]),
  run('reference tables', process.execPath, [join('scripts', 'docs', 'generate.js'), '--check']),
  run('format', bin('oxfmt'), ['--check']),
  linting,
  types('types', 'tsconfig.check.json'),
  types('types of scripts', 'scripts'),
  types('types of web', join('web', 'tsconfig.check.json')),
  types('types of web/worker', join('web', 'worker')),
]);
process.stdout.write(await run("the page's size", process.execPath, [join('scripts', 'check-page-size.js')]));
