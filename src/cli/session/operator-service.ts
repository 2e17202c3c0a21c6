import type { DescService } from '@bufbuild/protobuf';
import { ConnectError, createClient } from '@connectrpc/connect';
import type { Client } from '@connectrpc/connect';
import { ClientError } from '../../client/client-error.js';
import type { GlobalOptions } from '../arguments/global-options.js';
import { CliError, exitStatus } from '../errors/cli-error.js';
import { openSocket } from './admin-session.js';
import type { ServerOptions } from './admin-session.js';

/** Uses a service that only the operator's socket on this machine serves. */
export async function withOperatorService<Service extends DescService, Result>(
  service: Service,
  { as, server = [], ...options }: ServerOptions & GlobalOptions,
  use: (client: Client<Service>) => Promise<Result>,
): Promise<Result> {
  if (as !== undefined || server.length > 0)
    throw new CliError(
      exitStatus.usage,
      "Run this command on a server's machine, without --as and --server.",
    );
  const { transport, close } = await openSocket(options);
  try {
    return await use(createClient(service, transport));
  } catch (error) {
    throw error instanceof ConnectError ? ClientError.from(error) : error;
  } finally {
    await close();
  }
}
