import { expect, it, vi } from 'vitest';
import { pack, unpack } from 'msgpackr';
import { defineRecord, kinds } from './record.js';

// Must run before msgpackr is loaded. Simulates a machine for which msgpackr has no native part.
vi.hoisted(() => {
  process.env.MSGPACKR_NATIVE_ACCELERATION_DISABLED = 'true';
});

const note = defineRecord('note', { text: kinds.text });
const long = 'x'.repeat(300);

it('keeps a byte order mark at the start of a text without the native part of msgpackr', () => {
  expect(unpack(pack(`\ufeff${long}`))).toBe(long);
  for (const text of ['\ufeff', '\ufeff\ufeffé', `\ufeff${long}`, `a\ufeff${long}`, long]) {
    expect(note.decode(note.encode({ text }))).toEqual({ text });
  }
});

it('reads what was stored as text', () => {
  expect(note.decode(pack([1, `é${long}`]))).toEqual({ text: `é${long}` });
});
