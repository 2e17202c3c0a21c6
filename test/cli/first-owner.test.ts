import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { CommandLine } from '../testkit/cli/command-line.js';
import { connect, join as signUp } from '../testkit/client/api-client.js';
import { program } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

it('serve says how to become the owner until there is one, and prints no link', async () => {
  const folder = await temporaryFolder();
  const config = join(folder, 'config.json');
  await writeFile(config, JSON.stringify({ port: 0, web_port: 0, server_data: join(folder, 'data') }));
  const shell = new CommandLine(folder, '');
  const serve = async () => {
    const server = shell.spawn(process.execPath, [program, 'serve', config]);
    await server.shows('Ctrl-C');
    return server;
  };
  const first = await serve();
  expect(first.out).toMatch(/^Holdfast is running as a single server\.\n {2}gRPC {2}\S+\n {2}web {3}http/m);
  expect(first.out).toContain('  Only people on this machine can create an account without an invitation.');
  expect(first.out).toContain(
    'This workspace has no owner yet. To become its owner, run this command on this machine and open the link it prints:',
  );
  expect(first.out).not.toContain('signup');
  const [command = ''] = /admin invite --role owner.*/.exec(first.out) ?? [];
  expect((await shell.run(command.split(' '))).out).toContain('signup');

  await signUp(connect(/gRPC +(\S+)/.exec(first.out)?.[1] ?? ''), 'ann');
  expect((await shell.run(['admin', 'role', 'ann', 'owner', '--config', config])).status).toBe(0);
  first.signal('SIGTERM');
  await first.ended();
  expect((await serve()).out).not.toContain('no owner');
});
