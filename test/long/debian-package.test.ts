import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { generateIdentity, identityToRecipient } from 'age-encryption';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { SystemdMachine } from '../testkit/hosts/systemd-machine.js';
import { shared } from '../testkit/lifetime.js';

const timeout = 900_000;
const polling = { timeout: 120_000, interval: 1_000 };
const script = fileURLToPath(new URL('../../scripts/package.js', import.meta.url));

const machine = shared(async () => {
  const booted = await SystemdMachine.create();
  const env = { ...process.env, DPKG_DEB_COMPRESSOR_TYPE: 'none' };
  await promisify(execFile)('node', [script, '--deb', '--out', join(booted.root, 'srv')], { env });
  await booted.run('apt-get install --yes --no-install-recommends /srv/holdfast_*.deb');
  return booted;
}, timeout);

const run = (line: string) => machine().run(line);
const property = (name: string) => run(`systemctl show --value --property=${name} holdfast`);
const node = '/opt/holdfast/node/bin/node';
const config = '/etc/holdfast/config.json';
const firstNode = '--dir /srv/first --address 127.0.0.1:7888 --peer-port 7889 --port 7000 --web-port 7001';
const joinService =
  'holdfast node token --config /srv/first/config.json | holdfast join - --address 127.0.0.1 --web-port 80';
const init = 'holdfast init --address 127.0.0.1 --url http://localhost';

async function expectReady(port: number): Promise<void> {
  await expect.poll(() => run(`${node} /opt/holdfast/ops/healthy.js ${port}`), polling).toBe('');
}

async function startFirstNode(): Promise<void> {
  await run('systemd-run --collect --unit holdfast-first holdfast serve /srv/first/config.json');
  await expectReady(7_001);
}

/** The installed service joins a node that runs beside it. */
async function joinFirstNode(): Promise<void> {
  await run(`holdfast init ${firstNode} --url http://localhost`);
  await startFirstNode();
  await run(joinService);
  await expectReady(80);
}

async function writeNote(): Promise<void> {
  const [link] = /\S+#\/signup\/\S+/.exec(await run('holdfast admin invite')) ?? [];
  await run(`echo correct horse | holdfast account create ann --invitation '${link}'`);
  await run('holdfast send ann hello --file /etc/hosts');
}

async function expectNote(): Promise<void> {
  await expectReady(80);
  await run('holdfast download ann 1 --to - | cmp - /etc/hosts');
  expect(await run('find /var/lib/holdfast ! -user holdfast')).toBe('');
}

describe('the Debian package under systemd', { timeout }, () => {
  beforeEach(() => run('/var/lib/dpkg/info/holdfast.postinst configure'), timeout);

  afterEach(async ({ task }) => {
    if (task.result?.state === 'fail') console.log(await run('journalctl -u "holdfast*" -n 30 -o cat'));
    await run('systemctl stop "holdfast*"; systemctl disable holdfast || true');
    await run('rm -rf /var/lib/holdfast /etc/holdfast /root/.config /root/.local /srv/first');
  }, timeout);

  it('starts nothing by itself, and asks other users for sudo', async () => {
    expect(await property('ActiveState')).toBe('inactive');
    await expect(run(`runuser -u nobody -- ${init}`)).rejects.toThrow('Run this command with sudo');
    expect(await run('ls -A /var/lib/holdfast')).toBe('');
  });

  it('serves on ports 80 and 443 after one init, and after a reboot', async () => {
    const closedDirectory = '--acme-directory https://127.0.0.1:14000/dir';
    const output = await run(
      `holdfast init --address 127.0.0.1 --url https://chat.example.org ${closedDirectory}`,
    );
    expect(output).toMatch(/owner:\s+https:\/\/chat.example.org\//);
    await expectReady(443);
    const redirect =
      "fetch('http://127.0.0.1', {redirect: 'manual'}).then((r) => console.log(r.headers.get('location')))";
    expect(await run(`${node} -e "${redirect}"`)).toBe('https://chat.example.org/');
    expect(await property('NRestarts')).toBe('0');
    // Only CAP_NET_BIND_SERVICE.
    expect(await run(`grep CapEff /proc/${await property('MainPID')}/status`)).toMatch(/\s0+400$/);

    await machine().shutDown();
    await machine().boot();
    await expectReady(443);
  });

  it('joins with one command, also where an empty single server runs', async () => {
    await run('systemctl enable --now holdfast');
    await expectReady(8_080);
    await joinFirstNode();
    expect(await property('UnitFileState')).toBe('enabled');
    expect(await run('find /var/lib/holdfast ! -user holdfast')).toBe('');
  });

  it('recovers from a lost majority while the service runs, and can join a recovered cluster', async () => {
    const destroyFirst = 'systemctl kill -s KILL holdfast-first; rm -r /srv/first';
    await joinFirstNode();
    await writeNote();
    await run(destroyFirst);
    await expect.poll(() => run('holdfast status || true'), polling).toContain('holdfast recover');
    await run('holdfast recover --yes');
    await expectNote();

    // The service becomes the other survivor.
    const other = '/srv/first/config.json';
    await run(`holdfast node token | holdfast join - ${firstNode}`);
    await startFirstNode();
    await run(
      `systemctl stop holdfast holdfast-first; holdfast recover ${other} --yes --from /var/lib/holdfast/node-*`,
    );
    await run('systemctl start holdfast');
    await startFirstNode();
    await run(`${joinService} --after-recovery`);
    await expectNote();
  });

  it('backs up by itself, and restores into the waiting service', async () => {
    const key = await generateIdentity();
    const backup = { folder: '/var/backups/holdfast', recipients: [await identityToRecipient(key)] };
    await run(`echo '${JSON.stringify({ server_data: '/var/lib/holdfast', backup })}' > ${config}`);
    await run(init);
    await writeNote();
    await expect.poll(() => run(`holdfast backup --verify ${backup.folder}`), polling).toContain('1 account');
    await run('holdfast backup --now');
    await run('systemctl stop holdfast; rm -r /var/lib/holdfast /etc/holdfast');
    await run('/var/lib/dpkg/info/holdfast.postinst configure');
    await run(`${init} --await-restore`);
    await run(`echo ${key} | holdfast restore ${backup.folder} ${config} --identity -`);
    await expectNote();
  });

  it('converts a running single server, restarts at an upgrade, and keeps the data at removal', async () => {
    await run('systemctl enable --now holdfast');
    await expectReady(8_080);
    await run('for name in ann ben; do echo correct horse | holdfast account create $name; done');
    await run('holdfast --as ann send ben hello');
    await run(init);
    expect(await run('find /var/lib/holdfast ! -user holdfast')).toBe('');

    const pid = await property('MainPID');
    await run('dpkg --install /srv/holdfast_*.deb');
    await expectReady(80);
    expect(await property('MainPID')).not.toBe(pid);
    expect(await run('holdfast --as ben read ann')).toContain('hello');

    await run('dpkg --purge holdfast');
    expect(await property('ActiveState')).toBe('inactive');
    expect(await run('ls /var/lib/holdfast/node-127-0-0-1')).toContain('etcd');
  });
});
