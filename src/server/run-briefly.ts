import { giveToOwner } from '../platform/folder/give-to-owner.js';
import type { Environment } from '../platform/tools/tool-folders.js';
import type { Store } from '../storage/kv/store.js';
import type { Config } from '../config/config.js';
import { createLogger } from '../process/logger.js';
import { HoldfastServer } from './server.js';

/** Runs a node during `work`, for its operator's socket. Other machines' clients cannot reach it, and it orders no certificate. */
export async function runBriefly<T>(config: Config, env: Environment, work: () => Promise<T>): Promise<T> {
  return runNode(config, env, async (server) => server.start(), work);
}

/** Like `runBriefly`, for the store of a cluster's only member. Every request gets UNAVAILABLE, and the chat's jobs do not run. */
export async function withNodeStore<T>(
  config: Config,
  env: Environment,
  work: (store: Store) => Promise<T>,
): Promise<T> {
  return runNode(config, env, async (server) => server.startStore(), work);
}

async function runNode<Started, T>(
  config: Config,
  env: Environment,
  start: (server: HoldfastServer) => Promise<Started>,
  work: (started: Started) => Promise<T>,
): Promise<T> {
  const server = await HoldfastServer.open({
    config: {
      ...config,
      host: '127.0.0.1',
      port: 0,
      webPort: 0,
      acme: undefined,
      search: false,
      heartbeatUrl: undefined,
    },
    logger: createLogger({ HOLDFAST_LOG: 'error', ...env }),
    path: env.PATH,
  });
  try {
    const failed = server.failure.then((error) => Promise.reject(error));
    return await work(await Promise.race([start(server), failed]));
  } finally {
    await server.close();
    await giveToOwner(config.serverData);
  }
}
