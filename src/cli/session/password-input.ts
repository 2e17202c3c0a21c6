import { createInterface, type Interface } from 'node:readline';
import { Writable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { printable } from '../../client/display-text/printable.js';
import { minPasswordBytes } from '../../client/rules/limits.js';
import { CliError, exitStatus } from '../errors/cli-error.js';
import { asCliError } from '../errors/report-error.js';
import { isPipedIn } from './piped-input.js';

/** How often a person can type a password before the command ends. */
const maxTries = 3;

/** Reasons for which a person can choose another password. */
const refusals = new Set(['PASSWORD_TOO_SHORT', 'PASSWORD_TOO_LONG', 'PASSWORD_COMMON']);
/** Reasons for which a person can type the password or the code again. */
const mistakes = new Set([
  'CREDENTIALS_WRONG',
  'PASSWORD_WRONG',
  'CODE_WRONG',
  'CODE_USED',
  'CODE_OF_OTHER_TIME',
  'RECOVERY_KEY_WRONG',
]);
const differ = new CliError(exitStatus.usage, "The passwords don't match. Nothing was changed.");

type Waiting = { readonly resolve: (line: string) => void; readonly reject: (error: CliError) => void };

/** Reads passwords: from a prompt without echo or, without a terminal, from the lines of standard input. */
export class PasswordInput {
  /** Without a terminal, all lines of standard input; with one, lines that were typed before a prompt. */
  private lines: string[] | undefined;
  private terminal: Interface | undefined;
  private waiting: Waiting | undefined;
  private ended: CliError | undefined;

  constructor(
    private readonly input: NodeJS.ReadStream,
    private readonly output: NodeJS.WriteStream,
  ) {}

  /** Whether there is somebody to ask, or something left on standard input. */
  async canRead(): Promise<boolean> {
    if (this.input.isTTY) return true;
    if (this.lines) return (this.lines[0] ?? '') !== '';
    return !this.input.readableEnded && isPipedIn();
  }

  async read(prompt: string, what = 'password'): Promise<string> {
    if (this.input.isTTY) return this.ask(prompt);
    const isFirst = this.lines === undefined;
    this.lines ??= (await text(this.input)).split(/\r?\n/);
    const line = this.lines.shift();
    if (line === undefined || line === '') {
      const advice = isFirst
        ? `Pass the ${what} on standard input`
        : `Standard input has no line for "${prompt.replace(/: $/, '')}". Add that line`;
      throw new CliError(exitStatus.usage, `${advice}, or run this command in a terminal.`);
    }
    return line;
  }

  /**
   * Asks for a new password and passes it to `use`. If it is refused, a person is asked again. Otherwise, somebody who types
   * the next one without looking up would type it at the shell's prompt, which shows it and runs it.
   */
  async readNew<T>(prompt: string, use: (password: string) => Promise<T>): Promise<T> {
    return this.retry(refusals, async () => use(await this.choose(prompt)));
  }

  /** Asks for the password of an account and passes it to `use`. If it is wrong, a person is asked again. */
  async readKnown<T>(prompt: string, use: (password: string) => Promise<T>, what?: string): Promise<T> {
    return this.retry(mistakes, async () => use(await this.read(prompt, what)));
  }

  /** Restores the terminal. */
  close(): void {
    this.terminal?.close();
  }

  private async retry<T>(reasons: ReadonlySet<string>, attempt: () => Promise<T>): Promise<T> {
    for (let left = this.input.isTTY ? maxTries : 1; ; left -= 1) {
      try {
        return await attempt();
      } catch (error) {
        const known = asCliError(error);
        if (left === 1 || !known || (known !== differ && !reasons.has(known.reason))) throw error;
        this.output.write(`holdfast: ${printable(known.message)}\n`);
      }
    }
  }

  /** Asks for a new password twice, because it is not visible while it is typed. */
  private async choose(prompt: string): Promise<string> {
    const password = await this.read(prompt);
    // Checked before it has to be typed again. So many characters always suffice.
    if (Buffer.byteLength(password) < minPasswordBytes) {
      const message = `This password is too short. Use at least ${minPasswordBytes} characters. (PASSWORD_TOO_SHORT)`;
      throw new CliError(exitStatus.refused, message, { reason: 'PASSWORD_TOO_SHORT' });
    }
    if (this.input.isTTY && (await this.ask('Confirm password: ')) !== password) throw differ;
    return password;
  }

  private async ask(prompt: string): Promise<string> {
    this.terminal ??= this.open();
    // The prompt is written only after the echo is off.
    this.output.write(prompt);
    try {
      return await new Promise<string>((resolve, reject) => {
        const typed = this.lines?.shift();
        if (typed !== undefined) resolve(typed);
        else if (this.ended) reject(this.ended);
        else this.waiting = { resolve, reject };
      });
    } finally {
      this.waiting = undefined;
      this.output.write('\n');
    }
  }

  /** One interface for all prompts, so that lines typed or pasted ahead go to the following prompts. */
  private open(): Interface {
    const mute = new Writable({ write: (_chunk, _encoding, done) => done() });
    const terminal = createInterface({ input: this.input, output: mute, terminal: true });
    const typed: string[] = [];
    this.lines = typed;
    terminal.on('line', (line) => {
      if (this.waiting) this.waiting.resolve(line);
      else typed.push(line);
      this.waiting = undefined;
    });
    terminal.on('SIGINT', () => {
      // Without a prompt, Ctrl-C ends the program as usual.
      if (!this.waiting) process.kill(process.pid, 'SIGINT');
      this.end(new CliError(exitStatus.interrupted, 'interrupted'));
    });
    terminal.on('close', () => this.end(new CliError(exitStatus.usage, 'No password was entered.')));
    return terminal;
  }

  private end(error: CliError): void {
    this.ended ??= error;
    this.waiting?.reject(error);
  }
}
