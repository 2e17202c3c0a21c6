import { join } from 'node:path';
import { ShortPath } from '../../platform/folder/short-path.js';

/**
 * The member's socket file in the node's folder. etcd requires the form HOST:PORT after `unix://`, and
 * creates a file of that name in its working directory.
 */
export const socketName = 'etcd:0';

/** The URL on which etcd listens. */
export const clientUrl = `unix://${socketName}`;

/** The address of the member's socket for gRPC. Also works if the folder's path is too long for a socket. */
export class SocketAddress {
  private constructor(private readonly path: ShortPath) {}

  static async open(folder: string): Promise<SocketAddress> {
    return new SocketAddress(await ShortPath.open(folder, socketName));
  }

  /** Valid in this process until `close`. */
  get file(): string {
    return join(this.path.folder, socketName);
  }

  get target(): string {
    return `unix:${this.file}`;
  }

  async close(): Promise<void> {
    await this.path.close();
  }
}
