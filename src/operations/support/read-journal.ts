import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { Unavailable } from '../doctor/probes/attempt.js';
import { parseObject, redactLogLine } from './redact-log.js';

const maxLines = 2_000;
const maxBytes = 64 * 1_024 * 1_024;

/**
 * The end of the service's log in systemd's journal, redacted but not scrubbed. Unlike a server's own buffer, it has earlier
 * runs too. `nodeId`: also reads that node's instance of holdfast@.service. `timeout`: milliseconds.
 */
export async function readJournal(
  nodeId: string | undefined,
  path: string | undefined,
  timeout: number,
): Promise<object[] | Unavailable> {
  const units = ['holdfast', ...(nodeId === undefined ? [] : [`holdfast@${nodeId}`])];
  const args = [
    ...units.map((unit) => `--unit=${unit}.service`),
    ...[`--lines=${maxLines}`, '--output=json', '--all', '--no-pager', '--quiet'],
  ];
  try {
    const options = { env: { PATH: path }, timeout, maxBuffer: maxBytes };
    const { stdout } = await promisify(execFile)('journalctl', args, options);
    const entries = stdout.split('\n').flatMap((line) => entryOf(line) ?? []);
    return entries.length > 0
      ? entries
      : new Unavailable('the journal has no entries for the holdfast service that this user can read');
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    return new Unavailable(
      code === 'ENOENT' ? 'journalctl is not installed' : 'journalctl could not read the journal',
    );
  }
}

function entryOf(line: string): object | undefined {
  const { MESSAGE: message, _PID: pid, __REALTIME_TIMESTAMP: microseconds } = parseObject(line) ?? {};
  if (typeof message !== 'string') return undefined;
  // Process 1 is systemd, which tells when the service started, and why it ended.
  const fields = pid === '1' ? { msg: message } : redactLogLine(message);
  return fields && { time: new Date(Number(microseconds) / 1_000).toJSON(), ...fields };
}
