// @ts-check
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { stripVTControlCharacters } from 'node:util';
import { eventually } from './harness.js';

/** @import { ChildProcessWithoutNullStreams } from 'node:child_process' */
/** @import { Chat } from '../../test/releases/recording.js' */
/** @import { Release } from './state.js' */

const keys = { open: '\r', nextConversation: '\u001B[1;3B', quit: '\u0003' };
/** The exit status if no server responds. */
const unreachable = 3;

/** A release's command line and terminal app, with a state folder of their own. */
export class ReleaseCommandLine {
  #program;
  #env;
  /** @type {Map<Chat, Terminal>} */
  #terminals = new Map();

  /**
   * @param {Release} release
   * @param {string} home
   * @param {string} address HOST:PORT
   */
  constructor({ program, env }, home, address) {
    this.#program = program;
    this.#env = { ...env, HOLDFAST_HOME: home, HOLDFAST_SERVER: address };
  }

  /** @type {(args: string[], input?: string, expected?: number) => string} Throws on another exit status. */
  run(args, input = '', expected = 0) {
    const options = { env: this.#env, input };
    const { status, stdout, stderr } = spawnSync(process.execPath, [this.#program, ...args], options);
    if (status !== expected) throw new Error(`${args.join(' ')} ended with ${status}: ${stderr.toString()}`);
    return stdout.toString();
  }

  /**
   * Only the terminal app writes drafts. Opens one for each chat.
   * @param {readonly Chat[]} chats The one with the newest message comes last.
   */
  async openTerminals(chats) {
    const listed = chats.toReversed();
    for (const [i, chat] of listed.entries()) {
      const terminal = new Terminal(this.#program, this.#env);
      this.#terminals.set(chat, terminal);
      await terminal.shows(/\bann\b/i);
      for (const [j, { stored }] of listed.slice(0, i + 1).entries()) {
        terminal.type(j === 0 ? keys.open : keys.nextConversation);
        await terminal.shows(...stored);
      }
    }
  }

  /** @param {readonly Chat[]} chats */
  async writeOffline(chats) {
    for (const [{ draft }, terminal] of this.#terminals) {
      terminal.type(draft);
      await terminal.shows(draft);
      terminal.type(keys.quit);
      await terminal.ended;
    }
    for (const { name, waiting, urgent } of chats) {
      this.run(['send', name, waiting], '', unreachable);
      if (urgent) this.run(['send', name, '--urgent', urgent], '', unreachable);
    }
  }

  async close() {
    for (const terminal of this.#terminals.values()) await terminal.kill();
  }
}

class Terminal {
  /** @type {ChildProcessWithoutNullStreams} */
  #child;
  #output = '';

  /**
   * @param {string} program
   * @param {Record<string, string>} env
   */
  constructor(program, env) {
    const line = `stty cols 100 rows 30; exec '${process.execPath}' '${program}' chat`;
    this.#child = spawn('script', ['--quiet', '--flush', '--command', line, '/dev/null'], {
      env: { ...env, TERM: 'xterm-256color', SHELL: '/bin/sh' },
    });
    this.#child.stdout.setEncoding('utf8').on('data', (text) => (this.#output += String(text)));
    this.ended = once(this.#child, 'exit');
  }

  /** @param {string} text */
  type(text) {
    this.#child.stdin.write(text);
  }

  /** @param {(string | RegExp)[]} texts */
  async shows(...texts) {
    const shown = () => stripVTControlCharacters(this.#output);
    await eventually('they are shown', () => texts.every((text) => shown().match(text)), 45_000).catch(
      (/** @type {unknown} */ cause) => {
        throw new Error(
          `the terminal does not show ${texts.join(', ')}: ${shown().replaceAll(/[ │]+/g, ' ')}`,
          { cause },
        );
      },
    );
  }

  async kill() {
    this.#child.kill('SIGKILL');
    await this.ended;
  }
}
