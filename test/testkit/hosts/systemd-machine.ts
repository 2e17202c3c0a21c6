import { execFile } from 'node:child_process';
import { readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Program } from '../../../harness/program.js';
import { lifetime } from '../lifetime.js';
import { temporaryFolder } from '../temporary-folder.js';

const run = promisify(execFile);
const env = { PATH: '/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin', HOME: '/root' };
const timeout = 300_000;

/** A minimal Debian 12, booted with systemd. Its only network is its own loopback. Needs root. */
export class SystemdMachine {
  private container: Program | undefined;
  private initPid = '';

  private constructor(readonly root: string) {}

  static async create(): Promise<SystemdMachine> {
    const root = join(await temporaryFolder(), 'root');
    await run('debootstrap', [
      '--variant=minbase',
      '--include=systemd,dbus,systemd-container',
      'bookworm',
      root,
    ]);
    await writeFile(join(root, 'etc/hosts'), '127.0.0.1 localhost\n');
    const machine = new SystemdMachine(root);
    lifetime()(() => machine.shutDown());
    await machine.boot();
    return machine;
  }

  async boot(): Promise<void> {
    const options = ['--boot', '--private-network', '--register=no', '--keep-unit', '--link-journal=no'];
    const command = [...(await this.nspawn()), ...options, '--console=read-only', '--directory', this.root];
    const container = new Program({ name: 'systemd-nspawn', command, env, patience: timeout });
    this.container = container;
    await container.launch();
    await container.printed(/Reached target .*[Mm]ulti-[Uu]ser/);
    this.initPid = (await run('pgrep', ['--parent', String(container.pid)])).stdout.trim();
  }

  async shutDown(): Promise<void> {
    const { container } = this;
    this.container = undefined;
    try {
      await container?.stop();
    } finally {
      await container?.end();
    }
  }

  /** Starts a line of the shell as root. */
  async start(line: string): Promise<Program> {
    const command = ['nsenter', `--target=${this.initPid}`, '--all', '--root', '--wd', 'sh', '-ec', line];
    const program = new Program({ name: line, command, env, patience: timeout });
    await program.launch();
    return program;
  }

  /** Returns the standard output. Throws if the line fails. */
  async run(line: string): Promise<string> {
    const program = await this.start(line);
    const status = await program.ended();
    if (status !== 0) throw new Error(`${line}: exit status ${status}\n${program.output}${program.log}`);
    return program.output.trim();
  }

  /** The root's own systemd-nspawn, with its loader and libraries, so that this machine needs none. */
  private async nspawn(): Promise<string[]> {
    const lib = join(this.root, 'usr/lib', `${process.arch === 'x64' ? 'x86_64' : 'aarch64'}-linux-gnu`);
    const loader = (await readdir(lib)).find((name) => name.startsWith('ld-linux')) ?? '';
    return [
      join(lib, loader),
      '--library-path',
      `${lib}:${lib}/systemd`,
      join(this.root, 'usr/bin/systemd-nspawn'),
    ];
  }
}
