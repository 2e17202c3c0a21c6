import {
  Code,
  ConnectError,
  createRouterTransport,
  type ConnectRouter,
  type Interceptor,
  type ServiceImpl,
  type Transport,
} from '@connectrpc/connect';
import { ErrorInfoSchema, RetryInfoSchema } from '../../../src/api/google/rpc/error_details_pb.js';
import { AccountService } from '../../../src/api/holdfast/v1/account_pb.js';
import { ClusterService } from '../../../src/api/holdfast/v1/cluster_pb.js';
import {
  ConversationKind,
  ConversationService,
  GroupPermission,
} from '../../../src/api/holdfast/v1/conversation_pb.js';
import { FileService } from '../../../src/api/holdfast/v1/file_pb.js';
import { MessageService } from '../../../src/api/holdfast/v1/message_pb.js';
import { PeopleService } from '../../../src/api/holdfast/v1/people_pb.js';
import { SessionService } from '../../../src/api/holdfast/v1/session_pb.js';
import { SignInService } from '../../../src/api/holdfast/v1/sign_in_pb.js';
import type { Random } from '../../../src/client/async/random.js';
import { Failover } from '../../../src/client/transport/failover.js';
import type { AddressKind } from '../../../src/client/transport/server-discovery.js';
import { ServerList } from '../../../src/client/transport/server-list.js';
import { FakeClock } from '../time/fake-clock.js';

/** What a server that a test scripts answers; what is left out is UNIMPLEMENTED. */
export type ScriptedServer = {
  readonly messages?: Partial<ServiceImpl<typeof MessageService>>;
  readonly people?: Partial<ServiceImpl<typeof PeopleService>>;
  readonly accounts?: Partial<ServiceImpl<typeof AccountService>>;
  readonly sessions?: Partial<ServiceImpl<typeof SessionService>>;
  readonly signIn?: Partial<ServiceImpl<typeof SignInService>>;
  readonly conversations?: Partial<ServiceImpl<typeof ConversationService>>;
  readonly cluster?: Partial<ServiceImpl<typeof ClusterService>>;
  readonly files?: Partial<ServiceImpl<typeof FileService>>;
  readonly interceptors?: Interceptor[];
};

/** A refusal as a Holdfast server makes it. `retryAfter`: seconds. */
export function refusal(code: Code, reason: string, retryAfter?: number): ConnectError {
  const info = { desc: ErrorInfoSchema, value: { reason, domain: 'holdfast' } };
  const retry = { desc: RetryInfoSchema, value: { retryDelay: { seconds: BigInt(retryAfter ?? 0) } } };
  return new ConnectError(reason, code, undefined, retryAfter === undefined ? [info] : [info, retry]);
}

/** The connection breaks before the answer. */
export function lost(): never {
  throw new ConnectError('the stream was reset', Code.Unavailable);
}

/** Never answers, like a process that is paused. */
export function hang(): Promise<never> {
  return new Promise(() => undefined);
}

/** Nobody listens. */
export const down: ScriptedServer = {
  interceptors: [
    () => () => {
      const cause = Object.assign(new Error('refused'), { code: 'ECONNREFUSED', syscall: 'connect' });
      throw new ConnectError('refused', Code.Unavailable, undefined, undefined, cause);
    },
  ],
};

/** Connects, and never answers. */
export const paused: ScriptedServer = { interceptors: [() => () => hang()] };

/** Counts up; fractions are 0, so that the first of several is chosen and waits are as long as they get. */
export function plainRandom(): Random {
  let ids = 0;
  return { fraction: () => 0, id: () => `id-${(ids += 1)}` };
}

/** To one of them a client connects hundreds of times, and to make the routes takes longer than most calls. */
const made = new WeakMap<ScriptedServer, Transport>();

function transportTo(server: ScriptedServer): Transport {
  const {
    messages,
    people,
    accounts,
    sessions,
    signIn,
    conversations,
    cluster,
    files,
    interceptors = [],
  } = server;
  const routes = ({ service }: ConnectRouter) => {
    service(MessageService, messages ?? {});
    service(PeopleService, people ?? {});
    service(AccountService, accounts ?? {});
    service(SessionService, sessions ?? {});
    service(SignInService, signIn ?? {});
    service(ConversationService, conversations ?? {});
    service(ClusterService, cluster ?? {});
    service(FileService, files ?? {});
  };
  const transport = made.get(server) ?? createRouterTransport(routes, { transport: { interceptors } });
  made.set(server, transport);
  return transport;
}

/** Transports to servers named a, b, c, …; a server may be exchanged meanwhile. */
export function transports(servers: ScriptedServer[]): {
  readonly names: readonly string[];
  readonly createTransport: (server: string) => Transport;
} {
  const names = servers.map((_, i) => String.fromCharCode(97 + i));
  const createTransport = (name: string) => transportTo(servers[names.indexOf(name)] ?? {});
  return { names, createTransport };
}

/** Calls to scripted servers by a clock that does not wait. */
export function failoverTo(
  servers: ScriptedServer[],
  options: ConstructorParameters<typeof Failover>[1] & {
    onChange?: (servers: readonly string[]) => void;
    addresses?: AddressKind;
  } = {},
) {
  const clock = new FakeClock();
  const random = plainRandom();
  const { names, createTransport } = transports(servers);
  const { onChange, addresses = 'grpc' } = options;
  const list = new ServerList(names, { clock, random, ...(onChange && { onChange }) });
  const failover = new Failover({ servers: list, createTransport, addresses, clock, random }, options);
  return { clock, list, failover };
}

/** A group of 30, as a server tells it. */
export const opsGroup = {
  id: 'g',
  title: 'Ops',
  kind: ConversationKind.GROUP,
  handle: 'ops',
  memberCount: 30,
  posting: GroupPermission.ALL,
};
