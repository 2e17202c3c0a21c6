import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { cp, mkdir, rename, rm, writeFile } from 'node:fs/promises';
import { createServer, type AddressInfo, type Server } from 'node:net';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { eventually } from '../deadline.js';
import { Program } from '../program.js';
import { LineProcess } from './line-process.js';
import { findLibfaketime } from './requirements.js';
import { routerAddress, type Router } from './router.js';

export type HostOptions = {
  /** Existing folders, such as /var/lib, that the host has for itself and that begin empty. /etc is always its own. */
  readonly folders?: readonly string[];
  /** Runs programs without libfaketime, which slows down reading the time. Default: false. */
  readonly realClock?: boolean;
};

export type HostSetup = HostOptions & {
  readonly name: string;
  readonly address: string;
  /** Folder on the real machine with the host's own files. */
  readonly root: string;
};

/** Copied from the real /etc, because programs do not run without them. */
const systemFiles = ['passwd', 'group', 'ld.so.cache', 'os-release', 'alternatives'];

/** Arguments: the root, the host name, and the host's own folders. `cat` then keeps the namespaces alive. */
const boot = `
  root=$1; hostname "$2"; shift 2
  for folder; do mount -n --bind "$root$folder" "$folder"; done
  exec cat`;

/** A machine in a test bed, with its own network, host name, /etc and wall clock. Its programs run as its root. */
export class Host {
  private gateway: Promise<Program> | undefined;
  private destroying: Promise<void> | undefined;

  private constructor(
    private readonly setup: HostSetup,
    private readonly router: Router,
    private readonly init: LineProcess,
    private readonly libfaketime: string | undefined,
  ) {}

  /** For `Bed.addHost`. */
  static async start(setup: HostSetup, router: Router): Promise<Host> {
    const { name, address, root, realClock = false } = setup;
    const libfaketime = realClock ? undefined : findLibfaketime();
    // libfaketime leaves files in /dev/shm, and nscd would resolve names by the real hosts file.
    const hidden = ['/dev/shm', '/run/nscd'].filter((folder) => existsSync(folder));
    const folders = ['/etc', ...hidden, ...(setup.folders ?? [])];
    for (const folder of folders) await mkdir(join(root, folder), { recursive: true });
    for (const path of systemFiles.map((file) => join('/etc', file)).filter((file) => existsSync(file)))
      await cp(path, join(root, path), { recursive: true });
    const command = [...enter(router.pid), 'unshare', '--net', '--mount', '--uts', 'sh', '-ec', boot];
    const init = LineProcess.start(`host ${name}`, [...command, 'boot', root, name, ...folders]);
    await init.request('ready');
    const host = new Host(setup, router, init, libfaketime);
    await host.writeFile('/etc/nsswitch.conf', 'hosts: files\n');
    await host.writeFile('/etc/host.conf', 'multi on\n');
    await host.writeFile('/etc/faketimerc', '+0\n');
    await host.writeFile(
      '/etc/network.ip',
      `link set dev lo up
       address add ${address}/32 dev eth0
       link set dev eth0 up
       route add default via ${routerAddress} dev eth0 onlink\n`,
    );
    await router.attach(address, init.pid);
    await host.run(['ip', '-batch', '/etc/network.ip']);
    return host;
  }

  /** The host name, such as `alpha`. */
  get name(): string {
    return this.setup.name;
  }

  /** Such as `alpha.example`. */
  get domainName(): string {
    return `${this.name}.example`;
  }

  /** The IP address, which exists only inside the bed. Use `Bed.expose` to connect from this process. */
  get address(): string {
    return this.setup.address;
  }

  get isDestroyed(): boolean {
    return this.destroying !== undefined;
  }

  /** Runs the command that follows on this host, in the same process: signals and the exit status are the command's. */
  get wrapper(): string[] {
    if (this.libfaketime === undefined) return this.entry;
    return [
      ...[...this.entry, 'env', `LD_PRELOAD=${this.libfaketime}`],
      ...['FAKETIME_TIMESTAMP_FILE=/etc/faketimerc', 'FAKETIME_CACHE_DURATION=0', 'NO_FAKE_STAT=1'],
      ...['FAKETIME_DONT_FAKE_MONOTONIC=1', 'FAKETIME_FORCE_MONOTONIC_FIX=0'],
    ];
  }

