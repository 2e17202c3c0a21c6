import type { DescService } from '@bufbuild/protobuf';
import { ConnectError, createClient, type Client, type Transport } from '@connectrpc/connect';
import { ClientError } from '../../client/client-error.js';
import type { GlobalOptions } from '../arguments/global-options.js';
import { CliError, exitStatus } from '../errors/cli-error.js';
import { openSocket, type ServerOptions } from './admin-session.js';

/** Uses the operator's socket on this machine. `refusal`: the error message if --as or --server is set. */
export async function withOperatorSocket<Result>(
  { as, server = [], ...options }: ServerOptions & GlobalOptions,
  refusal: string,
  use: (transport: Transport) => Promise<Result>,
): Promise<Result> {
  if (as !== undefined || server.length > 0) throw new CliError(exitStatus.usage, refusal);
  const { transport, close } = await openSocket(options);
  try {
    return await use(transport);
  } finally {
    await close();
  }
}

/** Uses a service that only the operator's socket on this machine serves. */
export async function withOperatorService<Service extends DescService, Result>(
  service: Service,
  options: ServerOptions & GlobalOptions,
  use: (client: Client<Service>) => Promise<Result>,
): Promise<Result> {
  const refusal = "Run this command on a server's machine, without --as and --server.";
  try {
    return await withOperatorSocket(options, refusal, async (transport) =>
      use(createClient(service, transport)),
    );
  } catch (error) {
    throw error instanceof ConnectError ? ClientError.from(error) : error;
  }
}
