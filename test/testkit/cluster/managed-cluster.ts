import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { eventually } from '../../../harness/deadline.js';
import { freePorts } from '../../../harness/free-port.js';
import { Program } from '../../../harness/program.js';
import { lifetime } from '../lifetime.js';
import { cachedCodeFlags } from '../runner/engine-flags.js';
import { cheapFlags, program } from '../server/server-process.js';
import { temporaryFolder } from '../temporary-folder.js';

export type Result = { readonly status: number | string; readonly stdout: string; readonly stderr: string };
type Ports = Readonly<Record<'raft' | 'peer' | 'grpc' | 'web', number>>;

const timeout = 120_000;
const env = { PATH: process.env.PATH, HOLDFAST_ETCD_MIRROR: 'off' };

/** A node on loopback that the real `init` or `join` sets up. It ends with its test. */
export class ManagedNode extends Program {
  readonly configPath: string;
  /** SERVER_DATA/ID. */
  readonly folder: string;

  private constructor(
    readonly id: string,
    readonly dir: string,
    readonly ports: Ports,
  ) {
    const configPath = join(dir, 'config.json');
    super({
      name: id,
      command: [process.execPath, ...cheapFlags, program, 'serve', configPath],
      env,
      patience: timeout,
    });
    this.configPath = configPath;
    this.folder = join(dir, 'server_data', id);
  }

  /** An empty machine. */
  static async create(id: string, ports?: Ports): Promise<ManagedNode> {
    const [raft = 0, peer = 0, grpc = 0, web = 0] = await freePorts(4);
    const node = new ManagedNode(id, join(await temporaryFolder(), id), ports ?? { raft, peer, grpc, web });
    lifetime()(() => node.end());
    return node;
  }

  /** HOST:PORT of the gRPC port. */
  get address(): string {
    return `127.0.0.1:${this.ports.grpc}`;
  }

  get webAddress(): string {
    return `http://127.0.0.1:${this.ports.web}`;
  }

  /** For `init` and `join`. */
  get flags(): string[] {
    const { raft, peer, grpc, web } = this.ports;
    const ports = `--address 127.0.0.1:${raft} --peer-port ${peer} --port ${grpc} --web-port ${web}`;
    return ['--dir', this.dir, '--node-id', this.id, ...ports.split(' ')];
  }

  async init(...flags: readonly string[]): Promise<Result> {
    return this.command('init', ...this.flags, '--url', this.webAddress, ...flags);
  }

  async join(token: string, ...flags: readonly string[]): Promise<Result> {
    return this.command('join', token, ...this.flags, ...flags);
  }

  async start(): Promise<void> {
    await this.launch();
    await this.printed(/Ctrl-C/);
  }

  /** Runs a command with this node's --config. */
  async run(...words: readonly string[]): Promise<Result> {
    return this.command(...words, '--config', this.configPath);
  }

  async command(...words: readonly string[]): Promise<Result> {
    const command = [process.execPath, ...cachedCodeFlags, program, ...words];
    const running = new Program({
      name: 'the command',
      command,
      env: { ...env, HOLDFAST_HOME: `${this.dir}-home` },
    });
    lifetime()(() => running.end());
    await running.launch();
    return { status: await running.ended(), stdout: running.output, stderr: running.log };
  }

  /** Sorted ids; a learner has `?` after its id. */
  async members(): Promise<string[]> {
    const { members } = JSON.parse(succeeded(await this.run('node', 'list', '--json'))) as {
      members: { name: string; learner: boolean }[];
    };
    return members.map(({ name, learner }) => (learner ? `${name}?` : name));
  }

  async awaitVote(): Promise<void> {
    await eventually(`${this.id} votes`, async () => (await this.members()).includes(this.id), timeout, 500);
  }
}

export class ManagedCluster {
  readonly nodes: ManagedNode[] = [];
  private created = 0;

  /** `settings`: what the first node's configuration has before `init`. */
  static async start(size: number, settings: object = {}): Promise<ManagedCluster> {
    const cluster = new ManagedCluster();
    const first = await cluster.newNode();
    await mkdir(first.dir);
    await writeFile(first.configPath, JSON.stringify({ url: first.webAddress, ...settings }));
    succeeded(await first.command('init', ...first.flags));
    await first.start();
    await Promise.all(Array.from({ length: size - 1 }, async () => cluster.add()));
    return cluster;
  }

  /** An empty machine, which is listed in `nodes`. */
  async newNode(id?: string): Promise<ManagedNode> {
    const index = this.created++;
    const node = await ManagedNode.create(id ?? `node${index + 1}`);
    this.nodes[index] = node;
    return node;
  }

  /** From the first node that runs. */
  async token(...flags: readonly string[]): Promise<string> {
    const [node] = this.nodes.filter(({ pid }) => pid !== 0);
    if (!node) throw new Error('no node runs');
    return succeeded(await node.run('node', 'token', ...flags)).trim();
  }

  /** Resolves once the new node votes. */
  async add(...flags: readonly string[]): Promise<ManagedNode> {
    const node = await this.newNode();
    succeeded(await node.join(await this.token(), ...flags));
    await node.start();
    await node.awaitVote();
    return node;
  }
}

/** Returns the output. */
export function succeeded({ status, stdout, stderr }: Result): string {
  if (status !== 0) throw new Error(`the command ended with ${status}: ${stderr}${stdout}`);
  return stdout;
}
