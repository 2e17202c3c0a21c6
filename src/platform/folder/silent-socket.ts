import { createServer, type Server } from 'node:net';

/**
 * A socket that sends nothing. It only shows that its process is alive: it closes when the process ends in
 * any way. Does not keep the process running.
 */
export class SilentSocket {
  private constructor(private readonly server: Server) {}

  /** Rejects with the system's error if the path can't be used. */
  static async listen(path: string): Promise<SilentSocket> {
    const server = createServer((socket) => socket.destroy());
    await new Promise<void>((resolve, reject) => {
      server.once('error', reject);
      server.listen(path, () => {
        server.off('error', reject);
        // A failed connection, for example with too many open files, must not end this program.
        server.on('error', () => undefined);
        resolve();
      });
    });
    server.unref();
    return new SilentSocket(server);
  }

  async close(): Promise<void> {
    await new Promise<void>((resolve) => this.server.close(() => resolve()));
  }
}
