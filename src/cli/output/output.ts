import { printable } from '../../client/display-text/printable.js';
import { programName } from '../../platform/text/program-name.js';
import type { GlobalOptions } from '../arguments/global-options.js';
import { jsonLine } from '../errors/json-line.js';

/** Tells how to run a command as the first of these users. */
export function howToBe([name = '']: readonly string[]): string {
  return `To run a command as ${name}: ${programName()} --as ${name} …`;
}

/** What a command prints: lines for people or, with --json, objects for programs. */
export class Output {
  /** Options that name the server on this machine which an administrator's command works with. */
  administered = '';

  constructor(private readonly options: GlobalOptions) {}

  /** Prints the line or the object to standard output. */
  print(line: string, json: object): void {
    process.stdout.write(`${this.options.json ? jsonLine(json) : line}\n`);
  }

  /** Writes bytes to standard output, and resolves once the reader has received them. */
  async write(bytes: Uint8Array): Promise<void> {
    await new Promise<void>((resolve) => {
      process.stdout.write(bytes, (error) => (error ? undefined : resolve()));
    });
  }

  /** Prints, and resolves once the reader has received it. The program ends if there is no reader any more. */
  async deliver(line: string, json: object): Promise<void> {
    this.print(line, json);
    await this.delivered();
  }

  /** Resolves once the reader has received everything that was printed. Never resolves if there is no reader any more. */
  async delivered(): Promise<void> {
    await new Promise<void>((resolve) => {
      // An error of standard output ends the program, so that unread messages are not marked as read.
      process.stdout.write('', (error) => (error ? undefined : resolve()));
    });
  }

  /** Prints a line to standard error, for people only. */
  note(line: string): void {
    if (!this.options.json) process.stderr.write(`${line}\n`);
  }

  /** Tells how to print the next page of a list; `words`: the command without --page. */
  more(words: string, page: string): void {
    if (page === '') return;
    if (this.options.json) process.stderr.write(`${jsonLine({ next_page: page })}\n`);
    else this.note(`More: ${this.commandLine(`${words} --page ${printable(page)}`)}`);
  }

  /** Says on standard error what is missing in a list. */
  incomplete(line: string, json: object): void {
    process.stderr.write(`${this.options.json ? jsonLine(json) : line}\n`);
  }

  /** A further command for the same user and, below `admin`, the same server, as a person types it. */
  commandLine(words: string): string {
    const server = words.startsWith('admin ') ? this.administered : '';
    return `${programName()} ${this.options.as === undefined ? '' : `--as ${this.options.as} `}${words}${server}`;
  }
}
