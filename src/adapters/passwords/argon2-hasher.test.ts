import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { Argon2Hasher } from './argon2-hasher.js';

const compiled = new URL('../../../dist/adapters/passwords/argon2-hasher.js', import.meta.url).href;

it('takes a password however its accents are typed', async () => {
  const hasher = new Argon2Hasher();
  const composed = 'caf\u00e9 cr\u00e8me';
  const apart = 'cafe\u0301 cre\u0300me';
  for (const [given, typed] of [
    [composed, apart],
    [apart, composed],
  ] as const) {
    const stored = await hasher.hash(given);
    expect(await hasher.verify(stored, typed)).toBe(true);
    expect(await hasher.verify(stored, given)).toBe(true);
    expect(await hasher.verify(stored, 'cafe creme')).toBe(false);
  }
});

it('compares the password of an account that there is not, for as long as a wrong one', async () => {
  // Runs in a process of its own, because other tests may make hashing cheap in this one.
  const script = `
    const { Argon2Hasher } = await import('${compiled}');
    const hasher = new Argon2Hasher();
    const stored = await hasher.hash('a password');
    const time = async (hash) => {
      const before = process.cpuUsage();
      if (await hasher.verify(hash, 'another one')) throw new Error('it is right');
      const { user, system } = process.cpuUsage(before);
      return user + system;
    };
    // In turns, so that a machine whose speed changes slows both alike.
    const ratios = [];
    for (let i = 0; i < 7; i += 1) ratios.push((await time(undefined)) / (await time(stored)));
    console.log(ratios.sort((a, b) => a - b)[3]);
  `;
  const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '--eval', script]);
  expect(Number(stdout)).toBeGreaterThan(0.5);
  expect(Number(stdout)).toBeLessThan(2);
});

it('leaves the thread pool to commits, also when that has one thread', async () => {
  const script = `
    import { randomBytes } from 'node:crypto';
    const { Argon2Hasher } = await import('${compiled}');
    const hasher = new Argon2Hasher();
    const order = [];
    const hashing = hasher.hash('a password').then(() => order.push('hash'));
    await new Promise((resolve) => randomBytes(8, resolve));
    order.push('pool');
    await hashing;
    console.log(order.join());
  `;
  const env = { ...process.env, UV_THREADPOOL_SIZE: '1' };
  const args = ['--input-type=module', '--eval', script];
  const { stdout } = await promisify(execFile)(process.execPath, args, { env });
  expect(stdout).toBe('pool,hash\n');
});
