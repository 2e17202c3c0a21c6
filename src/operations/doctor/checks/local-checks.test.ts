import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import {
  cluster,
  codesOf,
  raftWith,
  record,
  statusWith,
  storedWith,
} from '../../../../test/testkit/server/doctor-context.js';
import { temporaryFolder } from '../../../../test/testkit/temporary-folder.js';
import {
  ClockState,
  ConditionSeverity,
  NodeFault,
  NodeHealth,
  SpaceLevel,
  type GetStatusResponse,
} from '../../../api/holdfast/v1/cluster_pb.js';
import { FolderError } from '../../../platform/folder/folder-error.js';
import { conditionKinds } from '../../../node/conditions/condition-kinds.js';
import { readLastExit, writeLastExit } from '../../../process/last-exit.js';
import { emptyRecord } from '../../scheduled-backups/schedule-record.js';
import { Unavailable } from '../probes/attempt.js';
import { diskOf } from '../probes/disk.js';
import { forbidden, stopped, waiting } from '../probes/local-status.js';
import { checkBackup } from './backup.js';
import { checkClocks } from './clocks.js';
import { checkConfiguration, readUsableConfig } from './configuration.js';
import { checkCopies } from './copies.js';
import { checkDisk } from './disk.js';
import { checkEtcd } from './etcd.js';
import { checkServer } from './server.js';
import { checkSettings } from './settings.js';

const checks = {
  server: checkServer,
  clocks: checkClocks,
  disk: checkDisk,
  copies: checkCopies,
  settings: checkSettings,
};

/** The healthy nodes a, b and c, with changes to b. */
async function threeNodes(b: object = {}): Promise<GetStatusResponse> {
  const [status, healthy] = [await statusWith({ version: '0.4.0', ...b }), await statusWith()];
  const c = healthy.nodes.slice(1).map((node) => ({ ...node, id: 'c' }));
  const nodes = [...status.nodes, ...c].map((node) =>
    node.id === 'b' ? node : { ...node, version: '0.4.0', settingsComparedWith: ['a', 'b', 'c'] },
  );
  return { ...status, nodes };
}

it.each([
  ['NODE_UNREACHABLE', 'server', { health: NodeHealth.UNREACHABLE }],
  ['NO_MAJORITY', 'server', { health: NodeHealth.NO_QUORUM }],
  ['DATA_DIFFERS', 'server', { diverged: true }],
  ['VERSIONS_DIFFER', 'server', { version: '0.3.0' }],
  ['CLOCK_OFF', 'clocks', { clockState: ClockState.OUTVOTED }],
  ['CLOCK_UNCONFIRMED', 'clocks', { clockState: ClockState.UNCONFIRMED }],
  ['CLOCK_JUMPED', 'clocks', { clockState: ClockState.JUMPED }],
  ['DISK_FAILING', 'disk', { fault: NodeFault.DISK_FAILING }],
  ['DISK_FULL', 'disk', { fault: NodeFault.DISK_FULL }],
  ['DISK_LOW', 'disk', { diskFreeBytes: 2n ** 29n }],
  ['DATABASE_LOW', 'disk', { space: SpaceLevel.LOW }],
  ['DATABASE_FULL', 'disk', { space: SpaceLevel.FULL }],
  ['COPIES_MISSING', 'copies', { underReplicatedPacks: 1 }],
  ['COPIES_MISSING', 'copies', { missingFileBytes: 1n }],
  ['SKIPPED', 'copies', { checkingCopies: true }],
  ['SETTING_DIFFERS', 'settings', { differingSettings: [{ key: 'url', nodeIds: ['a'] }] }],
  ['SKIPPED', 'settings', { settingsComparedWith: [] }],
] as const)("finds %s in another node's status (%#)", async (code, name, node) => {
  const check = checks[name];
  expect(await codesOf(check, { status: threeNodes() }, name)).toEqual([]);
  const codes = await codesOf(check, { status: threeNodes(node) }, name);
  expect(codes.filter((one) => one !== 'NO_FAULT_TOLERANCE')).toEqual([code]);
});

