import { expect, it } from 'vitest';
import { reportLdap } from './open-ldap.js';

it.each([
  ['answers', async () => Promise.resolve(true), 'info: the directory answers'],
  ['finds nobody', async () => Promise.resolve(false), 'warn: the LDAP search found no people'],
  ['fails', async () => Promise.reject(new Error('refused')), 'warn: LDAP sign-in is currently unavailable'],
])('tells at the start that a directory %s', async (_, hasPeople, line) => {
  const lines: string[] = [];
  const write = (level: string) => (_details: object, text: string) => void lines.push(`${level}: ${text}`);
  const logger = { info: write('info'), warn: write('warn') };
  await reportLdap({ name: 'Example', hasPeople }, logger as never);
  expect(lines).toEqual([expect.stringContaining(line)]);
});
