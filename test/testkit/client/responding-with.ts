import type { Transport } from '@connectrpc/connect';
import type {
  ExtensibleClient,
  Failover,
  ServerRequest,
  Services,
} from '../../../src/client/transport/failover.js';

/** A client that passes each idempotent request to one function, without retries or timers. */
export function respondingWith(respond: (request: never) => Promise<object>): ExtensibleClient {
  const unary = async (...[, , , , input]: Parameters<Transport['unary']>) => ({
    message: await respond(input as never),
  });
  const server = { transport: { unary } } as unknown as Services;
  const repeat = async <T>(request: ServerRequest<T>) => request(server, {});
  return { extend: (create) => create({ repeat } as Failover) };
}
