import { randomBytes } from 'node:crypto';
import { chmod, rename, rm } from 'node:fs/promises';
import { createServer, type Http2Server, type ServerHttp2Session } from 'node:http2';
import { join } from 'node:path';
import type { DescMessage, Message, MessageInitShape } from '@bufbuild/protobuf';
import { connectNodeAdapter } from '@connectrpc/connect-node';
import { ShortPath } from '../../platform/folder/short-path.js';
import { correctDate } from '../../transport/network/correct-date.js';
import { RequestContext, type ServerContext } from '../../rpc/request-context.js';
import type { RequestLog } from '../../rpc/request-log.js';
import type { Route } from '../../rpc/route.js';
import { operatorHeader, operatorSocketName } from './operator-client.js';

/**
 * Serves the methods for operators on a Unix socket in the data folder. People with access to this
 * folder have all data anyway, so they need no token. A TCP port on the loopback address would not do,
 * because proxies on this machine connect from there too.
 */
export class OperatorSocket {
  private readonly sessions = new Set<ServerHttp2Session>();
  private readonly server: Http2Server;

  private constructor(
    private readonly folder: string,
    routes: readonly Route[],
    private readonly base: ServerContext,
    private readonly log: RequestLog,
  ) {
    const handler = connectNodeAdapter({
      connect: false,
      grpcWeb: false,
      routes: (router) => {
        for (const route of routes) {
          if (route.kind !== 'unary') continue;
          router.rpc(route.method, (request: Message, context) => {
            const name = context.requestHeader.get(operatorHeader) ?? '';
            return this.answer(
              route,
              request,
              new RequestContext(base, undefined, context.signal, () => '', shown(name)),
            );
          });
        }
      },
    });
    this.server = createServer((request, response) => {
      correctDate(base, (name, value) => response.setHeader(name, value));
      handler(request, response);
    });
    this.server.on('session', (session) => {
      this.sessions.add(session);
      session.once('close', () => this.sessions.delete(session));
      session.on('error', () => undefined);
    });
  }

  /**
   * Throws errors of the operating system if the socket can't be created. `folder`: must be used by this
   * process only.
   */
  static async listen(
    folder: string,
    routes: readonly Route[],
    base: ServerContext,
    log: RequestLog,
  ): Promise<OperatorSocket> {
    const socket = new OperatorSocket(folder, routes, base, log);
    await socket.open();
    return socket;
  }

  /** Refuses new calls. Resolves when running ones are done, or after `grace` milliseconds. */
  async close(grace: number): Promise<void> {
    await rm(join(this.folder, operatorSocketName), { force: true }).catch(() => undefined);
    const closed = new Promise<void>((resolve) => this.server.close(() => resolve()));
    for (const session of this.sessions) session.close();
    const late = setTimeout(() => {
      for (const session of this.sessions) session.destroy();
    }, grace);
    await closed;
    clearTimeout(late);
  }

  /** Creates the socket under a random name, restricts its permissions, and then gives it its final name. */
  private async open(): Promise<void> {
    const hidden = `${randomBytes(8).toString('hex')}.new`;
    const path = await ShortPath.open(this.folder, hidden);
    try {
      await new Promise<void>((resolve, reject) => {
        this.server.once('error', reject);
        this.server.listen(join(path.folder, hidden), () => {
          this.server.off('error', reject);
          this.server.on('error', () => undefined);
          resolve();
        });
      });
      await chmod(join(this.folder, hidden), 0o600);
      await rename(join(this.folder, hidden), join(this.folder, operatorSocketName));
    } catch (error) {
      this.server.close();
      await rm(join(this.folder, hidden), { force: true }).catch(() => undefined);
      throw error;
    } finally {
      await path.close();
    }
  }

  private async answer(
    route: Route & { kind: 'unary' },
    request: Message,
    call: RequestContext,
  ): Promise<MessageInitShape<DescMessage>> {
    const running = this.log.begin(route.method.name);
    try {
      const answer = await route.handle(call, request);
      running.succeed();
      return answer;
    } catch (error) {
      throw running.fail(error).toConnectError();
    }
  }
}

/**
 * The name is not verified: everybody with access to the socket can send any name. Removes characters that
 * don't belong in a log.
 */
function shown(name: string): string {
  return name.replace(/[^\w.@-]/g, '').slice(0, 32);
}
