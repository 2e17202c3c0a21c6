import { fstatSync } from 'node:fs';
import { destination, pino, type Logger } from 'pino';
import { ConfigError } from '../config/config.js';
import type { RecentLog } from './recent-log.js';

type Environment = Readonly<Record<string, string | undefined>>;

/** Maximum size of the lines that wait while the log cannot be written. Later ones are lost. */
const waitingBytes = 1_024 * 1_024;
/** Milliseconds between attempts to write the waiting lines. */
const retryInterval = 100;

const levels = ['trace', 'debug', 'info', 'warn', 'error', 'fatal', 'silent'];

/**
 * The syslog priority for each level of pino, so that `journalctl -p warning` shows what needs an operator's
 * attention.
 */
const priorities: Readonly<Record<number, number>> = { 10: 7, 20: 7, 30: 6, 40: 4, 50: 3, 60: 2 };

export function isLogLevel(text: string): boolean {
  return levels.includes(text);
}

/** Has the log levels of pino. A terminal shows only warnings and errors by default. Throws ConfigError. */
export function createLogger(env: Environment, recent?: RecentLog): Logger {
  // An empty variable counts as not set.
  const given = env.HOLDFAST_LOG === '' ? undefined : env.HOLDFAST_LOG;
  const level = given ?? (process.stderr.isTTY ? 'warn' : 'info');
  if (!isLogLevel(level)) {
    throw new ConfigError(`the environment variable HOLDFAST_LOG must be one of ${levels.join(', ')}`);
  }
  const output = openOutput(2);
  const streamWrite = (line: string): string => {
    recent?.add(line);
    return line;
  };
  return pino({ level, hooks: { streamWrite } }, isJournal(env) ? withPriorities(output) : output);
}

/** Lines wait while the log is on a full disk, or while the program that should read them does not. */
export function openOutput(fd: number) {
  // By default, pino would stop the whole program until the log is read.
  const output = destination({ fd, sync: true, maxLength: waitingBytes, retryEAGAIN: () => false });
  let retry: NodeJS.Timeout | undefined;
  // Without this listener, every call that logs would throw.
  output.on('error', () => {
    retry ??= setTimeout(() => {
      retry = undefined;
      // Writes all lines that wait.
      output.write('');
    }, retryInterval).unref();
  });
  return output;
}

/** Whether standard error goes to systemd's journal, which names its device and inode (systemd.exec(5)). */
function isJournal({ JOURNAL_STREAM: stream }: Environment): boolean {
  if (stream === undefined || stream === '') return false;
  const { dev, ino } = fstatSync(2);
  return stream === `${dev}:${ino}`;
}

/** Adds the priority to the start of each line (sd-daemon(3)). The journal removes it again. */
export function withPriorities(output: { write(line: string): unknown }) {
  const stream = {
    // Makes pino pass on the level of each line.
    [Symbol.for('pino.metadata')]: true,
    lastLevel: 30,
    write(line: string): void {
      output.write(`<${priorities[stream.lastLevel] ?? 6}>${line}`);
    },
  };
  return stream;
}
