// @ts-check
// Slow test files that CI does without. `npm run test:long` runs them, and so does `npm test` by name or with `--changed`.
// CONTRIBUTING.md says what may move here. Single tests of other files use `itLong`.

/** @type {Readonly<Record<string, readonly string[]>>} */
const byFolder = {
  'bench/capacity': ['team'],
  'harness/bed': ['bed'],
  'src/cluster/launcher': ['ensure-etcd'],
  'src/platform/tools': ['etcd-release'],
  'src/node/pki': ['authority-rotation'],
  'test/acme': ['node-names', 'wildcard', 'wildcard-cluster'],
  'test/cli': [
    'backup',
    'cluster',
    'conditions',
    'init-join',
    'minimal-system',
    'node-move',
    'node-token',
    'restore-sources',
    'survivor',
  ],
  'test/domain': ['cut-off-store', 'group-half-done', 'move-in-batches', 'pack-faults'],
  'test/etcd-supervisor': ['maintenance', 'moving', 'other-cluster', 'supervision'],
  'test/hosts': [
    ...[
      'diagnoses',
      'dns-outage',
      'doctor',
      'drills',
      'escalation',
      'five-machines',
      'leader-stream',
      'leadership',
    ],
    ...['peer-links', 'public-url', 'self-alerts', 'sites', 'slack-bot'],
    ...['nodes-by-hand', 'raft-address'],
  ],
  'test/integration': [
    'change-of-mode',
    'dns-zone',
    'lost-role',
    'node-trust',
    'packed-rows',
    'page-bytes',
    'short-pages',
    'slow-download',
    'slow-readers',
  ],
  'test/etcd-store': ['member-copy', 'salvage'],
  'test/cluster-faults': ['encryption-restore', 'removed-node', 'space'],
  'test/scheduled-backups': ['cluster', 'page'],
  'test/terminal': ['emoji-and-reminders', 'held-scheduled', 'history', 'names'],
  'test/backup-and-export': ['groups', 'packed-history', 'packed-rows'],
};

export const longFiles = Object.entries(byFolder).flatMap(([folder, names]) =>
  names.map((name) => `${folder}/${name}.test.ts`),
);
