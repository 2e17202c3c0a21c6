// The mock stands between Ann's devices and a real server. It records her requests, and changes the responses.
import { Code, type Transport } from '@connectrpc/connect';
import { onTestFinished } from 'vitest';
import {
  EncryptionService,
  type GetRosterResponse,
  type PersonKeys,
  type SendToInboxesRequest,
} from '../../../src/api/holdfast/v1/encryption_pb.js';
import { GrpcTransports } from '../../../src/client-node/grpc-transports.js';
import { ChatClient } from '../../../src/client/chat-client.js';
import { ClientError } from '../../../src/client/client-error.js';
import { unary } from '../../../src/client/rpc/service-client.js';
import { EncryptingDevice } from './encrypting-device.js';

const rpc = EncryptionService.method;
let count = 0;

export async function mockedTeam(server: string, history?: 'all') {
  const servers = [server];
  const rewrites = new Map<string, (response: never) => void>();
  const unreachable = new Set<string>();
  const requests: { method: string; input: object }[] = [];
  const transports = new GrpcTransports();
  onTestFinished(() => transports.close());
  const createTransport = (address: string): Transport => {
    const real = transports.create(address);
    return {
      stream: real.stream.bind(real),
      async unary(method, signal, timeout, headers, input, values) {
        if (unreachable.has(method.name)) throw new ClientError(Code.Internal, 'INTERNAL', 'unreachable');
        requests.push({ method: method.name, input });
        const response = await real.unary(method, signal, timeout, headers, input, values);
        rewrites.get(method.name)?.(response.message as never);
        return response;
      },
    };
  };
  const connect = () => ChatClient.create({ servers, createTransport, addresses: 'grpc', exchange: false });
  count += 1;
  const ann = await EncryptingDevice.setUp(servers, `ann${count}`, connect);
  const ben = await EncryptingDevice.setUp(servers, `ben${count}`);
  const eve = await EncryptingDevice.setUp(servers, `eve${count}`);
  const usernames = [ben.saved.username];
  const { id } = await ann.encryption.createChannel({
    title: 'Breach',
    usernames,
    ...(history && { history }),
  });
  await ann.say(id, 'secret one');
  requests.length = 0;
  const inboxItems = () =>
    requests.flatMap(({ method, input }) =>
      method === 'SendToInboxes' ? (input as SendToInboxesRequest).items : [],
    );
  const sent = () => JSON.stringify(requests, (_, value: unknown) => (typeof value === 'bigint' ? 0 : value));
  return { ann, ben, eve, id, rewrites, unreachable, requests, inboxItems, sent };
}

export async function keysOf({ client, saved }: EncryptingDevice): Promise<PersonKeys> {
  const request = unary(rpc.getKeys, { accountIds: [saved.accountId] });
  return (await client.extend((failover) => failover.repeat(request))).people[0];
}

export async function rosterOf(
  { client }: EncryptingDevice,
  conversationId: string,
): Promise<GetRosterResponse> {
  return client.extend((failover) => failover.repeat(unary(rpc.getRoster, { conversationId })));
}
