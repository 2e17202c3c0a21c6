import { spawnSync } from 'node:child_process';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const folder = join('.github', 'workflows');
const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as { scripts: Record<string, string> };

it.each(readdirSync(folder))("%s passes actionlint, and only runs the project's scripts", (name) => {
  const { status, stdout, stderr } = spawnSync('actionlint', [join(folder, name)], { encoding: 'utf8' });
  expect({ status, output: stdout + stderr }).toEqual({ status: 0, output: '' });

  const steps = readFileSync(join(folder, name), 'utf8').matchAll(/^[ -]*run: *(.*)/gm);
  const commands = [...steps].map(([, line = '']) => line.replace(/ -- [^;&|]*$/, ''));
  expect(commands).not.toEqual([]);
  const own = ['.ci/run', ...Object.keys(scripts).map((script) => `npm run ${script}`)];
  expect(commands.filter((command) => !own.includes(command))).toEqual([]);
});
