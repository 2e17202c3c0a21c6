import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from 'vitest';
import { freePorts } from '../../../harness/free-port.js';
import { CommandLine } from '../cli/command-line.js';
import { temporaryFolder } from '../temporary-folder.js';
import { startServer } from './running-server.js';

type History = 'old' | 'restored';

/** One address that is served from its first data folder, or from one with a restored backup. */
export async function rewoundService() {
  const folder = await temporaryFolder();
  const [port, webPort] = await freePorts(2);
  const configOf = (history: History) => ({
    host: '127.0.0.1',
    port,
    web_port: webPort,
    server_data: join(folder, history),
  });
  const run = async (command: string, history: History, ...flags: string[]) => {
    const path = join(folder, `${history}.json`);
    await writeFile(path, JSON.stringify(configOf(history)));
    const outcome = await new CommandLine(folder, server.address).start([
      command,
      join(folder, 'backup'),
      path,
      ...flags,
    ]);
    expect(outcome).toMatchObject({ status: 0 });
  };
  let server = await startServer(configOf('old'));
  return {
    address: server.address,
    webAddress: server.webAddress,
    backUp: () => run('backup', 'old'),
    /** Leaves the address unserved. */
    async restore(...flags: string[]) {
      await server.close();
      await run('restore', 'restored', ...flags);
    },
    /** At an address that no client knows. */
    serveElsewhere: (history: History) => startServer({ server_data: join(folder, history) }),
    async serve(history: History) {
      await server.close();
      server = await startServer(configOf(history));
    },
  };
}
