import type { DescMethod } from '@bufbuild/protobuf';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { AdminService } from '../api/holdfast/v1/admin_pb.js';
import { ClusterService } from '../api/holdfast/v1/cluster_pb.js';
import { ConversationService } from '../api/holdfast/v1/conversation_pb.js';
import { MessageService } from '../api/holdfast/v1/message_pb.js';
import { routes } from './routes.js';
import { policyLookup } from '../rpc/route.js';
import { Admission } from '../rpc/limits/admission.js';

const { sendMessage, listMessages, searchMessages, signalTyping, subscribe } = MessageService.method;
const { markRead } = ConversationService.method;
const policyOf = policyLookup(routes);
const mix: DescMethod[] = [sendMessage, signalTyping, markRead, listMessages];

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A node whose store finishes `perStep` calls every 20 ms, in order, and each after `latency` at the earliest. */
class SimulatedNode {
  now = 0;
  perStep = 20;
  latency = 0;
  roundTrip = 0;
  succeeds = true;
  lastDuration = 0;
  readonly queue: { method: DescMethod; began: number; isTimed: boolean }[] = [];
  readonly refused = new Set<DescMethod>();
  readonly changes: boolean[] = [];
  private calls = 0;
  private readonly admission = new Admission({
    target: 200,
    elapsed: () => this.now,
    roundTrip: () => this.roundTrip,
    onChange: (overloaded) => this.changes.push(overloaded),
  });

  static warm(): SimulatedNode {
    return new SimulatedNode().run(11, 4);
  }

  admits(method: DescMethod, authorization = 'ann', clientMessageId = '', operator?: string): boolean {
    try {
      const began = this.admission.admit(policyOf(method), { authorization, operator }, { clientMessageId });
      // Typing and read marks load the store although they aren't timed.
      if (mix.includes(method)) this.queue.push({ method, began: this.now, isTimed: began !== undefined });
      return true;
    } catch {
      this.refused.add(method);
      return false;
    }
  }

  /** `arrivals`: in each step. `lag`: how long the event loop is busy before them. */
  run(
    seconds: number,
    arrivals: number,
    { methods = mix, logins = 99_991, lag = 0, maxInFlight = Infinity } = {},
  ): this {
    for (const end = this.now + 1_000 * seconds; this.now < end;) {
      this.now += lag;
      for (let i = 0; i < arrivals && this.queue.length < maxInFlight; i += 1, this.calls += 1)
        this.admits(methods[this.calls % methods.length] ?? sendMessage, `login ${this.calls % logins}`);
      this.now += 20;
      this.finish(this.perStep);
      vi.advanceTimersByTime(20);
    }
    return this;
  }

  finish(count: number): void {
    for (const { method, began, isTimed } of this.queue.slice(0, count)) {
      if (began + this.latency > this.now) return;
      this.queue.shift();
      this.lastDuration = this.now - began;
      if (isTimed) this.admission.finish(policyOf(method), began, this.succeeds);
    }
  }
}

test('at twice its capacity, a node keeps the delay short, accepts every send, and recovers', () => {
  const node = SimulatedNode.warm().run(8, 40);
  node.refused.clear();
  node.run(20, 40);
  expect(node.lastDuration).toBeLessThan(450);
  expect(node.refused).toContain(signalTyping);
  expect(node.refused).not.toContain(sendMessage);
  expect(node.run(4, 16).changes).toEqual([true, false]);
});

test('a small node with 60 people at twice its capacity refuses within seconds, and recovers', () => {
  const node = Object.assign(SimulatedNode.warm(), { perStep: 0 });
  /** The node finishes one call in 160 ms. */
  const run = (seconds: number, factor: number) => {
    for (const end = node.now + 1_000 * seconds; node.now < end;)
      node.run(0.02, factor, { logins: 60 }).run(0.14, 0).finish(1);
  };
  run(7, 2);
  expect(node.changes).toEqual([true]);
  expect(node.refused).toContain(signalTyping);
  run(20, 2);
  expect(node.queue.length).toBeLessThan(20);
  Object.assign(node, { perStep: 1 }).run(4, 0);
  expect(node.changes).toEqual([true, false]);
});

