import type { Transport } from '@connectrpc/connect';
import { planFile, runPlan } from '../../../src/cli/commands/on-call-file/apply-file.js';
import { exportFile } from '../../../src/cli/commands/on-call-file/export-file.js';
import type { ApplyOptions } from '../../../src/cli/commands/on-call-file/plan.js';
import { printFile } from '../../../src/cli/commands/on-call-file/print-file.js';
import { SourceFile } from '../../../src/cli/commands/on-call-file/source-file.js';
import { Workspace } from '../../../src/cli/commands/on-call-file/workspace.js';
import { openSocket } from '../../../src/cli/session/admin-session.js';
import { GrpcTransports } from '../../../src/client-node/grpc-transports.js';
import { ChatClient } from '../../../src/client/chat-client.js';
import { AdminClient } from '../../../src/client/rpc/admin-client.js';
import { SecurityClient } from '../../../src/client/rpc/security-client.js';
import { clientOf, signUp } from '../client/chat-user.js';
import { lifetime } from '../lifetime.js';
import { startServer } from '../server/running-server.js';

/** Runs around each request. */
export type Interceptor = <T>(method: string, send: () => Promise<T>) => Promise<T>;

export const usernames = ['ann', 'Ben', 'cleo', 'no', '1e3'];

export function isWrite(method: string): boolean {
  return !/^(Get|List|Preview)/.test(method);
}

/** A server whose admin, ann, exports and applies with an on-call token. */
export async function startOnCallWorkspace(config: object = {}) {
  const server = await startServer(config);
  const servers = [server.address];
  const [ann = '', ben = ''] = await Promise.all(
    usernames.map(async (name) => (await signUp(servers, name)).token),
  );
  const operator = await openSocket({ config: server.configPath });
  await AdminClient.of(operator.client).setRole({ username: 'ann', role: 'owner' });
  await operator.close();
  const client = clientOf(servers).as(ann);
  const { token } = await SecurityClient.of(client).createOnCallToken('test');
  const transports = new GrpcTransports();
  lifetime()(() => transports.close());

  const connect = (intercept: Interceptor = async (_, send) => send()): ChatClient => {
    const createTransport = (address: string): Transport => {
      const transport = transports.create(address);
      return {
        stream: async (...request) => transport.stream(...request),
        unary: async (method, ...rest) =>
          intercept(method.name, async () => transport.unary(method, ...rest)),
      };
    };
    return ChatClient.create({ servers, createTransport, addresses: 'grpc', patience: 0 }).as(token);
  };

  /** Returns the plan, and the methods of the writes that it has sent. */
  const apply = async (
    text: string,
    options: ApplyOptions = {},
    intercept: Interceptor = async (_, send) => send(),
  ) => {
    const writes: string[] = [];
    const workspace = new Workspace(
      connect(async (method, send) => {
        if (isWrite(method)) writes.push(method);
        return intercept(method, send);
      }),
    );
    const plan = await planFile(workspace, new SourceFile('oncall.yaml', text), {
      ...options,
      hasToken: true,
    });
    await runPlan(plan, {
      onUrl: () => Promise.resolve(),
      onKept: (subject, reason) => plan.keep(subject, reason),
    });
    return { plan, writes };
  };
  const exported = async (): Promise<string> =>
    printFile(exportFile(await new Workspace(connect()).read()).file);
  return { server, token, ann: client, ben: clientOf(servers).as(ben), connect, apply, exported };
}
