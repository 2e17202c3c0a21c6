import { appendFile, chmod, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Bed } from '../../../harness/bed/bed.js';
import type { Host, HostOptions } from '../../../harness/bed/host.js';
import { eventually } from '../../../harness/deadline.js';
import { connect, type ApiClient } from '../client/api-client.js';
import { findNginx, nginxConfiguration } from '../external/nginx.js';
import { makeCertificate, readCertificate } from '../server/certificates.js';
import { cheapFlags, program } from '../server/server-process.js';
import { guideBlock } from './operations-guide.js';
import { startBed } from './test-bed.js';

export const machineNames = ['alpha', 'beta', 'gamma', 'delta', 'epsilon'];
const configPath = '/etc/holdfast/config.json';

/** The machines of docs/admin/cluster.md on a test bed, and the steps of their operator, who works on the bed's client. */
export class GuideSite {
  /** Path of the authority that clients trust. */
  ca = '';
  /** Variables of every shell and server. */
  env: NodeJS.ProcessEnv = {};

  private constructor(
    readonly bed: Bed,
    readonly hosts: readonly Host[],
  ) {}

  static async start(size: number, options: HostOptions = {}): Promise<GuideSite> {
    const bed = await startBed();
    await install(bed.client);
    const hosts: Host[] = [];
    const site = new GuideSite(bed, hosts);
    for (const name of machineNames.slice(0, size)) hosts.push(await site.addMachine(name, options));
    return site;
  }

  /** An empty machine with `holdfast` installed. `hosts` keeps the first ones. */
  async addMachine(name: string, options: HostOptions = {}): Promise<Host> {
    const host = await this.bed.addHost(name, { folders: ['/var/lib'], ...options });
    await install(host);
    return host;
  }

  host(index: number): Host {
    const host = this.hosts[index];
    if (!host) throw new Error(`there is no host ${index}`);
    return host;
  }

  /** Runs commands in the host's home folder, with `holdfast` installed. Returns their output. */
  async shell(host: Host, commands: string): Promise<string> {
    return host.run(
      ['sh', '-ec', `cd; PATH=/etc/bin:$PATH; ${commands.replaceAll('npx holdfast', 'holdfast')}`],
      this.env,
    );
  }

  /** Creates and distributes the nodes' certificates with the guide's commands. */
  async installCertificates(): Promise<void> {
    const { client } = this.bed;
    await this.shell(client, guideBlock('Certificates', 'sh'));
    this.ca = client.path('certs/ca.pem');
    for (const host of this.hosts) {
      for (const line of guideBlock('Certificates', 'sh', 1)
        .replaceAll('alpha', host.name)
        .trim()
        .split('\n')) {
        const [, source, target] = /^scp (\S+) \S+:(\S+)$/.exec(line) ?? [];
        const [, remote] = /^ssh \S+ '(.*)'$/.exec(line) ?? [];
        if (source !== undefined && target !== undefined)
          await host.writeFile(target, await readFile(client.path(source)));
        else if (remote === undefined) throw new Error(`neither scp nor ssh: ${line}`);
        else await this.shell(host, remote);
      }
    }
  }

  /** Starts the program on every host, and resolves once all serve and anyone can sign up. */
  async serve(config: object): Promise<void> {
    const starts = this.hosts.map(async (host, index) => {
      await host.writeFile(configPath, JSON.stringify(config));
      const node = 'peers' in config ? ['--node-id', `node${index + 1}`] : [];
      const server = await host.launch(['/etc/bin/holdfast', 'serve', configPath, ...node], this.env);
      await server.printed(/Ctrl-C/);
    });
    await Promise.all(starts);
    const node = 'peers' in config ? ' --node-id node1' : '';
    await this.shell(this.host(0), `holdfast admin registration open --config ${configPath}${node}`);
  }

  /** Starts the guide's nginx on every host. Its certificates are of another authority, like public ones. */
  async startProxies(upstream: 'tls' | 'plain'): Promise<void> {
    const certificate = await makeCertificate(...this.hosts.map(({ domainName }) => domainName));
    const { cert, key } = await readCertificate(certificate);
    this.ca = certificate.ca;
    const printed = guideBlock('Reverse proxy', 'nginx');
    const plain = printed.replaceAll(/(_pass \w+)s:/g, '$1:').replaceAll(/^ *(proxy|grpc)_ssl.*\n/gm, '');
    for (const host of this.hosts) {
      const servers = (upstream === 'tls' ? printed : plain).replaceAll('alpha', host.name);
      await host.writeFile(`/etc/ssl/${host.domainName}.pem`, cert);
      await host.writeFile(`/etc/ssl/${host.domainName}.key`, key);
      // Workers would set their groups, which a user namespace forbids.
      await host.writeFile('/etc/nginx/nginx.conf', `master_process off; ${nginxConfiguration(servers)}`);
      const nginx = await host.launch([findNginx(), '-e', 'stderr', '-p', '/etc/nginx', '-c', 'nginx.conf']);
      await eventually(`${host.name} is ready behind nginx`, async () => {
        if (nginx.pid === 0) throw new Error(`nginx has ended: ${nginx.log}`);
        return this.get(`https://${host.domainName}/readyz`).then(
          () => true,
          () => false,
        );
      });
    }
  }

  /** Returns the headers and the body. Throws unless the request succeeds. */
  async get(url: string): Promise<string> {
    return this.bed.client.run(['curl', '-sSfi', '--cacert', this.ca, url]);
  }

  /** A client of gRPC with TLS. */
  async connect(host: Host, port: number): Promise<ApiClient> {
    return connect(`127.0.0.1:${await this.bed.expose(host, port)}`, await readFile(this.ca));
  }

  dataFolder(index: number): string {
    return this.host(index).path(join('/var/lib/holdfast', `node${index + 1}`));
  }
}

async function install(host: Host): Promise<void> {
  const command = [process.execPath, ...cheapFlags, program].map((word) => `'${word}'`).join(' ');
  await host.writeFile('/etc/bin/holdfast', `#!/bin/sh\nexec ${command} "$@"\n`);
  await chmod(host.path('/etc/bin/holdfast'), 0o755);
  // A host has one user id only.
  await appendFile(host.path('/etc/passwd'), 'holdfast:x:0:0::/:/bin/sh\n');
}
