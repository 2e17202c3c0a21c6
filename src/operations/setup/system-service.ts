import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chown, mkdir } from 'node:fs/promises';
import { promisify } from 'node:util';
import { StartError } from '../../process/start-error.js';

/** As in ops/holdfast.service. */
export const servicePaths = { config: '/etc/holdfast/config.json', data: '/var/lib/holdfast' } as const;

const user = 'holdfast';
const unit = 'holdfast.service';
const unitFolders = ['/etc', '/usr/local/lib', '/usr/lib', '/lib'].map((base) => `${base}/systemd/system`);
/** Longer than the unit's TimeoutStopSec. */
const timeoutMs = 120_000;

export interface Machine {
  readonly isRoot: boolean;
  exists(path: string): boolean;
  /** Returns the standard output. Rejects if the program fails. */
  run(program: string, ...args: string[]): Promise<string>;
}

const thisMachine: Machine = {
  isRoot: process.getuid?.() === 0,
  exists: existsSync,
  run: async (program, ...args) => (await promisify(execFile)(program, args, { timeout: timeoutMs })).stdout,
};

/** The systemd service of the Debian package or the tarball. Every method throws StartError. */
export class SystemService {
  private constructor(
    private readonly machine: Machine,
    readonly uid: number,
    readonly gid: number,
    /** False in a container or a chroot. */
    readonly hasSystemd: boolean,
    /** The unit without `.service`. */
    readonly name = 'holdfast',
  ) {}

  /** Undefined if the service is not installed. Throws if this user cannot manage it. */
  static async find(machine: Machine = thisMachine): Promise<SystemService | undefined> {
    if (!unitFolders.some((folder) => machine.exists(`${folder}/${unit}`))) return undefined;
    if (!machine.isRoot)
      throw new StartError(
        'only root can set up the installed service. Run this command with sudo, or use your own folder with --dir FOLDER.',
      );
    const id = (flag: string): Promise<number> => machine.run('id', flag, user).then(Number);
    const [uid, gid] = await Promise.all([id('-u'), id('-g')]).catch((cause: unknown) => {
      throw new StartError(
        `the service user "${user}" does not exist. Create it with "systemd-sysusers /opt/holdfast/ops/holdfast.sysusers.conf".`,
        { cause },
      );
    });
    return new SystemService(machine, uid, gid, machine.exists('/run/systemd/system'));
  }

  /** The service of a node with hand-written peers; undefined if that unit is not installed. */
  ofNode(nodeId: string): SystemService | undefined {
    if (!unitFolders.some((folder) => this.machine.exists(`${folder}/holdfast@.service`))) return undefined;
    return new SystemService(this.machine, this.uid, this.gid, this.hasSystemd, `holdfast@${nodeId}`);
  }

  async isActive(): Promise<boolean> {
    return this.hasSystemd && (await this.property('ActiveState')) === 'active';
  }

  /** Stops the service, and keeps it from starting at boot. */
  async disable(): Promise<void> {
    if (this.hasSystemd) await this.systemctl('disable', '--now');
  }

  /** A tarball's installation has no data folder before its first start. */
  async ensureDataFolder(): Promise<void> {
    if (await mkdir(servicePaths.data, { recursive: true, mode: 0o700 }))
      await chown(servicePaths.data, this.uid, this.gid);
  }

  /** Returns whether the service was running. */
  async stop(): Promise<boolean> {
    if (!this.hasSystemd) return false;
    const wasRunning = await this.isActive();
    await this.systemctl('stop');
    return wasRunning;
  }

  /** Makes the service start at boot. */
  async enable(): Promise<void> {
    await this.systemctl('enable');
  }

  /** Leaves a running server alone, and does not wait for readiness. */
  async start(): Promise<void> {
    // Clears the limit on starts and the count of restarts. It fails for a unit that is not loaded, which has neither.
    await this.systemctl('reset-failed').catch(() => undefined);
    await this.systemctl('start');
  }

  /** Throws, with the server's last line, if the server has ended since `start`. */
  async assertRunning(): Promise<void> {
    if ((await this.property('ActiveState')) === 'active' && (await this.property('NRestarts')) === '0')
      return;
    const query = [`_SYSTEMD_UNIT=${this.name}.service`, '--lines=1', '--output=cat', '--quiet'];
    const line = await this.machine.run('journalctl', ...query).catch(() => '');
    const reason = line.trim().replace(/^holdfast: /, '');
    throw new StartError(
      `the service has stopped${reason && ` (${reason})`}. See "journalctl -u ${this.name}".`,
    );
  }

  private async property(name: string): Promise<string> {
    return (await this.systemctl('show', '--value', `--property=${name}`)).trim();
  }

  private async systemctl(verb: string, ...options: string[]): Promise<string> {
    if (!this.hasSystemd)
      throw new StartError(
        `systemd is not running on this machine. Start the server with "runuser -u ${user} -- holdfast serve ${servicePaths.config}".`,
      );
    return this.machine.run('systemctl', verb, ...options, `${this.name}.service`).catch((cause: unknown) => {
      const [reason = ''] = ((cause as { stderr?: string }).stderr ?? '').split('\n');
      throw new StartError(`"systemctl ${verb} ${this.name}" failed: ${reason || 'no response'}`, { cause });
    });
  }
}
