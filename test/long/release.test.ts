// Installs what `npm run release` builds on a Debian without Node.js or etcd, with the commands of the manual.
import { execFile } from 'node:child_process';
import { copyFile, readFile, readdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { afterEach, describe, expect, it } from 'vitest';
import { lastRelease, releasedProgram } from '../../bench/testbed/release.js';
import { addToRepository } from '../../scripts/release/apt-repository.js';
import { SigningKey } from '../../scripts/release/signing-key.js';
import { root } from '../../scripts/tests/needs.js';
import { version } from '../../src/process/version.js';
import { SystemdMachine } from '../testkit/hosts/systemd-machine.js';
import { shared } from '../testkit/lifetime.js';
import { makeSigningKey } from '../testkit/release/signing-key.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const timeout = 1_800_000;
const polling = { timeout: 120_000, interval: 1_000 };
const manual = await readFile(join(root, 'docs/admin/install.md'), 'utf8');
const architecture = process.arch === 'x64' ? 'amd64' : process.arch;
const prefix = `holdfast-${version}-linux-${process.arch}`;

async function node(cwd: string, ...args: string[]): Promise<void> {
  const env = { ...process.env, DPKG_DEB_COMPRESSOR_TYPE: 'none' };
  await promisify(execFile)(process.execPath, args, { cwd, env });
}

const release = (...args: string[]) => node(root, 'scripts/release/main.js', ...args);

const site = shared(async () => {
  const machine = await SystemdMachine.create();
  const out = join(machine.root, 'srv/release');
  await release('--out', out, '--tag', `v${version}`);
  // Not on PATH. It only serves the repository and makes the test's requests.
  await copyFile(process.execPath, join(machine.root, 'srv/runtime'));
  const server = `require('http').createServer(({ url }, response) => require('fs').readFile('/srv/apt' + url,
    (error, file) => { response.statusCode = error ? 404 : 200; response.end(file); })).listen(8000, '127.0.0.1')`;
  await writeFile(join(machine.root, 'srv/server.cjs'), server);
  await machine.run('systemd-run --unit repository /srv/runtime /srv/server.cjs');
  return { machine, out };
}, timeout);

const run = (line: string) => site().machine.run(line);
const get = (url: string) =>
  run(`/srv/runtime -e "fetch('${url}').then(async (r) => console.log(r.status, await r.text()))"`);

/** The first block of commands in the manual that contains the text. */
function commands(text: string): string {
  const blocks = [...manual.matchAll(/```sh\n([^]*?)```/g)].map(([, block = '']) => block);
  const found = blocks.find((block) => block.includes(text));
  if (found === undefined) throw new Error(`the manual has no commands with ${text}`);
  return found.replaceAll('VERSION', version).replaceAll('linux-x64', `linux-${process.arch}`);
}

async function expectReady(port: number): Promise<void> {
  await expect.poll(() => run(`/srv/runtime /opt/holdfast/ops/healthy.js ${port}`), polling).toBe('');
}

/** The parts that the program loads only on demand. `ann` is signed in. */
async function expectComplete(port: number): Promise<void> {
  expect(await get(`http://localhost:${port}/help/`)).toMatch(/^200 [^]*Manual/);
  await run('holdfast admin encryption allow');
  expect(await run('holdfast --as ann encryption setup')).toMatch(/^[A-Z\d -]+$/);
  await run('holdfast --as ann send ann --file /opt/holdfast/dist-web/icon.png lighthouse');
  await expect.poll(() => run('holdfast --as ann search lighthouse'), polling).toContain('lighthouse');
  await run(
    `cd /opt/holdfast && node/bin/node -e "require('sharp')('dist-web/icon.png').resize(8).webp().toBuffer()"`,
  );
}

describe('a release', { timeout }, () => {
  afterEach(async ({ task }) => {
    if (task.result?.state === 'fail') console.log(await run('journalctl -u "holdfast*" -n 30 -o cat'));
    await run(
      'systemctl stop "holdfast*"; dpkg --purge holdfast; rm -rf /opt/holdfast* /usr/local/bin/holdfast',
    );
    await run(
      'rm -rf /var/lib/holdfast /etc/holdfast /root/.config /root/.local /etc/systemd/system/holdfast*',
    );
  }, timeout);

  it('has checksums, licenses and a bill of materials', async () => {
    const files = [
      ...[
        `holdfast-${version}.tgz`,
        `holdfast_${version}_${architecture}.deb`,
        `${prefix}-standalone.tar.gz`,
      ],
      ...[`${prefix}-sbom.cdx.json`, `${prefix}-THIRD-PARTY-LICENSES.txt`],
    ];
    const checked = await run('cd /srv/release && sha256sum --check SHA256SUMS');
    expect(checked.split('\n').sort()).toEqual(files.map((name) => `${name}: OK`).sort());

    type Entry = { readonly name: string; readonly components?: readonly Entry[] };
    const namesIn = ({ components = [] }: Entry): string[] =>
      components.flatMap((one) => [one.name, ...namesIn(one)]);
    const [bill = '', licenses] = await Promise.all(
      files.slice(3).map((name) => readFile(join(site().out, name), 'utf8')),
    );
    const names = namesIn(JSON.parse(bill) as Entry);
    const samples = ['nodejs', 'openssl', 'etcd', 'golang-google-grpc', 'vips', 'glib', 'vodozemac', 'LMDB'];
    for (const name of [...samples, 'pino', 'zod', 'react-dom', 'minisearch', 'twemoji-colr-font']) {
      expect(names).toContain(name);
      expect(licenses).toMatch(new RegExp(`^(In \\S+: )?${name} `, 'm'));
    }
    expect(licenses).toContain('GNU LESSER GENERAL PUBLIC LICENSE\n                       Version 3');
    const depends = await run('dpkg-deb --field /srv/release/*.deb Depends');
    expect(manual).toContain(`glibc ${/libc6 \(>= (.*?)\)/.exec(depends)?.[1] ?? ''} or newer`);
  });

  it('is installed and upgraded by apt, which refuses changed files', async () => {
    const { machine, out } = site();
    const [keyFile, older, repository] = [
      await makeSigningKey(),
      await temporaryFolder(),
      join(machine.root, 'srv/apt'),
    ];
    await node(
      join(dirname(releasedProgram(root, lastRelease)), '..'),
      'scripts/package.js',
      '--deb',
      '--out',
      older,
    );
    const key = SigningKey.load(keyFile);
    try {
      addToRepository(repository, [join(older, `holdfast_${lastRelease.version}_${architecture}.deb`)], key);
    } finally {
      key.close();
    }
    await run('rm /etc/apt/sources.list');
    await run(
      `cd /srv/apt\n${commands('signed-by').replace('REPOSITORY-URL', 'http://127.0.0.1:8000').replace('apt install', 'apt install --yes')}`,
    );
    await run('systemctl enable --now holdfast');
    await expectReady(8_080);
    await run('for name in ann ben; do echo correct horse | holdfast account create $name; done');
    await run('holdfast --as ann send ben hello');
    expect(await run('holdfast --version')).toContain(lastRelease.version);

    await release('--sign-only', '--out', out, '--key', keyFile, '--repository', repository);
    expect(await readdir(out)).toContain('SHA256SUMS.asc');
    /** Runs the line while one byte of the file differs. */
    const withChanged = async (file: string, offset: number, line: string) => {
      const bytes = await readFile(join(repository, file));
      await writeFile(join(repository, file), Buffer.from(bytes).fill('#', offset, offset + 1));
      try {
        return await run(line);
      } finally {
        await writeFile(join(repository, file), bytes);
      }
    };
    const [update, upgrade] = ['apt update --error-on=any', 'apt upgrade --yes'];
    await expect(withChanged('dists/stable/InRelease', 60, update)).rejects.toThrow('BADSIG');
    await run(update);
    const deb = `pool/main/holdfast_${version}_${architecture}.deb`;
    await expect(withChanged(deb, 30, upgrade)).rejects.toThrow('Hash Sum mismatch');
    expect(await run('holdfast --version')).toContain(lastRelease.version);

    const pid = () => run('systemctl show --value --property=MainPID holdfast');
    const before = await pid();
    await run(upgrade);
    await expectReady(8_080);
    expect(await pid()).not.toBe(before);
    expect(await run('holdfast --version')).toContain(version);
    expect(await run('holdfast --as ben read ann')).toContain('hello');
    await expectComplete(8_080);
    await run(`cd /tmp && apt-get download holdfast=${lastRelease.version}`);
  });

  it('runs a cluster node from the standalone archive', async () => {
    // dpkg removes /opt together with the package.
    await run('mkdir -p /opt; ! command -v node && ! command -v etcd');
    await run(`cd /srv/release\n${commands('standalone.tar.gz')}`);
    await run('holdfast init --address 127.0.0.1 --url http://localhost');
    await expectReady(80);
    await expect(run('holdfast read ann')).rejects.toThrow('To sign in: holdfast login');
    const [link] = /\S+#\/signup\/\S+/.exec(await run('holdfast admin invite')) ?? [];
    await run(`echo correct horse | holdfast account create ann --invitation '${link}'`);
    await expectComplete(80);
    // OpenSSL would load modules from there, and any user can create such a folder.
    await run('! grep -rq /tmp/holdfast-node /opt/holdfast/node');
  });
});
