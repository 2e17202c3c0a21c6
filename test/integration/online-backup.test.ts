import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { CommandLine } from '../testkit/cli/command-line.js';
import { connect } from '../testkit/client/api-client.js';
import { Chatter, textsOf } from '../testkit/cluster/chatter.js';
import { ServerProcess, program } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

it('loses no acknowledged message while a backup is slow to open the database (G1)', async () => {
  const folder = await temporaryFolder();
  const server = await ServerProcess.start(folder, { config: { limits: { sends: false, calls: false } } });
  const client = connect(server.address);
  const ann = await Chatter.start(client);

  // LMDB maps the file between reading the last transaction's number and storing it in the lock file.
  const trace = join(folder, 'trace');
  const slowMapping = ['-e', 'trace=mmap', '-e', 'inject=mmap:delay_enter=300ms'];
  const tracing = [
    '-f',
    '--seccomp-bpf',
    '-o',
    trace,
    '-P',
    join(folder, 'data', 'data.mdb'),
    ...slowMapping,
  ];
  const backup = [process.execPath, program, 'backup', join(folder, 'backup'), join(folder, 'config.json')];
  const shell = new CommandLine(folder, 'localhost:1');
  expect(await shell.spawn('strace', [...tracing, ...backup]).ended()).toMatchObject({ status: 0 });
  expect(await readFile(trace, 'utf8')).toContain('DELAYED');

  await ann.stop();
  expect(await textsOf(client)).toEqual(Array.from({ length: ann.acknowledged }, (_, i) => `text ${i + 1}`));
});
