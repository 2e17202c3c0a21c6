import { expect, it, onTestFinished } from 'vitest';
import type { LostMessage } from '../../client/rewind/find-lost.js';
import type { Message } from '../../client/types.js';
import { lostDetailsLine } from './released-texts.js';
import { releasedTranscriptWording } from './released-transcript-wording.js';

it.each([
  [true, "The message it replied to was lost. You'll need to attach these files again: a.pdf"],
  [false, 'The message that it replied to is lost. Add its files again yourself: a.pdf'],
])('describes a lost message as released, unless standard output is a terminal: %s', (isTTY, line) => {
  const before = process.stdout.isTTY;
  onTestFinished(() => void (process.stdout.isTTY = before));
  process.stdout.isTTY = isTTY;
  const message: Partial<LostMessage> = { lacks: ['quote', 'files'], fileNames: ['a.pdf'] };
  expect(lostDetailsLine(message as LostMessage)).toBe(line);
});

it("names an admin as released in a script's transcript", () => {
  const { sender } = releasedTranscriptWording;
  expect(sender({ senderId: '', sender: '' } as Message)).toBe('an administrator');
  expect(sender({ senderId: 'a', sender: 'ann' } as Message)).toBe('ann');
});
