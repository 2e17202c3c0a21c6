// @ts-check
// `npm run release`: builds all files of a release, and signs them if it gets a key (docs/development/releasing.md).
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { manifestOf } from '../licenses/components.js';
import { fail, root } from '../setup.js';
import { addToRepository, publishedPackages, sha256 } from './apt-repository.js';
import { SigningKey } from './signing-key.js';

const { version } = manifestOf(root);
const sums = 'SHA256SUMS';

try {
  await release();
} catch (error) {
  fail(error instanceof Error ? error.message : String(error));
}

async function release() {
  const { values } = parseArgs({
    options: {
      out: { type: 'string', default: join(root, 'build', `release-${version}`) },
      'etcd-from': { type: 'string', multiple: true, default: [] },
      tag: { type: 'string' },
      key: { type: 'string' },
      repository: { type: 'string' },
      'sign-only': { type: 'boolean' },
    },
  });
  const { tag, repository } = values;
  const out = resolve(values.out);
  if (tag !== undefined && tag !== `v${version}`)
    throw new Error(`the tag is ${tag}, but package.json has version ${version}`);
  // With a default folder, a fresh clone would silently start a repository without the earlier versions.
  if ((values.key === undefined) !== (repository === undefined))
    throw new Error('give both --key FILE and --repository FOLDER, or neither');
  if (values['sign-only'] && values.key === undefined)
    throw new Error('--sign-only needs --key and --repository');
  // A web server's user must be able to read the files.
  process.umask(0o022);
  const key =
    values.key === undefined
      ? undefined
      : SigningKey.load(values.key, process.env.HOLDFAST_SIGNING_PASSPHRASE);
  process.once('exit', () => key?.close());
  // The temporary keyring must not outlast an interruption.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.once(signal, () => process.exit(1));
  const earlier = key && repository !== undefined ? publishedPackages(repository, key) : [];
  if (!values['sign-only']) build(out, values['etcd-from']);
  // A signal that arrived during the build is handled here, before anything is published.
  await setImmediate();
  if (key && repository !== undefined) {
    sign(out, repository, key);
    process.stdout.write(
      `${resolve(repository)}: the apt repository (earlier packages: ${earlier.length})\n`,
    );
  }
  for (const name of readdirSync(out)) process.stdout.write(`${join(out, name)}\n`);
}

/**
 * @param {string} out
 * @param {readonly string[]} etcdBuilds
 */
function build(out, etcdBuilds) {
  if (existsSync(out) && readdirSync(out).length > 0)
    throw new Error(`${out} is not empty. Remove it, or choose another --out.`);
  mkdirSync(out, { recursive: true });
  const etcd = etcdBuilds.flatMap((folder) => ['--etcd-from', resolve(folder)]);
  run(process.execPath, join('scripts', 'package.js'), '--deb', '--standalone', '--out', out, ...etcd);
  // .npmrc turns scripts off, but the package's own scripts remove themselves from it.
  run('npm', 'pack', '--ignore-scripts=false', '--loglevel=warn', '--pack-destination', out);
  writeFileSync(join(out, sums), checksumsOf(out));
}

/**
 * @param {string} out
 * @param {string} repository
 * @param {SigningKey} key
 */
function sign(out, repository, key) {
  const listed = readFileSync(join(out, sums), 'utf8');
  if (listed !== checksumsOf(out)) throw new Error(`the files in ${out} do not match its ${sums}`);
  const packages = readdirSync(out).filter((name) => name.endsWith('.deb'));
  if (packages.length === 0) throw new Error(`${out} has no Debian package`);
  addToRepository(
    repository,
    packages.map((name) => join(out, name)),
    key,
  );
  writeFileSync(join(out, `${sums}.asc`), key.signDetached(listed));
}

/** In the format of sha256sum. */
function checksumsOf(/** @type {string} */ out) {
  const names = readdirSync(out).filter((name) => !name.startsWith(sums));
  return names
    .sort()
    .map((name) => `${sha256(readFileSync(join(out, name)))}  ${name}\n`)
    .join('');
}

/**
 * @param {string} command
 * @param {string[]} args
 */
function run(command, ...args) {
  const { status, error } = spawnSync(command, args, { cwd: root, stdio: ['ignore', 'ignore', 'inherit'] });
  if (status !== 0)
    throw new Error(`${command} ${args.join(' ')} failed. ${error?.message ?? 'See its output above.'}`);
}
