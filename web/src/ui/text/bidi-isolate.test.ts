import { expect, it } from 'vitest';
import { isolated, withoutOverrides } from './bidi-isolate.js';

it('isolates what is written from right to left, and nothing else', () => {
  expect([isolated('אבי'), isolated('reply: مرحبا')]).toEqual([
    '\u2068אבי\u2069',
    '\u2068reply: مرحبا\u2069',
  ]);
  expect(isolated('Zoë 🦊 Иван 安')).toBe('Zoë 🦊 Иван 安');
});

it('removes overrides and control characters, but not its own marks', () => {
  expect(withoutOverrides(`\u202eOps\u001b\n${isolated('אבי')}`)).toBe(`Ops\n${isolated('אבי')}`);
});
