import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { metricsToken } from './metrics.js';
import { Program, type ProgramSetup } from './program.js';

export type ServerSetup = Pick<ProgramSetup, 'listens' | 'onLog' | 'patience'> & {
  /** bin/holdfast.js of the program that is started. */
  readonly program: string;
  /** Contains the configuration file, and the data unless the configuration names another folder. */
  readonly folder: string;
  readonly config?: object;
  /** Id of the node, if the server is part of a cluster. */
  readonly nodeId?: string;
  /** Options of Node.js. */
  readonly flags?: readonly string[];
  /** A command that runs the program, such as a tracer. */
  readonly wrapper?: readonly string[];
  /** Environment variables in addition to PATH. */
  readonly env?: Readonly<Record<string, string>>;
};

/** Printed by a server that other machines can reach, until somebody chooses who can sign up. */
const invitedByDefault = 'People need an invitation to create an account.';

/** A real server. It uses free ports unless its configuration names some. */
export class Server extends Program {
  readonly configPath: string;
  /** Further keys of the configuration, from the next start on. */
  overrides: object = {};

  constructor(private readonly setup: ServerSetup) {
    const { folder, program, nodeId, flags = [], wrapper = [], env } = setup;
    const configPath = join(folder, 'config.json');
    const node = nodeId === undefined ? [] : ['--node-id', nodeId];
    super({
      ...setup,
      name: nodeId ?? 'the server',
      command: [...wrapper, process.execPath, ...flags, program, 'serve', configPath, ...node],
      env: { PATH: process.env.PATH, HOLDFAST_LOG: 'info', HOLDFAST_METRICS_TOKEN: metricsToken, ...env },
    });
    this.configPath = configPath;
  }

  /** Starts the process without waiting until it serves. */
  override async launch(): Promise<void> {
    const { folder, config } = this.setup;
    const own = { port: 0, web_port: 0, server_data: join(folder, 'data') };
    await writeFile(this.configPath, JSON.stringify({ ...own, ...config, ...this.overrides }));
    await super.launch();
  }

  /** Resolves once the server has printed that it runs, and people can sign up unless somebody has chosen otherwise. */
  async serving(): Promise<void> {
    await this.printed(/Ctrl-C/);
    if (this.output.includes(invitedByDefault)) await this.openSignUp();
  }

  async start(): Promise<void> {
    await this.launch();
    await this.serving();
  }

  /** HOST:PORT of the gRPC port. */
  get address(): string {
    return /gRPC +(\S+)/.exec(this.output)?.[1] ?? '';
  }

  get webAddress(): string {
    return /web +(\S+)/.exec(this.output)?.[1] ?? '';
  }

  private async openSignUp(): Promise<void> {
    const { program, nodeId, env } = this.setup;
    const server = ['--config', this.configPath, ...(nodeId === undefined ? [] : ['--node-id', nodeId])];
    await promisify(execFile)(process.execPath, [program, 'admin', 'registration', 'open', ...server], {
      env: { PATH: process.env.PATH, ...env },
    });
  }
}
