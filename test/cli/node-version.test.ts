import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';

const setup = new URL('../../scripts/setup.js', import.meta.url).href;

/** Calls a function of the set-up as if under this Node.js. Returns the exit status and standard error. */
function callUnder(version: string, name: string): [number | null, string] {
  const script = `Object.defineProperty(process.versions, 'node', { value: '${version}' });
    import(${JSON.stringify(setup)}).then((setup) => setup.${name}());`;
  const { status, stderr } = spawnSync(process.execPath, ['-e', script], { encoding: 'utf8' });
  return [status, stderr];
}

it.each(['18.20.4', '20.18.3', '21.0.0', '21.7.3', '22.0.0', '22.11.0'])('refuses Node.js %s', (version) => {
  const line = new RegExp(`^holdfast: .*not support Node.js ${version}. Install 22.12 or newer.*\n$`);
  // `npm install` in a clone only compiles.
  for (const name of ['setUp', 'compile'])
    expect(callUnder(version, name)).toEqual([1, expect.stringMatching(line)]);
});

it.each(['20.19.0', '22.12.0', '23.0.0', '24.1.0'])('accepts Node.js %s', (version) => {
  expect(callUnder(version, 'checkNodeVersion')).toEqual([0, '']);
});
