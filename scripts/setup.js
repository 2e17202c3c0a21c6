// Brings a clone to a state where it can run: dependencies installed, sources compiled. Each step is
// skipped when what it depends on has not changed since it last succeeded, so that starting stays quick.
import { createHash } from 'node:crypto';
import { spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { buildWeb } from './build-web.js';
import { manualSources } from './manual/sources.js';
import { pageSources } from './page-sources.js';
import { libraryPages } from './public-exports.js';

export const root = fileURLToPath(new URL('..', import.meta.url));

const stamps = join(root, '.setup');

/** Ends the program with one line that says what is missing. */
export function fail(sentence) {
  process.stderr.write(`holdfast: ${sentence}\n`);
  process.exit(1);
}

function run(command, args) {
  const result = spawnSync(command, args, { cwd: root, stdio: ['ignore', 'pipe', 'pipe'], encoding: 'utf8' });
  if (result.error) fail(`could not run ${command}: ${result.error.message}`);
  if (result.status !== 0) {
    process.stderr.write(result.stdout + result.stderr);
    fail(`${command} ${args.join(' ')} failed with exit status ${result.status}. See its output above.`);
  }
}

function* filesUnder(path) {
  if (!existsSync(path)) return;
  if (!statSync(path).isDirectory()) {
    yield path;
    return;
  }
  for (const name of readdirSync(path).sort()) yield* filesUnder(join(path, name));
}

function digest(paths) {
  const hash = createHash('sha256').update(process.version);
  for (const path of paths) {
    for (const file of filesUnder(join(root, path)))
      hash.update(relative(root, file)).update('\0').update(readFileSync(file)).update('\0');
  }
  return hash.digest('hex');
}

/** Runs `action` unless it has succeeded on the same inputs and its outcome is still there. */
function step(name, label, inputs, outcome, action) {
  const stamp = join(stamps, name);
  const wanted = digest(inputs);
  const isDone = () =>
    existsSync(stamp) && existsSync(join(root, outcome)) && readFileSync(stamp, 'utf8') === wanted;
  if (isDone()) return;
  alone(() => {
    if (isDone()) return;
    process.stderr.write(`holdfast: ${label} …\n`);
    rmSync(stamp, { force: true });
    action();
    writeFileSync(stamp, wanted);
  });
}

/** Runs `action` while no other process does so in this clone: `npm start` and `npm test` may begin at once. */
function alone(action) {
  mkdirSync(stamps, { recursive: true });
  const lock = join(stamps, 'lock');
  for (let waits = 0; !take(lock); waits += 1) {
    if (waits === 0) process.stderr.write('holdfast: waiting for another setup of this clone to finish …\n');
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200);
  }
  const release = () => rmSync(lock, { force: true });
  // `fail` ends the program.
  process.once('exit', release);
  action();
  process.off('exit', release);
  release();
}

/** Whether the lock is this process's now. That of a process that was killed counts for nothing. */
function take(lock) {
  try {
    writeFileSync(lock, String(process.pid), { flag: 'wx' });
    return true;
  } catch (error) {
    if (error.code !== 'EEXIST') throw error;
  }
  try {
    const holder = Number(readFileSync(lock, 'utf8'));
    if (holder > 0) process.kill(holder, 0);
  } catch (error) {
    if (error.code === 'ESRCH') rmSync(lock, { force: true });
  }
  return false;
}

/** Ends the program unless the build tools support this Node.js. */
export function checkNodeVersion() {
  const version = process.versions.node;
  const [major, minor] = version.split('.').map(Number);
  if (major > 22 || (major === 22 && minor >= 12) || (major === 20 && minor >= 19)) return;
  fail(
    `the build tools do not support Node.js ${version}. Install 22.12 or newer, or a 20.x release from 20.19 on (https://nodejs.org).`,
  );
}

/** Installs and compiles what has changed. Idempotent; throws nothing, ends the program on a failure. */
export function setUp() {
  install();
  compile();
}

