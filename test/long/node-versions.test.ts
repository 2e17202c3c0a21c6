import { execFile } from 'node:child_process';
import { chown, mkdir, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import sharp from 'sharp';
import { expect, it } from 'vitest';
import { fetchNode } from '../../scripts/conda-node.js';
import { objects } from '../testkit/cli/cli-people.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { program } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const run = promisify(execFile);
/** A program that fails unless the picture in its argument gets a preview. */
const makePreview = `
  import { Decoder } from '${new URL('../../dist/adapters/pictures/decoder.js', import.meta.url).href}';
  await new Decoder().run({ kind: 'shrink', path: process.argv[1], pixels: 1280, limit: 33e6 });`;

it.each([22, 24, 26])(
  'a server, its page, commands and large pictures work on Node.js %i',
  async (major) => {
    const folder = await temporaryFolder();
    fetchNode(String(major), folder);
    const node = join(folder, 'bin', 'node');
    expect((await run(node, ['--version'])).stdout).toMatch(new RegExp(`^v${major}\\.`));
    const photo = join(folder, 'photo.avif');
    await sharp({ create: { width: 6_900, height: 4_700, channels: 3, background: 'green' } })
      .avif({ effort: 0 })
      .toFile(photo);
    await run(node, ['--input-type=module', '--eval', makePreview, photo]);
    const config = join(folder, 'config.json');
    await writeFile(config, JSON.stringify({ port: 0, web_port: 0, server_data: join(folder, 'data') }));
    const starting = new CommandLine(join(folder, 'home'), '');
    const server = starting.spawn(node, [program, '--json', 'serve', config]);
    await server.shows('"event":"serving"');
    const [{ server_address: address, web_address: page } = {}] = objects(server.out);
    expect((await fetch(String(page))).status).toBe(200);

    const shell = new CommandLine(join(folder, 'home'), String(address));
    const command = async (args: readonly string[], input = '') => {
      const running = shell.spawn(node, [program, ...args]);
      running.child.stdin?.end(input);
      const { status, out, err } = await running.ended();
      // Nor does a newer Node.js warn of anything.
      expect([args, status, err]).toEqual([args, 0, '']);
      return out;
    };
    for (const name of ['ann', 'ben']) await command(['account', 'create', name], 'correct horse\n');
    const watching = shell.spawn(node, [program, '--as', 'ann', '--json', 'watch']);
    await watching.shows('"connected"');
    await command(['--as', 'ann', 'send', 'ben', 'Are you there?']);
    expect(await command(['--as', 'ben', 'read', 'ann'])).toContain('ann: Are you there?');
    await command(['--as', 'ben', 'send', 'ann', 'I am.']);
    await watching.shows('"I am."');
    for (const running of [watching, server]) {
      running.signal('SIGTERM');
      expect((await running.ended()).status).toBe(0);
      expect(running.err).not.toContain('Warning');
    }
  },
  180_000,
);

it.runIf(process.getuid?.() === 0)("compiled code is cached, but not in another user's folder", async () => {
  const folder = await temporaryFolder();
  fetchNode('26', folder);
  const start = async () =>
    run(join(folder, 'bin', 'node'), [program, '--version'], { env: { TMPDIR: folder } });
  const cache = join(folder, 'holdfast-compile-cache-0');
  await mkdir(cache);
  await chown(cache, 1, 1);
  await start();
  expect(await readdir(cache)).toEqual([]);
  await chown(cache, 0, 0);
  await start();
  expect(await readdir(cache)).not.toEqual([]);
});
