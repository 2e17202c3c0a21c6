import { execFile } from 'node:child_process';
import { readFile, symlink, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { startServer } from '../testkit/server/running-server.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

it('the examples of the API guide work as written', async () => {
  const { address, webAddress } = await startServer();
  const folder = await temporaryFolder();
  const examples = async (page: string, ...languages: string[]): Promise<string> =>
    [...(await readFile(page, 'utf8')).matchAll(/^```(\w+)\n([^]*?)^```/gm)]
      .flatMap(([, name = '', code = '']) => (languages.includes(name) ? [code] : []))
      .join('')
      .replaceAll('http://localhost:8080', webAddress)
      .replaceAll('ws://localhost:8080', webAddress.replace('http', 'ws'))
      .replaceAll('localhost:8888', address);
  const shell = async (script: string): Promise<string> => {
    // Stands in for npx, which finds these programs only within the clone.
    const npx = 'npx() { tool=$1; shift; "$TOOLS/$tool" "$@"; }';
    const env = {
      PATH: process.env.PATH,
      TOOLS: resolve('node_modules/.bin'),
      HOME: folder,
      HOLDFAST_SERVER: address,
    };
    return (await promisify(execFile)('sh', ['-ec', `${npx}\n${script}`], { cwd: folder, env })).stdout;
  };
  await symlink(resolve('dist'), join(folder, 'dist'));
  await symlink(resolve('node_modules'), join(folder, 'node_modules'));
  await symlink(resolve('package.json'), join(folder, 'package.json'));
  await writeFile(join(folder, 'client.mjs'), await examples('docs/api/client.md', 'js'));
  await writeFile(join(folder, 'exchange.mjs'), await examples('docs/api/exchange.md', 'js'));
  await writeFile(join(folder, 'hello.mjs'), await examples('docs/api/README.md', 'js'));

  const output = await shell(
    [
      await examples('docs/api/README.md', 'sh'),
      'node hello.mjs',
      await examples('docs/api/files.md', 'sh'),
      await examples('docs/api/exchange.md', 'sh'),
      'node client.mjs',
    ].join('\n'),
  );

  // The tutorial's blocks of text and JSON show its output.
  const shown = await examples('docs/api/README.md', 'text', 'json');
  expect(shown).toContain('Sent message 2');
  expect(output.replaceAll('\n', '')).toContain(shown.replaceAll('\n', ''));
  expect(output).toMatch(/Sent message \d+\n$/);
  expect(output).toContain('Stored: One connection');
  expect(await shell('npx holdfast download ann 3 --to -')).toBe('hello');
  expect(await shell("npx holdfast read '#ops'")).toMatch(
    /ops-alerts\[bot\].*The backup is \*done\*[^]*helper\[bot\].*Ready/,
  );
});
