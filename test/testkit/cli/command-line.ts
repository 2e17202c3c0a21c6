import { spawn, type ChildProcess } from 'node:child_process';
import { onTestFinished } from 'vitest';
import { eventually } from '../../../harness/deadline.js';
import { outputEnded } from '../output-ended.js';
import { cachedCodeFlags } from '../runner/engine-flags.js';
import { program } from '../server/server-process.js';
import { runHere, type Outcome } from './command-here.js';

/** One person's shell: the real program with a state folder of its own. */
export class CommandLine {
  constructor(
    private readonly home: string,
    private readonly servers: string,
    /** Of the environment, beside what every command has. */
    private readonly more: Readonly<Record<string, string>> = {},
  ) {}

  get env(): Record<string, string | undefined> {
    return {
      PATH: process.env.PATH,
      HOLDFAST_HOME: this.home,
      HOLDFAST_SERVER: this.servers,
      HOLDFAST_ETCD_MIRROR: 'off',
      ...this.more,
    };
  }

  /** The same shell for commands that will reach no server: they give up sooner. */
  get hasty(): CommandLine {
    return new CommandLine(this.home, this.servers, { ...this.more, HOLDFAST_TIMEOUT: '0.5' });
  }

  /** Runs one command to its end, within this process. */
  async run(args: readonly string[], input: string | Buffer = ''): Promise<Outcome> {
    return runHere(args, this.env, input);
  }

  /** Runs one command to its end, in a process of its own as a shell does. */
  async start(args: readonly string[], input: string | Buffer = '', version = program): Promise<Outcome> {
    const command = this.spawn(process.execPath, [...cachedCodeFlags, version, ...args]);
    command.child.stdin?.on('error', () => undefined);
    command.child.stdin?.end(input);
    return command.ended();
  }

  /** Runs one command until it is stopped; it ends with its test. */
  spawn(command: string, args: readonly string[]): RunningCommand {
    const running = new RunningCommand(spawn(command, args, { env: this.env, stdio: 'pipe' }));
    onTestFinished(() => running.kill());
    return running;
  }

  /** A command on a terminal of its own, for what asks a person. */
  onTerminal(args: readonly string[]): RunningCommand {
    const line = [process.execPath, ...cachedCodeFlags, program, ...args]
      .map((word) => `'${word}'`)
      .join(' ');
    return this.spawn('script', ['--quiet', '--flush', '--return', '--command', line, '/dev/null']);
  }
}

export class RunningCommand {
  out = '';
  err = '';

  constructor(readonly child: ChildProcess) {
    child.stdout?.setEncoding('utf8').on('data', (text: string) => (this.out += text));
    child.stderr?.setEncoding('utf8').on('data', (text: string) => (this.err += text));
  }

  async shows(text: string): Promise<void> {
    await eventually(`${text} is shown, not ${this.out}${this.err}`, () => this.out.includes(text));
  }

  type(text: string): void {
    this.child.stdin?.write(text);
  }

  signal(name: 'SIGINT' | 'SIGTERM'): void {
    this.child.kill(name);
  }

  async ended(): Promise<Outcome> {
    const { child } = this;
    await outputEnded(child);
    return { status: child.exitCode ?? -1, out: this.out, err: this.err };
  }

  async kill(): Promise<void> {
    if (this.child.kill('SIGKILL')) await this.ended();
  }
}
