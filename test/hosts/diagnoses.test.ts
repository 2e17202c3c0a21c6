// Causes one real fault after another. Each time, the first thing that `doctor` says must be that fault.
import { readFile, truncate, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { generateIdentity, identityToRecipient } from 'age-encryption';
import { expect, it } from 'vitest';
import type { Host } from '../../harness/bed/host.js';
import { eventually } from '../../harness/deadline.js';
import { flipBits, putBackCopy, takeCopy } from '../../harness/disk-faults.js';
import { freePorts } from '../../harness/free-port.js';
import { processTree } from '../../harness/process-tree.js';
import { Program } from '../../harness/program.js';
import { connect, join as signUp } from '../testkit/client/api-client.js';
import { describeOnBed, startBed } from '../testkit/hosts/test-bed.js';
import { shared } from '../testkit/lifetime.js';
import { makeCertificate, replaceCertificate } from '../testkit/server/certificates.js';
import { listen } from '../testkit/server/doctor-context.js';
import { ServerProcess, cheapFlags, program } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const slowly = { interval: 500, timeout: 90_000 };
const holdfast = [process.execPath, ...cheapFlags, program];
const env = { PATH: process.env.PATH, HOLDFAST_ETCD_MIRROR: 'off' };
const [raftPort, peerPort] = [9_888, 9_889];
const dir = '/var/lib/holdfast';

type Place = { readonly configPath: string; readonly host?: Host };

async function doctor({ configPath, host }: Place): Promise<string> {
  const command = [...(host?.wrapper ?? []), ...holdfast, 'doctor', '--config', configPath];
  const running = new Program({ name: 'doctor', command, env });
  await running.launch();
  await running.ended();
  return running.output + running.log;
}

/** Returns the whole output. Polls, because a node needs a moment to notice a fault, or the end of the previous one. */
async function expectFirst(place: Place, firstLine: RegExp): Promise<string> {
  let output = '';
  const look = async () => (output = await doctor(place));
  await expect.poll(look, slowly).toMatch(new RegExp(`^${firstLine.source}`));
  return output;
}

async function single(config: object = {}): Promise<ServerProcess> {
  return ServerProcess.start(await temporaryFolder(), { config });
}

async function failToStart(server: Program): Promise<void> {
  await server.launch();
  expect(await server.ended()).not.toBe(0);
}

it('a single server that was stopped, killed, misconfigured, robbed of its port, and damaged', async () => {
  const server = await single();
  await server.kill();
  await expectFirst(server, /ERROR +server +No server is running.*was killed/);

  await server.start();
  await server.stop();
  await expectFirst(server, /ERROR +server +No server is running with the data in \S+\n/);

  server.overrides = { retention: { max_messages: 'many' } };
  await failToStart(server);
  await expectFirst(server, /ERROR +configuration .*retention\.max_messages/);

  const port = await listen(createServer());
  server.overrides = { web_port: port };
  await failToStart(server);
  await expectFirst(server, new RegExp(`ERROR +ports +Another program is listening on \\S+:${port}`));

  server.overrides = {};
  await truncate(join(server.configPath, '..', 'data', 'data.mdb'), 4_096);
  await failToStart(server);
  await expectFirst(server, /ERROR +server +The server cannot start because .*data\.mdb/);
});

it('an expired certificate', async () => {
  const tls = await makeCertificate('localhost');
  const server = await single({ tls });
  await replaceCertificate(tls, ['localhost'], { from: new Date(Date.now() - 91 * 86_400_000), days: 90 });
  await expectFirst(server, /ERROR +certificates .*expired/);
});

it('a mail server that is down', async () => {
  const [port = 0] = await freePorts(1);
  const mail = { host: '127.0.0.1', port, from: 'chat@example.org', page: 'https://chat.example.org' };
  await expectFirst(await single({ mail }), /ERROR +mail +The mail server \S+ is not working/);
});

it('a backup that fails', async () => {
  const folder = join(await temporaryFolder(), 'backups');
  await writeFile(folder, '');
  const recipients = [await identityToRecipient(await generateIdentity())];
  const server = await single({ backup: { folder, recipients } });
  // An empty workspace is not backed up.
  await signUp(connect(server.address), 'ann');
  await expectFirst(server, /WARNING +backup +The last attempt failed.*part of the path is a file/);
});

/** A node that `init` or `join` sets up with its host's IP address. It ends with the bed. */
class Machine extends Program {
  readonly configPath = `${dir}/config.json`;

  constructor(readonly host: Host) {
    const command = [...host.wrapper, ...holdfast, 'serve', `${dir}/config.json`];
    super({ name: host.name, command, env });
  }

  get folder(): string {
    return this.host.path(`${dir}/server_data/${this.host.name}`);
  }

  async run(...words: readonly string[]): Promise<string> {
    return this.host.run([...holdfast, ...words], env);
  }

  async setUp(...words: readonly string[]): Promise<void> {
    const { name, address } = this.host;
    await this.run(
      ...words,
      '--dir',
      dir,
      '--node-id',
      name,
      '--address',
      address,
      '--peer-port',
      `${peerPort}`,
    );
  }

  async start(): Promise<void> {
    await this.launch();
    await this.printed(/Ctrl-C/);
  }

  /** Undefined removes a setting. */
  async configure(settings: object): Promise<void> {
    const text = await readFile(this.host.path(this.configPath), 'utf8');
    const current = JSON.parse(text.replaceAll(/^\s*\/\/.*$/gm, '')) as object;
    await this.host.writeFile(this.configPath, JSON.stringify({ ...current, ...settings }));
  }
}

describeOnBed('on separate machines', () => {
  const site = shared(async () => {
    const bed = await startBed();
    const add = async (name: string, realClock = true) =>
      new Machine(await bed.addHost(name, { folders: ['/var/lib'], realClock }));
    const [alpha, beta] = [await add('alpha'), await add('beta', false)];
    const [gamma, spare] = [await add('gamma'), await add('spare')];
    await alpha.setUp('init', '--url', `http://${alpha.host.address}:8080`);
    await alpha.start();
    const token = (await alpha.run('node', 'token', '--config', alpha.configPath)).trim();
    await beta.setUp('join', token);
    await beta.start();
    return { bed, alpha, beta, gamma, spare, token, oldCopy: join(await temporaryFolder(), 'copy') };
  });

  async function expectHealthy(): Promise<void> {
    await expect.poll(async () => doctor(site().alpha), slowly).toMatch(/^ok +server .*survive 1 node/m);
  }

  it('a name that does not resolve, an address of another machine, and a full disk', async () => {
    const { host } = site().spare;
    const disk = await temporaryFolder();
    await host.run(['mount', '-n', '-t', 'tmpfs', '-o', 'size=20m', 'tmpfs', disk]);
    const config = { url: 'http://chat.example.org' };
    const server = await ServerProcess.start(await temporaryFolder(), { config, wrapper: host.wrapper });
    const place = { configPath: server.configPath, host };
    await expectFirst(place, /ERROR +url +chat\.example\.org does not resolve/);

    await server.stop();
    server.overrides = { url: undefined, host: '10.0.0.99', insecure: true };
    await failToStart(server);
    await expectFirst(place, /ERROR +server .*It exited .*host is not an address of this machine/);

    server.overrides = { url: undefined, server_data: join(disk, 'data') };
    await server.start();
    await host.run(['sh', '-c', 'cat /dev/zero > "$0" || true', join(disk, 'ballast')]);
    await expectFirst(place, /ERROR +disk .*has 0 MiB free/);
  });

  it('only two nodes', async () => {
    await expectFirst(site().alpha, /WARNING +server +The cluster has only two nodes/);
  });

  it('a setting that differs', async () => {
    const { alpha, gamma, token, oldCopy } = site();
    await gamma.setUp('join', token);
    await gamma.configure({ retention: { max_messages: 5_000 } });
    await gamma.start();
    await expectFirst(alpha, /WARNING +settings .*retention\.max_messages/);
    await gamma.stop();
    takeCopy(gamma.folder, oldCopy);
    await gamma.configure({ retention: undefined });
    await gamma.start();
  });

  it('a wrong clock', async ({ onTestFinished }) => {
    const { alpha, beta } = site();
    await beta.host.setClock(600_000);
    onTestFinished(async () => beta.host.setClock(0));
    await expectFirst(alpha, /WARNING +clocks +The clock on beta is .*ahead/);
  });

  it.for([
    ['peer', peerPort],
    ['Raft', raftPort],
  ] as const)('a blocked %s port', async ([name, port], { onTestFinished }) => {
    const { bed, alpha, gamma } = site();
    await expectHealthy();
    await bed.blockPort(gamma.host, port, 'reject');
    onTestFinished(async () => bed.blockPort(gamma.host, port, undefined));
    await expectFirst(alpha, new RegExp(`ERROR +ports .*cannot reach the ${name} port of gamma`));
    await expectFirst(gamma, new RegExp(`ERROR +ports .*cannot reach this node's ${name} port`));
  });

  it('a frozen etcd', async ({ onTestFinished }) => {
    const { alpha, gamma } = site();
    await expectHealthy();
    const commands = await Promise.all(
      processTree(gamma.pid).map(async (pid) => ({ pid, name: await readFile(`/proc/${pid}/comm`, 'utf8') })),
    );
    const etcd = commands.find(({ name }) => name.startsWith('etcd'));
    if (!etcd) throw new Error('gamma has no etcd');
    process.kill(etcd.pid, 'SIGSTOP');
    onTestFinished(() => gamma.resume());
    const cause = /ERROR +server .*(etcd.* gamma|gamma.*etcd)/;
    for (const output of await Promise.all([expectFirst(gamma, cause), expectFirst(alpha, cause)]))
      expect(output).not.toMatch(/→.*certificate/);
  });

  it('a clone of a running node', async () => {
    const { gamma, spare } = site();
    await expectHealthy();
    gamma.pause();
    takeCopy(gamma.host.path(dir), spare.host.path(dir));
    gamma.resume();
    await failToStart(spare);
    const output = await expectFirst(spare, /ERROR +server +gamma is already running at 10\.0\.0\.3.*clone/);
    expect(output).not.toMatch(/→.*certificate|Another program/);
  });

  it('a dead node', async () => {
    const { alpha, gamma } = site();
    await gamma.kill();
    await expectFirst(alpha, /ERROR +server +gamma is down/);
  });

  it('a missing etcd program', async () => {
    const { gamma } = site();
    await gamma.configure({ etcd_program: '/opt/missing/etcd' });
    await failToStart(gamma);
    await expectFirst(gamma, /ERROR +etcd .*\/opt\/missing\/etcd/);
    await gamma.configure({ etcd_program: undefined });
  });

  it('a changed IP address', async ({ onTestFinished }) => {
    const { gamma, spare } = site();
    // The bed's addresses are fixed, so the disk moves to another host.
    putBackCopy(spare.host.path(dir), gamma.host.path(dir));
    const cause = /ERROR +server .*gamma at 10\.0\.0\.3, but this machine does not have that address/;
    await failToStart(spare);
    expect(await expectFirst(spare, cause)).not.toMatch(/→.*certificate/);

    await spare.configure({ raft_host: '0.0.0.0' });
    await spare.launch();
    onTestFinished(async () => {
      await spare.kill();
    });
    await spare.printed(/gamma/);
    expect(await expectFirst(spare, cause)).not.toMatch(/→.*certificate/);
  });

  it('no majority', async () => {
    const { alpha, beta } = site();
    await beta.kill();
    await expectFirst(alpha, /ERROR +server +beta is down.*\n.*\nERROR +server +gamma is down/);
    await expect.poll(async () => doctor(alpha), slowly).toMatch(/^ERROR +server .*majority/m);
  });

  it('an old copy of the data folder', async () => {
    const { gamma, oldCopy } = site();
    putBackCopy(gamma.folder, oldCopy);
    await gamma.launch();
    await expectFirst(gamma, /ERROR +server +gamma is out of service because its data folder is an old copy/);
  });

  it('a damaged log', async () => {
    const { beta } = site();
    // In the content of the last applied entry, where only its checksum shows the damage.
    flipBits(beta.folder, 'log', { int: (_, to) => to - 1 });
    const cause = /ERROR +server +beta is out of service because its Raft log is damaged/;
    await expectFirst(beta, cause);
    await beta.launch();
    await eventually('beta has found the damage', () => beta.log.includes('its Raft log is damaged'));
    await expectFirst(beta, cause);
  });
});
