import { execFileSync } from 'node:child_process';
import { closeSync, constants, openSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { pino } from 'pino';
import { expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { temporaryFolder } from '../../test/testkit/temporary-folder.js';
import { openOutput, withPriorities } from './logger.js';

it('puts the priorities of the journal before its lines', () => {
  const lines: string[] = [];
  const logger = pino({ level: 'debug' }, withPriorities({ write: (line) => lines.push(line) }));
  logger.debug('a');
  logger.info('b');
  logger.warn('c');
  logger.error('d');
  logger.fatal('e');
  expect(lines.map((line) => line.slice(0, 4))).toEqual(['<7>{', '<6>{', '<4>{', '<3>{', '<2>{']);
});

it('goes on while nobody reads the log, and loses no line', async () => {
  const path = join(await temporaryFolder(), 'log');
  execFileSync('mkfifo', [path]);
  const fd = openSync(path, constants.O_RDWR | constants.O_NONBLOCK);
  onTestFinished(() => closeSync(fd));
  const logger = pino({ base: null, timestamp: false }, openOutput(fd));
  // More than a pipe holds.
  const lines = Array.from({ length: 200 }, (_, i) => `${i} ${'x'.repeat(1_000)}`);
  for (const line of lines) logger.info(line);
  const bytes = Buffer.alloc(65_536);
  let text = '';
  const read = () => {
    try {
      text += bytes.toString('latin1', 0, readSync(fd, bytes));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error;
    }
    return text.split('\n').length > lines.length;
  };
  await eventually('all lines were written', read);
  const found = text.trimEnd().split('\n');
  expect(found.map((line) => (JSON.parse(line) as { msg: string }).msg)).toEqual(lines);
});
