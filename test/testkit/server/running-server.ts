import './cheap-passwords.js';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pino } from 'pino';
import { metricsToken } from '../../../harness/metrics.js';
import { backupCommand } from '../../../src/operations/backup/backup-command.js';
import { readConfig } from '../../../src/config/config.js';
import { HoldfastServer } from '../../../src/server/server.js';
import { WebFiles } from '../../../src/transport/http/web-files.js';
import { lifetime } from '../lifetime.js';
import { temporaryFolder } from '../temporary-folder.js';

/** Shared by the servers of this process, because reading the files takes about half of a server's start. */
let webFiles: WebFiles | undefined;

/**
 * A whole server within the tests' own process, on free ports and a data folder of its own. It ends as what `lifetime` tells.
 * Unless it `keepsDefaults`, people can sign up and `fetchMetrics` works even if it has a public address.
 */
export async function startServer(
  config: object = {},
  logger = pino({ level: 'silent' }),
  { keepsDefaults = false } = {},
) {
  const ends = lifetime();
  const folder = await temporaryFolder();
  const path = join(folder, 'config.json');
  const own = { host: '127.0.0.1', port: 0, web_port: 0, server_data: join(folder, 'data') };
  await writeFile(path, JSON.stringify({ ...own, ...config }));
  const options = {
    config: readConfig(path, keepsDefaults ? {} : { HOLDFAST_METRICS_TOKEN: metricsToken }),
    logger,
    path: undefined,
    backupCommand: backupCommand({ configPath: path, nodeId: undefined }),
  };
  webFiles ??= await WebFiles.load();
  const server = await HoldfastServer.open(options, webFiles);
  ends(() => server.close());
  await server.start();
  const openSignUp = async () =>
    server.chat.settings.update({ kind: 'operator', name: 'test' }, { registration: 'open' });
  if (!server.isPrivate && !keepsDefaults && (await server.chat.settings.current()).registration === 'local')
    await openSignUp();
  return {
    address: server.listening.server,
    webAddress: server.listening.web,
    configPath: path,
    openSignUp,
    close: () => server.close(),
  };
}