/** Installs the dependencies if they have changed. */
export function install() {
  checkNodeVersion();
  step(
    'dependencies',
    'installing dependencies',
    ['package-lock.json', 'package.json'],
    'node_modules',
    () => {
      // Dependencies must work without install scripts: those that need a binary ship it in a package.
      run('npm', ['ci', '--include=dev', '--no-audit', '--no-fund', '--ignore-scripts', '--bin-links']);
    },
  );
}

/** Without a look at the types, which takes three times as long as all else: `npm run check` does that. */
function translate(project) {
  const compiler = join('node_modules', 'typescript', 'bin', 'tsc');
  run(process.execPath, [compiler, '--noCheck', '-p', project]);
}

/** Compiles what has changed, with the dependencies that are installed. */
export function compile() {
  checkNodeVersion();
  // `npx holdfast` looks here first; npm does not link a package's own program.
  const link = join(root, 'node_modules', '.bin', 'holdfast');
  if (!existsSync(link)) {
    mkdirSync(dirname(link), { recursive: true });
    rmSync(link, { force: true });
    symlinkSync(join('..', '..', 'bin', 'holdfast.js'), link);
  }
  const bundler = join('scripts', 'bundle-program.js');
  const licenses = ['scripts/licences.js', 'scripts/licenses'];
  const sources = [
    'src',
    'locales',
    'tsconfig.json',
    'tsconfig.build.json',
    'package-lock.json',
    bundler,
    join('scripts', 'fast-spreads.js'),
    ...licenses,
    join('scripts', 'public-exports.js'),
    ...libraryPages,
  ];
  step('build', 'compiling', sources, join('dist', 'program'), () => {
    rmSync(join(root, 'dist'), { recursive: true, force: true });
    translate('tsconfig.build.json');
    run(process.execPath, [bundler, join(root, 'dist')]);
  });
  const page = [...pageSources, 'package-lock.json', 'scripts/build-web.js', ...licenses];
  step('web', 'building the web app', page, 'dist-web', () => {
    try {
      buildWeb();
    } catch (error) {
      process.stderr.write(`${error.message}\n`);
      fail('could not build the web app in web/. See the error above.');
    }
  });
  step('manual', 'building the manual', manualSources, 'dist-help', () => {
    const eleventy = join('node_modules', '@11ty', 'eleventy', 'cmd.cjs');
    run(process.execPath, [eleventy, '--quiet', '--config=scripts/manual/eleventy.config.js']);
  });
  nameBuild();
}

/** Names what was compiled, in dist/program/build: nodes tell it, so that a half-done upgrade shows. */
function nameBuild() {
  const name = join(root, 'dist', 'program', 'build');
  const hash = createHash('sha256');
  for (const folder of ['dist/program', 'dist-web']) {
    for (const file of filesUnder(join(root, folder))) {
      if (!/\.(map|br|gz)$/.test(file) && file !== name)
        hash.update(relative(root, file)).update(readFileSync(file));
    }
  }
  const build = `${hash.digest('hex').slice(0, 12)}\n`;
  if (!existsSync(name) || readFileSync(name, 'utf8') !== build) writeFileSync(name, build);
}

/** Compiles `robustness`, `simulation` or `bench`. After setUp. */
export function setUpSuite(folder, ...imported) {
  const outcome = join('.setup', folder, 'js');
  step(
    `${folder}-build`,
    `compiling ${folder}/`,
    ['harness', folder, ...imported, 'src', 'locales', 'tsconfig.json'],
    outcome,
    () => {
      rmSync(join(root, outcome), { recursive: true, force: true });
      translate(folder);
      // The test bed starts these as programs, so the compiler does not find them.
      for (const file of ['harness/bed/router.py', 'harness/bed/faulty-disk.py', 'harness/bed/gateway.js'])
        cpSync(join(root, file), join(root, outcome, file));
    },
  );
}

if (process.argv[1] === fileURLToPath(import.meta.url)) setUp();