it('warns about two nodes', async () => {
  expect(await codesOf(checkServer, {}, 'server')).toEqual(['TWO_NODES']);
});

it('lists a condition under its check, and only if no probe has found the same', async () => {
  const conditions = [
    { id: 'DISK_FULL', nodeId: 'a', severity: ConditionSeverity.CRITICAL },
    { id: 'DISK_FULL', nodeId: 'b', severity: ConditionSeverity.CRITICAL },
    ...['NOT_KNOWN_YET', ...Object.keys(conditionKinds).filter((id) => id.startsWith('PAGING_'))].map(
      (id) => ({
        id,
        nodeId: '',
        severity: ConditionSeverity.WARNING,
      }),
    ),
  ];
  const changes = { status: statusWith({}, { conditions }), disk: disk(0, 1) };
  expect(await codesOf(checkDisk, changes, 'disk')).toEqual(['DISK_FULL', 'DISK_FULL']);
  expect(await codesOf(checkServer, changes, 'server')).toEqual(['NOT_KNOWN_YET']);
});

it.each([
  [{ underReplicatedPacks: 1 }, {}, true],
  [{ underReplicatedFiles: 1 }, {}, true],
  [{ underReplicatedPacks: 1 }, { underReplicatedPacks: 0, underReplicatedFiles: 1 }, false],
  [{ underReplicatedPacks: 1 }, { health: NodeHealth.UNREACHABLE }, false],
])('suspects a loss only if every node lacks the same kind of copy (%#)', async (both, b, suspected) => {
  const nodes = (await statusWith()).nodes.map((node) => ({ ...node, ...both, ...(node.id === 'b' && b) }));
  const codes = await codesOf(checkCopies, { status: statusWith({}, { nodes }) });
  expect(codes.includes('COPIES_MAY_BE_LOST')).toBe(suspected);
});

const disk = (bytes: number, latency: number) => ({
  freeBytes: async () => Promise.resolve(bytes),
  syncLatency: async () => Promise.resolve(latency),
});

it.each([
  ['SERVER_STOPPED', checkServer, { status: Promise.resolve(stopped) }],
  ['NO_PERMISSION', checkServer, { status: Promise.resolve(forbidden) }],
  ['SERVER_SILENT', checkServer, { status: Promise.resolve(new Unavailable('silent')) }],
  ['STORE_UNAVAILABLE', checkServer, { config: { cluster: undefined }, status: Promise.resolve(waiting) }],
  ['CLOCK_OFF', checkClocks, { status: Promise.resolve(stopped), raft: raftWith({ clockOffset: -3_000 }) }],
  ['DISK_FULL', checkDisk, { disk: disk(0, 1) }],
  ['DISK_SLOW', checkDisk, { disk: disk(2 ** 40, 11) }],
  [
    'DISK_UNWRITABLE',
    checkDisk,
    { disk: { ...disk(2 ** 40, 1), syncLatency: async () => Promise.reject(new Error('read-only')) } },
  ],
  ['BACKUP_NONE', checkBackup, {}],
  ['BACKUP_OLD', checkBackup, { stored: storedWith({ lastBackup: 0 }), now: 8 * 86_400_000 }],
  ['CONFIG_INVALID', checkConfiguration, { config: { host: '0.0.0.0' } }],
  [
    'PEERS_DIFFER',
    checkConfiguration,
    { config: { insecure: true }, record: { ...record, peers: { c: 'c.example:1' } } },
  ],
])('finds %s on this machine', async (code, check, changes) => {
  expect(await codesOf(check, changes)).toEqual([code]);
});

it("finds a single server's data beside that of the node", async () => {
  const serverData = await temporaryFolder();
  const wal = join(serverData, 'a', 'etcd', 'member', 'wal');
  await mkdir(wal, { recursive: true });
  await writeFile(join(wal, '0.wal'), '');
  await writeFile(
    join(serverData, 'a', 'holdfast.json'),
    JSON.stringify({ format: 'holdfast-node', version: 1, ...record }),
  );
  await writeFile(join(serverData, 'holdfast.json'), JSON.stringify({ format: 'holdfast-lmdb', version: 1 }));
  expect(await codesOf(checkConfiguration, { config: { serverData, insecure: true } })).toEqual([
    'DATA_UNUSED',
  ]);
});

