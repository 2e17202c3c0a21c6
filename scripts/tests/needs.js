// What a test file needs beyond Node.js and the dependencies. It inherits the needs of all modules that it imports.
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = fileURLToPath(new URL('../..', import.meta.url));

/**
 * For the compiled program, and for each tool of tools.js: how the paths of the modules begin that use it themselves.
 * @type {Readonly<Record<string, readonly string[]>>}
 */
export const users = {
  build: [
    ...[
      'test/testkit/server/server-process',
      'test/testkit/etcd/engine-process',
      'test/integration/',
      'test/cli/',
    ],
    ...[
      'src/adapters/pictures/decoder.ts',
      'src/adapters/search-index/process-index.ts',
      'src/adapters/push/threaded-post.ts',
    ],
    ...[
      'src/adapters/passwords/argon2-hasher.test',
      'src/platform/folder/owner-socket.test',
      'src/platform/folder/folder-lock.test',
    ],
    ...['robustness/mutants/mutants.test', 'test/fuzz/fuzz.test', 'test/docs/site.test'],
  ],
  etcd: [
    ...['test/acme/cluster.test', 'test/acme/wildcard-cluster.test'],
    ...[
      'test/testkit/cluster/test-cluster',
      'test/testkit/cluster/managed-cluster',
      'harness/etcd-member',
      'test/testkit/etcd/engine-cluster',
    ],
    ...[
      'test/testkit/cluster/random-round',
      'test/testkit/hosts/guide-site',
      'test/cluster-faults/',
      'test/etcd-supervisor/',
      'test/long/',
    ],
    ...['start-stop', 'operation', 'change-of-mode', 'safe-restore'].map(
      (name) => `test/integration/${name}.test`,
    ),
    ...['backup', 'json', 'transfer', 'cluster', 'package', 'minimal-system'].map(
      (name) => `test/cli/${name}.test`,
    ),
  ],
  'etcd 3.6': ['test/long/etcd-upgrade'],
  chromium: ['harness/chromium'],
  firefox: ['test/testkit/browser/firefox'],
  webkit: ['test/testkit/browser/webkit'],
  strace: [
    'test/testkit/server/failing-disk',
    'test/integration/durability',
    'test/integration/online-backup',
    'test/cli/outbox',
  ],
  namespaces: [
    ...['test/testkit/hosts/test-bed', 'test/cluster-faults/faults', 'test/cli/minimal-system'],
    ...['postponed-upgrade', 'start-stop', 'deletion', 'upgrade', 'full-disk'].map(
      (name) => `test/integration/${name}.test`,
    ),
  ],
  bed: ['test/testkit/hosts/test-bed'],
  script: [
    ...['test/testkit/cli/terminal-screen', 'test/cli/lists', 'test/cli/typed-ahead', 'test/cli/completion'],
    ...['search', 'transfer', 'command-line', 'statuses', 'groups', 'rotate-secrets'].map(
      (name) => `test/cli/${name}.test`,
    ),
  ],
  nginx: ['test/testkit/external/nginx', 'test/testkit/hosts/guide-site'],
  minio: ['test/testkit/external/minio'],
  ntfy: ['test/testkit/external/ntfy'],
  age: ['test/backup-repository/age.test'],
  pebble: ['test/testkit/external/pebble'],
  bind: ['test/testkit/hosts/dns-tree'],
  unbound: ['test/testkit/hosts/dns-tree'],
  slapd: ['test/testkit/external/slapd'],
  dig: ['src/node/dns/conformance.test'],
  heif: ['src/adapters/pictures/previews.test', 'test/long/photo'],
  zsh: ['test/testkit/cli/shell-program'],
  fish: ['test/testkit/cli/shell-program'],
  python3: ['test/integration/bots'],
  curl: ['test/integration/api-guide', 'test/integration/bots', 'test/testkit/hosts/guide-site'],
  jq: ['test/integration/api-guide', 'test/integration/bots'],
  debootstrap: ['test/testkit/hosts/debian-root', 'test/testkit/hosts/systemd-machine'],
  gpg: ['test/testkit/release/signing-key'],
  actionlint: ['test/long/workflows'],
  helm: ['test/long/helm-chart'],
  prometheus: ['test/hosts/operations-guide'],
  promtool: ['test/docs/alerts.test'],
  alertmanager: ['test/testkit/external/alertmanager'],
};

/** @type {Map<string, string[]>} */
const imports = new Map();

/**
 * The project's modules that a file loads when it is loaded.
 * @param {string} file
 * @returns {string[]}
 */
function importsOf(file) {
  let found = imports.get(file);
  if (!found) {
    const statements = readFileSync(join(root, file), 'utf8').matchAll(
      /^import (?!type )[^']*'(\.[^']*)\.js';/gm,
    );
    found = [...statements].flatMap(([, name = '']) => {
      const paths = ['.ts', '.tsx', '.js'].map((ending) => join(dirname(file), name + ending));
      return paths.find((path) => existsSync(join(root, path))) ?? [];
    });
    imports.set(file, found);
  }
  return found;
}

/**
 * A file and all that it loads, however indirectly.
 * @param {string} file From the project's root.
 * @returns {Set<string>}
 */
export function modulesOf(file) {
  const modules = new Set([file]);
  for (const module of modules) for (const next of importsOf(module)) modules.add(next);
  return modules;
}

/**
 * @param {string} file From the project's root.
 * @returns {string[]} Keys of `users`.
 */
export function needsOf(file) {
  const needs = new Set([...modulesOf(file)].flatMap(ownNeedsOf));
  return Object.keys(users).filter((need) => needs.has(need));
}

/** @type {Map<string, string[]>} */
const ownNeeds = new Map();

/** @param {string} module */
function ownNeedsOf(module) {
  const needs =
    ownNeeds.get(module) ??
    Object.keys(users).filter((need) => users[need]?.some((prefix) => module.startsWith(prefix)));
  ownNeeds.set(module, needs);
  return needs;
}
