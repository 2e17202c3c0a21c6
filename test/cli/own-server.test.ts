import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { freePorts } from '../../harness/free-port.js';
import { objects } from '../testkit/cli/cli-people.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { program } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

it('a single server takes an invitation by its link alone, has maintenance, and is known to be stopped', async () => {
  const home = await temporaryFolder();
  const config = join(home, 'config.json');
  const [port, webPort] = await freePorts(2);
  const settings = { host: '127.0.0.1', port, web_port: webPort, search: false };
  await writeFile(config, JSON.stringify({ ...settings, server_data: join(home, 'data') }));
  const shell = new CommandLine(join(home, 'state'), '');
  const here = async (...words: string[]) => shell.run([...words, '--config', config]);
  expect((await shell.run(['backup', join(home, 'all.backup'), config])).err).toContain(
    "add the server's configuration file",
  );
  const server = shell.spawn(process.execPath, [program, 'serve', config]);
  await server.shows('Ctrl-C');

  const [link = ''] = /\S+#\/signup\/\S+/.exec((await here('admin', 'invite')).out) ?? [];
  const created = await shell.run(['account', 'create', 'ann', '--invitation', link], 'correct horse\n');
  expect([created.status, created.err]).toEqual([0, '']);

  expect((await here('node', 'maintenance')).out).toBe('No node is under maintenance.\n');
  expect((await here('node', 'maintenance', 'beta', '--for', '1h')).err).toContain('no node named beta');
  expect((await here('node', 'maintenance', '--for', '2d')).err).toContain('up to 24 hours');
  expect((await here('node', 'maintenance', 'standalone')).status).toBe(2);
  const [window] = objects((await here('node', 'maintenance', '--for', '30m', '--json')).out);
  expect(objects((await here('node', 'maintenance', '--json')).out)).toEqual([{ nodes: [window] }]);
  expect(objects((await shell.run(['status', '--json'])).out)).toMatchObject([
    { nodes: [{ maintenance_end_time: window?.end_time }] },
  ]);
  expect((await here('status')).out).toContain('Maintenance: standalone until');
  await here('node', 'maintenance', '--end');
  expect((await here('status')).out).not.toContain('Maintenance');
  expect((await here('admin', 'audit')).out).toMatch(/maintenance\.end[^]*maintenance\.begin/);

  server.signal('SIGTERM');
  await server.ended();
  const stopped = /The server is not running on this machine\. To start it: .*serve .*config\.json/;
  expect(await here('status')).toMatchObject({ status: 1, err: expect.stringMatching(stopped) as string });
  // Without --config, in the server's folder, for somebody who is not signed in.
  const stranger = new CommandLine(join(home, 'other'), '');
  const inFolder = async (folder: string) =>
    stranger.spawn('sh', ['-c', 'cd "$0" && exec "$@"', folder, process.execPath, program, 'status']).ended();
  expect((await inFolder(home)).err).toMatch(stopped);
  expect((await inFolder(await temporaryFolder())).err).toContain('--config');
});
