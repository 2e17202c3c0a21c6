import { expect, it, onTestFinished } from 'vitest';
import type { Message } from '../../client/types.js';
import { sentLine } from './lines.js';

it.each([
  [true, 'Sent message 7.'],
  [false, 'Sent, number 7.'],
])('keeps the released wording unless standard output is a terminal: %s', (isTTY, line) => {
  const before = process.stdout.isTTY;
  onTestFinished(() => void (process.stdout.isTTY = before));
  process.stdout.isTTY = isTTY;
  expect(sentLine({ seq: 7 } as Message)).toBe(line);
});