it.each([
  ['a', /kept in \S+a.daily-snapshots\./],
  ['b', /kept on b, in b\/daily-snapshots /],
  ['', /kept in the data folder of the node that takes them/],
])('says where the daily snapshots are if node "%s" took the last one', async (node, place) => {
  const stored = storedWith({
    backupSchedule: { ...emptyRecord, node },
  });
  const check: typeof checkBackup = async (context) => {
    const findings = await checkBackup(context);
    expect(findings.map(({ message }) => message).join('\n')).toMatch(place);
    return findings;
  };
  expect(await codesOf(check, { stored })).toEqual(['BACKUP_NONE']);
});

it('leaves nothing on the disk that it measures', async () => {
  const folder = await temporaryFolder();
  expect(await diskOf(folder).syncLatency()).toBeGreaterThan(0);
  expect(await readdir(folder)).toEqual([]);
});

it.each([
  ['3.5.37', []],
  ['3.5.36', ['ETCD_OLD']],
  ['3.5.30', ['ETCD_OLD']],
  ['3.5.16', ['ETCD_OLD']],
  ['3.6.18', ['ETCD_MIXED']],
  ['3.3.0', ['ETCD_OLD', 'ETCD_MIXED', 'ETCD_UNUSABLE']],
])('judges etcd %s beside 3.5.37', async (etcd, codes) => {
  const etcdProgram = join(await temporaryFolder(), 'etcd');
  await writeFile(etcdProgram, `#!/bin/sh\necho etcd Version: ${etcd}\n`, { mode: 0o755 });
  expect(
    await codesOf(checkEtcd, {
      config: { cluster: { ...cluster, etcdProgram } },
      record: { ...record, etcd },
    }),
  ).toEqual(codes);
});

it.each([
  ['{"mail": 1, "retension": {}, "port": 7}', 2, 7],
  ['{"server_data": 1}', 1, undefined],
  ['{"port": 8080}', 1, undefined],
  ['{"port', 1, undefined],
])('uses what it can of %s', async (text, count, port) => {
  const configPath = join(await temporaryFolder(), 'config.json');
  await writeFile(configPath, text);
  const { config, problems } = readUsableConfig({ configPath, nodeId: undefined, env: {} });
  expect([problems.length, config?.port]).toEqual([count, port]);
});

it('names a condition instead of its symptoms', async () => {
  const conditions = [{ id: 'NODE_DAMAGED', severity: ConditionSeverity.CRITICAL, message: '', remedy: '' }];
  const status = threeNodes({ health: NodeHealth.NO_QUORUM, conditions });
  expect(await codesOf(checkServer, { status }, 'server')).toEqual(['NODE_DAMAGED', 'NO_FAULT_TOLERANCE']);
});

it('records why a server has exited, but not in a folder that is not its own', async () => {
  const folder = await temporaryFolder();
  await writeLastExit(folder, new Error('no luck'));
  expect(await readdir(folder)).toEqual([]);
  await writeFile(join(folder, 'holdfast.json'), JSON.stringify({ format: 'holdfast-node', version: 1 }));
  await writeLastExit(folder, new FolderError('VERSION', 'too new'));
  expect(await readLastExit(folder)).toBeUndefined();
  await writeLastExit(folder, new Error('no luck'));
  expect((await readLastExit(folder))?.reason).toBe('no luck');
});

it.each([
  ['NODE_DAMAGED', { format: 'holdfast-node', nodeId: 'a', peers: {}, memberId: 'a1' }, {}],
  ['DATABASE_DAMAGED', { format: 'holdfast-lmdb', data: true }, { cluster: undefined }],
])('finds %s in the folder of a stopped server whose data is gone', async (code, marker, config) => {
  const folder = await temporaryFolder();
  await writeFile(join(folder, 'holdfast.json'), JSON.stringify({ version: 1, ...marker }));
  const changes = { folder, status: Promise.resolve(stopped), config: { ...config, serverData: folder } };
  expect((await codesOf(checkServer, changes))[0]).toBe(code);
});
