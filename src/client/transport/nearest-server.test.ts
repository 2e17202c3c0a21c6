import { Code } from '@connectrpc/connect';
import { expect, it, onTestFinished, vi } from 'vitest';
import {
  hang,
  lost,
  plainRandom,
  refusal,
  transports,
  type ScriptedServer,
} from '../../../test/testkit/client/scripted-servers.js';
import { FakeClock } from '../../../test/testkit/time/fake-clock.js';
import { ChatClient, type ChatClientOptions } from '../chat-client.js';

type FakeNode = {
  /** Milliseconds for a ping, by the time of the clock. */
  readonly time: number | ((now: number) => number);
  readonly response?: object;
  readonly cluster?: ScriptedServer['cluster'];
  readonly failsStreams?: boolean;
};

/** A client of the servers a, b, c, …, which starts at a. */
function clientOf(nodes: readonly FakeNode[], options: Partial<ChatClientOptions> = {}) {
  const clock = new FakeClock();
  const pinged = new Set<number>();
  const subscriptions: string[] = [];
  const states: string[] = [];
  const servers = nodes.map(({ time, response, cluster, failsStreams }, index): ScriptedServer => ({
    cluster: {
      getStatus: () => ({ nodes: nodes.map(() => ({})) }),
      ping: async () => {
        pinged.add(index);
        await clock.wait(typeof time === 'number' ? time : time(clock.now()));
        return { ready: true, nodeId: `node${index}`, clusterId: 'ours', ...response };
      },
      ...cluster,
    },
    messages: {
      subscribe: async function* ({ resumeToken }) {
        subscriptions.push(`${index} from ${resumeToken || 'now'}`);
        if (failsStreams) lost();
        yield { resumeToken: 'token', event: { case: 'heartbeat', value: {} } };
        await hang();
      },
    },
  }));
  const { names, createTransport } = transports(servers);
  const settings = { servers: names, createTransport, clock, random: plainRandom(), ...options };
  const client = ChatClient.create({ ...settings, addresses: 'grpc' }).as('secret', () =>
    states.push('logged out'),
  );
  const subscribe = async (): Promise<void> => {
    const stop = new AbortController();
    onTestFinished(() => stop.abort());
    const stream = client.subscribe({
      silence: 1e9,
      onState: ({ state, server }) => states.push(`${state} ${server}`),
    });
    void stream.events(stop.signal).next();
    await clock.pass(1);
    await vi.dynamicImportSettled();
  };
  return { client, clock, pinged, subscriptions, states, subscribe };
}

const far = { time: 80 };
const near = { time: 2 };

it('moves to the nearest node, resumes there, and stays', async () => {
  const saved: unknown[] = [];
  const { clock, states, subscriptions, subscribe } = clientOf([far, { time: 30 }, near], {
    onServers: (servers) => saved.push(servers),
  });
  await subscribe();
  await clock.pass(3_600_000);
  expect(states).toEqual(['connected a', 'reconnecting a', 'connected c']);
  expect(subscriptions).toEqual(['0 from now', '2 from token']);
  expect(saved).toEqual([['c', 'a', 'b']]);
});

it('spreads clients over the nodes that are equally near', async () => {
  const random = { ...plainRandom(), fraction: () => 0.99 };
  const { client, clock, subscribe } = clientOf([far, near, { time: 4 }, { time: 30 }], { random });
  await subscribe();
  await clock.pass(60_000);
  expect(client.servers[0]).toBe('c');
});

it('moves although one round is disturbed', async () => {
  const { client, clock, subscribe } = clientOf([far, { time: (now) => (now < 8_000 ? 100 : 2) }]);
  await subscribe();
  await clock.pass(60_000);
  expect(client.servers[0]).toBe('b');
});

it('measures nothing without a stream, and no other node from a near one', async () => {
  const { client, clock, pinged, subscribe } = clientOf([{ time: 20 }, near]);
  await clock.run(client.status());
  await clock.pass(60_000);
  expect([...pinged]).toEqual([]);
  await subscribe();
  await clock.pass(60_000);
  expect([...pinged]).toEqual([0]);
});

const refuse = (code: Code, reason: string) => () => Promise.reject(refusal(code, reason));

it.each<[string, FakeNode[], Partial<ChatClientOptions>?]>([
  ['the gain is small', [{ time: 30 }, { time: 10 }]],
  ['the gain is a small share', [{ time: 200 }, { time: 120 }]],
  ['its node is only busy for a while', [{ time: (now) => (now < 20_000 ? 200 : 2) }, near]],
  [
    'the whole machine is busy at times',
    [{ time: (now) => (now < 23_000 ? 200 : 60) }, { time: (now) => (now < 23_000 ? 90 : 2) }],
  ],
  ['the other is not ready', [far, { ...near, response: { ready: false } }]],
  ['the other belongs to another cluster', [far, { ...near, response: { clusterId: 'theirs' } }]],
  ['the other is its own node at another address', [far, { ...near, response: { nodeId: 'node0' } }]],
  ['the other hangs', [far, { ...near, cluster: { ping: hang } }]],
  [
    'the other refuses the session',
    [far, { ...near, cluster: { getStatus: refuse(Code.Unauthenticated, 'SESSION_ENDED') } }],
  ],
  ['moving is turned off', [far, near], { preferNear: false }],
  ['the other is not among the allowed ones', [far, near], { preferNear: ['a'] }],
])('stays if %s', async (_, nodes, options) => {
  const { client, clock, states, subscribe } = clientOf(nodes, options);
  await subscribe();
  await clock.pass(120_000);
  expect([client.servers[0], states]).toEqual(['a', ['connected a']]);
});

it('does not try the addresses behind proxies', async () => {
  const getStatus = () => ({ nodes: [{}, { serverAddress: 'b' }], servers: ['a', 'c'] });
  const { client, clock, pinged, subscribe } = clientOf([{ ...far, cluster: { getStatus } }, near, near], {
    servers: ['a'],
  });
  await subscribe();
  await clock.pass(60_000);
  expect([client.servers[0], [...pinged]]).toEqual(['c', [0, 2]]);
});

it('moves only after the requests in flight, so that none is overtaken', async () => {
  const { client, clock, subscribe } = clientOf([far, near]);
  await subscribe();
  const slow = client.extend(async (calls) => calls.once(() => clock.wait(90_000), { deadline: 100_000 }));
  await clock.pass(60_000);
  expect(client.servers[0]).toBe('a');
  await clock.run(slow);
  expect(client.servers[0]).toBe('b');
});

it('returns less and less often to a near node that fails', async () => {
  const { clock, states, subscribe } = clientOf([far, { ...near, failsStreams: true }]);
  await subscribe();
  for (let minute = 0; minute < 30; minute += 1) {
    await clock.pass(60_000);
    await vi.dynamicImportSettled();
  }
  expect(states.filter((state) => state === 'reconnecting b')).toHaveLength(3);
  expect(states.at(-1)).toBe('connected a');
});
