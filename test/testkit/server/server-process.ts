import { fileURLToPath } from 'node:url';
import { freePorts } from '../../../harness/free-port.js';
import { Server, type ServerSetup } from '../../../harness/server.js';
import { lifetime } from '../lifetime.js';
import { cachedCodeFlags } from '../runner/engine-flags.js';

export const program = fileURLToPath(new URL('../../../bin/holdfast.js', import.meta.url));
/** Options of Node.js that save processor time, for a program whose password hashes are not the subject. */
export const cheapFlags = [
  ...cachedCodeFlags,
  '--import',
  fileURLToPath(new URL('cheap-passwords.js', import.meta.url)),
];

export type ServerProcessOptions = Pick<ServerSetup, 'config' | 'wrapper' | 'nodeId' | 'env'> & {
  /** Hashes passwords as the product does, which takes long. */
  readonly costlyPasswords?: boolean;
  /** Another version than this one. */
  readonly program?: string;
};

/** The real program, serving a data folder on free ports. It ends with its test. */
export class ServerProcess extends Server {
  static async start(folder: string, options: ServerProcessOptions = {}): Promise<ServerProcess> {
    const server = await ServerProcess.launch(folder, options);
    await server.serving();
    return server;
  }

  /** For a server that is started again at its port. The system could give any other port to another program meanwhile. */
  static async startOnReservedPort(folder: string): Promise<ServerProcess> {
    const [port = 0] = await freePorts(1);
    return ServerProcess.start(folder, { config: { port } });
  }

  /** Without waiting for it to run. */
  static async launch(folder: string, options: ServerProcessOptions): Promise<ServerProcess> {
    const { costlyPasswords = false, ...setup } = options;
    const flags = costlyPasswords ? [] : cheapFlags;
    const server = new ServerProcess({ program, folder, flags, ...setup });
    lifetime()(() => server.end());
    await server.launch();
    return server;
  }
}