  /** Where this process finds a file of the host's own folders. */
  path(path: string): string {
    return join(this.setup.root, path);
  }

  /** Atomically writes a file in one of the host's own folders, and creates the folders above it. */
  async writeFile(path: string, content: string | Buffer): Promise<void> {
    const file = this.path(path);
    const temporary = `${file}.${crypto.randomUUID()}`;
    await mkdir(dirname(file), { recursive: true });
    await writeFile(temporary, content);
    await rename(temporary, file);
  }

  /** Starts a program, which ends with the host at the latest. `env`: variables in addition to PATH and HOME. */
  async launch(command: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<Program> {
    const program = new Program({
      name: `${command.join(' ')} on ${this.name}`,
      command: [...this.wrapper, ...command],
      env: { PATH: process.env.PATH, HOME: this.setup.root, ...env },
    });
    await program.launch();
    return program;
  }

  /** Returns the standard output of a command. Throws if the command fails. */
  async run(command: readonly string[], env?: NodeJS.ProcessEnv): Promise<string> {
    const program = await this.launch(command, env);
    const status = await program.ended();
    if (status === 0) return program.output;
    throw new Error(
      `${command.join(' ')} on ${this.name} ended with ${status}: ${program.output}${program.log}`,
    );
  }

  /**
   * Sets the wall clock to the true time plus `offset` milliseconds. Resolves once running programs see the change.
   * Monotonic clocks, the times of files, and Go programs such as etcd are not affected.
   */
  async setClock(offset: number): Promise<void> {
    if (this.libfaketime === undefined) throw new Error(`${this.name} has the real clock`);
    await this.writeFile('/etc/faketimerc', `${offset < 0 ? '' : '+'}${offset / 1_000}\n`);
    // libfaketime reads the file once in each second of the true time.
    const written = performance.now();
    await eventually('libfaketime has read the offset', () => performance.now() > written + 1_020);
  }

  /** Returns a port on the real 127.0.0.1. This host forwards its connections to `host`, a name or an address. */
  async forward(host: string, port: number): Promise<number> {
    const listener = createServer().listen(0, '127.0.0.1');
    await once(listener, 'listening');
    try {
      await this.askGateway({ host, port }, listener);
      return (listener.address() as AddressInfo).port;
    } finally {
      listener.close();
    }
  }

  /** Lets the host reach a server of this process, at this port of its own 127.0.0.1. Default: the server's. */
  async reach(server: Server, port = (server.address() as AddressInfo).port): Promise<void> {
    const path = this.path(`${port}.socket`);
    const relay = createServer((socket) => server.emit('connection', socket)).listen(path);
    server.once('close', () => relay.close());
    await once(relay, 'listening');
    await this.askGateway({ path, from: port });
  }

  /** The host falls silent without closing its connections, and its processes and own folders are gone. Idempotent. */
  async destroy(): Promise<void> {
    this.destroying ??= this.router.destroy(this.init.pid);
    await this.destroying;
    await rm(this.setup.root, { recursive: true, force: true, maxRetries: 5 });
  }

  private get entry(): string[] {
    if (this.isDestroyed) throw new Error(`${this.name} is destroyed`);
    return [...enter(this.init.pid), '--net', '--mount', '--uts', '--wd'];
  }

  /** One request at a time, because the responses do not name theirs. */
  private async askGateway(request: object, listener?: Server): Promise<void> {
    this.gateway = (this.gateway ?? this.startGateway()).then(async (gateway) => {
      await gateway.ask(request, listener);
      return gateway;
    });
    await this.gateway;
  }

  private async startGateway(): Promise<Program> {
    const command = [...this.entry, process.execPath, fileURLToPath(new URL('gateway.js', import.meta.url))];
    const env = { PATH: process.env.PATH };
    const gateway = new Program({ name: `the gateway on ${this.name}`, command, env, listens: true });
    await gateway.launch();
    return gateway;
  }
}

function enter(pid: number): string[] {
  return ['nsenter', `--target=${pid}`, '--user', '--preserve-credentials'];
}
