import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cp, mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it, onTestFinished, vi } from 'vitest';
import { freeStartPort } from '../../harness/free-port.js';
import { packageEtcd } from '../../scripts/package-etcd.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { connect, join as joinAs } from '../testkit/client/api-client.js';
import { libraryGroup } from '../testkit/client/library-group.js';
import { startEtcdMirror } from '../testkit/etcd/etcd-mirror.js';
import { itLong } from '../testkit/runner/how-often.js';
import { startServer } from '../testkit/server/running-server.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const script = fileURLToPath(new URL('../../scripts/package.js', import.meta.url));

function run(command: string, ...args: string[]): string {
  const { status, stdout, stderr, error } = spawnSync(command, args, { encoding: 'utf8' });
  expect([command, status, error, status === 0 ? '' : stdout + stderr]).toEqual([command, 0, undefined, '']);
  return stdout;
}

/** Like an unpacked release of etcd, whose program only prints its version. */
async function etcdBuild(version: string, license = true): Promise<string> {
  const folder = await temporaryFolder();
  await writeFile(join(folder, 'etcd'), `#!/bin/sh\necho etcd Version: ${version}\n`, { mode: 0o755 });
  if (license) await writeFile(join(folder, 'LICENSE'), `license of ${version}`);
  return folder;
}

it.each([
  [['3.5.16'], true, 'can return stale data after a leader change'],
  [['unknown'], true, 'does not appear to be etcd'],
  [['3.5.36', '3.5.37'], true, 'one build for each minor version'],
  [['3.5.36'], false, 'license'],
])('packs no etcd %j (license: %s)', async (versions, license, message) => {
  const builds = await Promise.all(versions.map(async (version) => etcdBuild(version, license)));
  await expect(packageEtcd(builds)).rejects.toThrow(message);
});

it('downloads the minor versions of etcd that are not given, and goes on without those that fail', async () => {
  const { env, release, files } = await startEtcdMirror('3.5.998', '3.6.998');
  vi.stubEnv('HOLDFAST_ETCD_MIRROR', env.HOLDFAST_ETCD_MIRROR);
  const printed = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    printed.mockRestore();
  });
  const packed = async (...folders: string[]) => {
    const { components } = await packageEtcd(folders, [release, { ...release, version: '3.6.998' }]);
    return components.map(({ version }) => version);
  };
  const own = await etcdBuild('3.5.997');
  expect(await packed()).toEqual(['3.5.998', '3.6.998']);
  expect(await packed(own)).toEqual(['3.5.997', '3.6.998']);
  files.clear();
  expect(await packed(own)).toEqual(['3.5.997']);
  expect(printed).toHaveBeenLastCalledWith(
    expect.stringContaining('cannot run a cluster that uses etcd 3.6'),
  );
});

itLong(
  'what npm run package makes runs where there is nothing else',
  async () => {
    const folder = await temporaryFolder();
    const built = join(folder, 'built');
    const builds = [await etcdBuild('3.5.998'), await etcdBuild('3.6.999')];
    run(process.execPath, script, '--out', built, ...builds.flatMap((build) => ['--etcd-from', build]));
    const tarball = (await readdir(built)).find((name) => name.endsWith('.tar.gz')) ?? '';
    run('tar', '-xzf', join(built, tarball), '-C', folder);
    const unpacked = join(folder, (await readdir(folder)).find((name) => name.startsWith('holdfast-')) ?? '');
    // Nothing that only building needs.
    const packages = await readdir(join(unpacked, 'node_modules'));
    for (const name of ['vitest', 'typescript', 'oxlint']) expect(packages).not.toContain(name);
    // Pages in docs/ lead to it.
    expect(await readdir(unpacked)).toContain('SECURITY.md');
    expect(await readdir(join(unpacked, 'dist-help'))).toContain('index.html');
    expect(await readFile(join(unpacked, '.setup/etcd/3.6/copyright'), 'utf8')).toBe('license of 3.6.999');
    expect(run(join(unpacked, '.setup/etcd/bin/etcd'), '--version')).toContain('3.5.998');

    const config = join(folder, 'config.json');
    await writeFile(config, JSON.stringify({ port: 0, web_port: 0, server_data: join(folder, 'data') }));
    const shell = new CommandLine(join(folder, 'home'), 'localhost:1');
    const program = join(unpacked, 'bin', 'holdfast.js');
    const node = join(folder, 'node.json');
    const peers = { a: `127.0.0.1:${await freeStartPort([0])}` };
    const nodeData = join(folder, 'nodes');
    await writeFile(
      node,
      JSON.stringify({ port: 0, web_port: 0, server_data: nodeData, distributed_mode: true, peers }),
    );
    const doctor = shell.spawn(process.execPath, [program, 'doctor', '--config', node, '--node-id', 'a']);
    expect((await doctor.ended()).out).toContain('.setup/etcd/3.6/etcd is supported');
    const server = shell.spawn(process.execPath, [program, '--json', 'serve', config]);
    await server.shows('"event":"serving"');
    const { server_address: address, web_address: page } = JSON.parse(server.out) as Record<string, string>;
    await joinAs(connect(address ?? ''), 'ann');
    const answer = await fetch(page ?? '');
    expect([answer.status, await answer.text()]).toEqual([200, expect.stringContaining('<script')]);
    server.signal('SIGTERM');
    expect((await server.ended()).status).toBe(0);

    const project = join(folder, 'project');
    await mkdir(join(project, 'node_modules'), { recursive: true });
    await writeFile(join(project, 'package.json'), '{ "type": "module" }');
    // The library needs none of the server's packages.
    await rm(join(unpacked, 'node_modules'), { recursive: true });
    await rename(unpacked, join(project, 'node_modules/holdfast'));
    await expectExamplesRun(project);
  },
  180_000,
);

async function expectExamplesRun(project: string): Promise<void> {
  const [ping, manual] = [join(project, 'ping.ts'), join(project, 'manual.ts')];
  await cp('examples/bots/ping.ts', ping);
  await writeFile(manual, /```ts\n([^]*?)```/.exec(await readFile('docs/api/library.md', 'utf8'))?.[1] ?? '');
  const flags = '--ignoreConfig --strict --module nodenext --types node --typeRoots node_modules/@types';
  run(process.execPath, 'node_modules/typescript/bin/tsc', ...flags.split(' '), ping, manual);

  const { address, webAddress } = await startServer();
  const { token, say, texts } = await libraryGroup([address], 'ann');
  const start = (file: string) => {
    const child = spawn(process.execPath, ['--no-addons', file, webAddress], {
      cwd: project,
      env: { HOLDFAST_TOKEN: token },
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    onTestFinished(() => void child.kill());
    return child;
  };
  await once(start('ping.js').stdout, 'data');
  await say('ping');
  await expect.poll(texts).toEqual(['ping', 'pong']);

  const stopped = start('manual.js');
  await expect.poll(() => readFile(join(project, 'cursor'), 'utf8')).not.toBe('');
  stopped.kill();
  await once(stopped, 'exit');
  await say('hello');
  start('manual.js');
  await expect.poll(texts).toEqual(['ping', 'pong', 'hello', 'Welcome']);
}
