// How much later a page rings if its provider fails only for the leader (bench/README.md#provider-faults).
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { createClient, type CallOptions, type Transport } from '@connectrpc/connect';
import { Http2SessionManager, createGrpcTransport } from '@connectrpc/connect-node';
import { ServiceEdge } from '../../harness/bed/service-edge.js';
import { eventually } from '../../harness/deadline.js';
import { PushService as MockPushService, type PushDevice } from '../../harness/push-service.js';
import { AccountService } from '../../src/api/holdfast/v1/account_pb.js';
import { ContactKind, ContactService } from '../../src/api/holdfast/v1/contact_pb.js';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import { PushService } from '../../src/api/holdfast/v1/push_pb.js';
import { SessionService } from '../../src/api/holdfast/v1/session_pb.js';
import type { Figure } from '../figure.js';
import { usageOf } from '../load/usage.js';
import { Row, limits } from '../report/row.js';
import { number } from '../report/text.js';
import type { Hosts, MeasuredCluster } from '../testbed/cluster.js';
import { leaderOf, withFaultyCluster } from '../testbed/faulty-cluster.js';
import { turn } from '../testbed/turn.js';

type Fault = 'refuses' | 503 | 'hangs';
/** Milliseconds from the send until the phone rings. */
type Delays = Readonly<Record<'ntfy' | 'push', number>>;

/** Milliseconds. */
const times = { warmUp: 6_000, longest: 60_000 };

export const providerFaults: Figure = {
  id: 'provider-faults',
  title: 'Provider faults',
  about:
    'five hosts: the first page after a provider fails for the leader, against one that refuses its connections',
  onlyWhenNamed: true,

  async measure({ hosts = { delay: 0 } }, { logs, report }) {
    const control = await measureFault(hosts, logs, 'refuses');
    for (const fault of [503, 'hangs'] as const) {
      const delays = await measureFault(hosts, logs, fault);
      for (const provider of ['ntfy', 'push'] as const) {
        const name = `${provider} ${fault === 503 ? 'responds with 503' : fault}: later than if it refuses`;
        const row = new Row({ name, unit: 's', aims: limits('atMost', 15, 3) });
        row.add((delays[provider] - control[provider]) / 1_000);
        row.note('rang after', `${number(delays[provider])} ms, against ${number(control[provider])} ms`);
        report(row);
      }
    }
    return [];
  },
};

/** Each fault gets a new cluster, which remembers no way. */
async function measureFault(hosts: Hosts, logs: string | undefined, fault: Fault): Promise<Delays> {
  const [ntfy, push] = [new MockNtfy(), new MockPushService()];
  await Promise.all([once(ntfy.server.listen(0, '127.0.0.1'), 'listening'), push.open()]);
  const url = `http://127.0.0.1:${(ntfy.server.address() as AddressInfo).port}`;
  try {
    return await withFaultyCluster(
      hosts,
      logs && join(logs, String(fault)),
      async (cluster) => pageAroundFault(cluster, fault, ntfy, push),
      { paging: { ntfy: { url } } },
    );
  } finally {
    ntfy.server.close().closeAllConnections();
    push.close();
  }
}

async function pageAroundFault(
  cluster: MeasuredCluster,
  fault: Fault,
  ntfy: MockNtfy,
  push: MockPushService,
): Promise<Delays> {
  const { nodes } = cluster;
  const hasSchema = (): boolean => nodes.some(({ log }) => log.includes('data has a newer schema now'));
  await eventually('the cluster has its schema', hasSchema, times.longest);
  const leader = await leaderOf(cluster);
  const edges: ServiceEdge[] = [];
  for (const { server } of [ntfy, push]) {
    for (const { host } of cluster.others(leader)) await host.reach(server);
    if (fault !== 'refuses') edges.push(await ServiceEdge.between(cluster.node(leader).host, server));
  }
  const sessionManager = new Http2SessionManager(`http://${turn(cluster.others(leader), 0).address}`);
  const transport = createGrpcTransport({ baseUrl: sessionManager.authority, sessionManager });
  try {
    const [sender, phone] = [await signUp(transport, 'sender'), push.device()];
    await addPhones(transport, await signUp(transport, 'responder'), ntfy, phone);
    const page = async (clientMessageId: string): Promise<Delays> => {
      const [begin, earlier] = [performance.now(), ntfy.pageTimes.length];
      const content = { type: { case: 'urgent', value: {} } } as const;
      const { message } = await createClient(MessageService, transport).sendMessage(
        { target: { case: 'username', value: 'responder' }, text: 'Fire', clientMessageId, content },
        sender,
      );
      const delays = (): Delays => ({
        ntfy: (ntfy.pageTimes[earlier] ?? NaN) - begin,
        push: (phone.rangAt(message?.conversationId ?? '', Number(message?.seq)) ?? NaN) - begin,
      });
      await eventually('both phones ring', () => delays().ntfy + delays().push > 0, times.longest);
      return delays();
    };
    await page('warm-up');
    // All nodes start their search index at the same moment. On shared cores, that stall would pass for the fault's.
    const areIndexing = (): boolean => nodes.every(({ pid }) => usageOf(pid).resident.index > 0);
    await eventually('the search indexes run', areIndexing, times.longest);
    await sleep(times.warmUp);
    if (fault !== 'refuses') for (const edge of edges) edge.fault = fault;
    const delays = await page('measured');
    if ((await leaderOf(cluster)) !== leader) throw new Error('the leader has changed');
    if (edges.some(({ hits }) => hits === 0)) throw new Error('the page has not met the fault');
    return delays;
  } finally {
    sessionManager.abort();
  }
}

async function signUp(transport: Transport, username: string): Promise<CallOptions> {
  const account = { username, password: 'correct horse' };
  await createClient(AccountService, transport).createAccount(account);
  const { token } = await createClient(SessionService, transport).login(account);
  return { headers: { authorization: `Bearer ${token}` } };
}

async function addPhones(
  transport: Transport,
  person: CallOptions,
  ntfy: MockNtfy,
  phone: PushDevice,
): Promise<void> {
  const { endpoint, key, secret, withText } = phone.subscription;
  const subscription = { endpoint, p256dh: Buffer.from(key), auth: Buffer.from(secret), withText };
  await createClient(PushService, transport).setPushSubscription({ subscription }, person);
  const contacts = createClient(ContactService, transport);
  const { id } = await contacts.addContactMethod({ kind: ContactKind.NTFY }, person);
  if (ntfy.code === '') await contacts.sendContactCode({ id }, person);
  await contacts.verifyContactMethod({ id, code: ntfy.code }, person);
}

/** Accepts everything. */
class MockNtfy {
  /** The last verification code. */
  code = '';
  /** Milliseconds of the monotonic clock. */
  readonly pageTimes: number[] = [];
  readonly server = createServer((request, response) => {
    const take = (body: string): void => {
      const { priority, message = '' } = JSON.parse(body || '{}') as { priority?: number; message?: string };
      if (priority === 5) this.pageTimes.push(performance.now());
      else this.code = /\b\d{6}\b/.exec(message)?.[0] ?? this.code;
      response.end('{"id":"x"}');
    };
    text(request).then(take, () => undefined);
  });
}
