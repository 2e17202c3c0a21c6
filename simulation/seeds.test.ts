import { execFile } from 'node:child_process';
import { expect, it } from 'vitest';

async function simulate(flags: string) {
  return new Promise<{ status: unknown; text: string }>((resolve) => {
    execFile('npm', ['run', '-s', 'simulate', '--', ...flags.split(' ')], (error, out, errors) =>
      resolve({ status: error ? error.code : 0, text: out + errors }),
    );
  });
}

it.each([
  ['in any story without a fault, and sees their jobs commit', '--rehearse'],
  ['with fixed seeds', '--seed 1 --seeds 150'],
])(
  'finds nothing %s',
  async (_, flags) => {
    const { status, text } = await simulate(flags);
    expect(status, text).toBe(0);
  },
  900_000,
);

it('gives a seed the same trace in another process, after other seeds', async () => {
  const digests = async (flags: string) =>
    (await simulate(`${flags} --digests`)).text.match(/^digest .*/gm) ?? [];
  const later = await digests('--seed 1006 --seeds 15');
  expect(later).toHaveLength(15);
  expect((await digests('--seed 1001 --seeds 20')).slice(5)).toEqual(later);
});

it('refuses an unknown scenario', async () => {
  const { status, text } = await simulate('--only nothing');
  expect(status).toBe(2);
  expect(text).toContain('"nothing" is none of');
});
