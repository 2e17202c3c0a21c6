// `npm run package`: what an operator needs on a machine that reaches no package registry, as a tarball. It runs on machines
// of this one's kind (system, processor, C library). `--deb`: as a Debian package, too, with Node.js and etcd.
// `--etcd`: with etcd, which is downloaded. `--out FOLDER`: where to put them. Default: build/.
// `--etcd-from FOLDER`, once for each minor version: with this build of etcd (docs/admin/install.md).
// `--standalone`: the tarball has Node.js and etcd, and its licenses and bill of materials are also written next to it.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { tmpdir } from 'node:os';
import { parseArgs } from 'node:util';
import { debianArchive } from './debian-archive.js';
import { packageEtcd } from './package-etcd.js';
import { billFile, noticesFile, programComponents, writeInventory } from './release/inventory.js';
import { addNode } from './release/own-node.js';
import { productionPackages } from './release/production-packages.js';
import { fail, root, setUp } from './setup.js';

const { values } = parseArgs({
  options: {
    deb: { type: 'boolean' },
    etcd: { type: 'boolean' },
    'etcd-from': { type: 'string', multiple: true },
    out: { type: 'string' },
    standalone: { type: 'boolean' },
  },
});
const { version, description } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const out = resolve(values.out ?? join(root, 'build'));
const builds = values['etcd-from'] ?? [];
const withEtcd = values.etcd || values.deb || values.standalone || builds.length > 0;
const system = `${process.platform}-${process.arch}`;
const buildOnly = /\.(map|d\.[cm]?ts|tsbuildinfo)$/;

function run(command, args, options = {}) {
  const result = spawnSync(command, args, { cwd: root, encoding: 'utf8', ...options });
  if (result.error) fail(`could not run ${command}: ${result.error.message}`);
  if (result.status !== 0) fail(`${command} ${args.join(' ')} failed:\n${result.stdout}${result.stderr}`);
  return result.stdout;
}

/** Everything below /opt/holdfast. */
function assemble(folder) {
  for (const name of [
    'bin',
    join('dist', 'library'),
    join('dist', 'modules'),
    join('dist', 'program'),
    'dist-help',
    'dist-web',
    'docs',
    'ops',
    'LICENSE',
    'README.md',
    'CHANGELOG.md',
    'SECURITY.md',
    'config_distributed.json',
  ]) {
    const filter = (source) => !source.endsWith('.map');
    cpSync(join(root, name), join(folder, name), { recursive: true, filter });
  }
  // Without what is needed only for building: npm must not look for it here.
  const {
    devDependencies: _,
    scripts: __,
    ...manifest
  } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  writeFileSync(join(folder, 'package.json'), `${JSON.stringify(manifest, undefined, 2)}\n`);
  for (const path of productionPackages()) {
    const nested = join(path, 'node_modules');
    // Packages within it are listed by themselves; types and source maps are of no use where nothing is built.
    const filter = (source) =>
      source !== nested && !source.startsWith(`${nested}/`) && !buildOnly.test(source);
    cpSync(path, join(folder, relative(root, path)), { recursive: true, dereference: true, filter });
  }
  for (const [path, source] of etcd.files) cpSync(source, join(folder, path), { dereference: true });
}

/** The same files each time from the same sources: sorted, of nobody, as old as the last change of the sources. */
function tarball(stage, name, suffix = '') {
  const file = join(out, `${name}-${system}${suffix}.tar.gz`);
  const time = `@${Math.floor(statSync(join(root, 'package.json')).mtimeMs / 1_000)}`;
  const reproducible = ['--sort=name', '--owner=0', '--group=0', '--numeric-owner', `--mtime=${time}`];
  run('tar', [...reproducible, '-czf', file, '-C', stage, name]);
  return file;
}

if (values.standalone && process.platform !== 'linux') fail('--standalone only works on Linux');
setUp();
const etcd = withEtcd
  ? await packageEtcd(builds).catch((error) => fail(error.message))
  : { files: [], components: [] };
const stage = mkdtempSync(join(tmpdir(), 'holdfast-package-'));
process.once('exit', () => rmSync(stage, { recursive: true, force: true }));
try {
  const name = `holdfast-${version}`;
  const assembled = join(stage, name);
  const components = [...programComponents(), ...etcd.components];
  const finish = () => {
    writeInventory(assembled, components);
    run('chmod', ['-R', 'u=rwX,go=rX', stage]);
  };
  // What others may read, whatever this person's umask is.
  process.umask(0o022);
  assemble(assembled);
  finish();
  mkdirSync(out, { recursive: true });
  const files = values.standalone ? [] : [tarball(stage, name)];
  if (values.deb || values.standalone) {
    components.push(...addNode(assembled));
    finish();
  }
  if (values.standalone) {
    files.push(tarball(stage, name, '-standalone'));
    for (const file of [noticesFile, billFile])
      cpSync(join(assembled, file), join(out, `${name}-${system}-${file}`));
  }
  if (values.deb) files.push(debianArchive({ stage, assembled, out, run, version, description }));
  for (const file of files) {
    process.stdout.write(`${file} (${Math.round(statSync(file).size / 1_048_576)} MB)\n`);
  }
} catch (error) {
  fail(error.message);
}
