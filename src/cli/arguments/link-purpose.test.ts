import { expect, it } from 'vitest';
import { programName } from '../../platform/text/program-name.js';
import { requirePurpose } from './link-purpose.js';

it.each([
  ['signup', 'https://a.example/#/reset/x.y', 'account reset'],
  ['reset', 'https://a.example/#/signup/x', 'account create NAME --invitation'],
  ['join', 'https://a.example/#/signup/x', 'account create NAME --invitation'],
  ['signup', 'https://a.example/#/join/gx.y', 'channel join'],
] as const)('says for %s which command takes %s', (purpose, link, words) => {
  expect(() => requirePurpose(purpose, link)).toThrow(
    expect.objectContaining({ hint: `Use it with: ${programName()} ${words} '${link}'` }),
  );
});

it('lets the right links pass, and codes', () => {
  for (const link of ['https://a.example/#/reset/x.y', 'x.y', ''])
    expect(() => requirePurpose('reset', link)).not.toThrow();
});