test('sends alone are bounded too', () => {
  const node = SimulatedNode.warm().run(20, 40, { methods: [sendMessage] });
  expect(node.lastDuration).toBeLessThan(650);
});

test('the longer the event loop lags, the more is refused, but nothing of monitors and operators', () => {
  const node = SimulatedNode.warm().run(4, 16, { lag: 100 });
  const after = (milliseconds: number) => {
    node.now += milliseconds;
    return mix.filter((method) => !node.admits(method)).map(({ name }) => name);
  };
  expect(after(0)).toEqual([]);
  expect(after(46)).toEqual(['SignalTyping']);
  expect(after(10)).toEqual(['SignalTyping', 'MarkRead']);
  expect(after(1_000)).toEqual(['SignalTyping', 'MarkRead', 'ListMessages']);
  expect([...ClusterService.methods, ...AdminService.methods].every((one) => node.admits(one))).toBe(true);
  expect(node.admits(listMessages, '', '', 'root')).toBe(true);
});

test('a storm of subscriptions is admitted a few at a time', () => {
  const node = SimulatedNode.warm().run(8, 40);
  const storm = () => Array.from({ length: 100 }).filter(() => node.admits(subscribe)).length;
  expect(storm()).toBe(10);
  node.run(0.5, 40);
  expect(storm()).toBe(10);
});

test('no send overtakes a refused one of its login, until that is repeated or given up', () => {
  const node = SimulatedNode.warm().run(3, 40, { methods: [sendMessage] });
  const send = (login: string, id: string) => node.admits(sendMessage, login, id);
  expect([send('ann', '1'), send('ben', '1')]).toEqual([false, false]);
  node.finish(Infinity);
  expect([send('ann', '2'), send('ben', '2'), send('cat', '2')]).toEqual([false, false, true]);
  expect([send('ann', '1'), send('ann', '2')]).toEqual([true, true]);
  node.run(2, 1);
  expect(send('ben', '2')).toBe(true);
});

test('an overloaded node that loses the majority lets calls find that out', () => {
  const node = SimulatedNode.warm().run(8, 40);
  Object.assign(node, { succeeds: false, latency: 4_500 }).run(2.5, 40);
  expect(node.changes).toEqual([true, false]);
  expect(node.run(10, 40).changes).toEqual([true, false]);
});

test.each<[string, (node: SimulatedNode) => unknown]>([
  ['a pause', (node) => node.run(1, 2_000, { lag: 30_000 })],
  ['an election', (node) => Object.assign(node, { perStep: 0 }).run(4, 12)],
  ['100 ms between nodes', (node) => Object.assign(node, { roundTrip: 100, latency: 800 }).run(20, 16)],
  [
    'a slow search',
    (node) => Object.assign(node, { latency: 5_000 }).run(20, 16, { methods: [searchMessages] }),
  ],
  ['a slow machine with 64 people', (node) => node.run(20, 64, { lag: 400, logins: 64, maxInFlight: 64 })],
  [
    '256 senders who wait',
    (node) => node.run(20, 256, { lag: 400, methods: [sendMessage], maxInFlight: 256 }),
  ],
  [
    'a slow store with 64 people who wait',
    (node) => Object.assign(node, { latency: 2_000, perStep: 1 }).run(30, 1, { logins: 64, maxInFlight: 64 }),
  ],
  ['the burst of one login', (node) => node.run(5, 1_000, { logins: 1, maxInFlight: 1_000 })],
])('%s is no overload', (_, disturb) => {
  const node = SimulatedNode.warm();
  disturb(node);
  Object.assign(node, { perStep: 100, latency: 0 }).run(0.6, 0).run(3, 12);
  expect(node.changes).toEqual([]);
  expect(node.refused.size).toBe(0);
});

test('a cold start is no overload', () => {
  expect(new SimulatedNode().run(9, 16, { lag: 200 }).run(5, 16).changes).toEqual([]);
});

test('an idle node has no timer', () => {
  SimulatedNode.warm().run(1, 0);
  expect(vi.getTimerCount()).toBe(0);
});
