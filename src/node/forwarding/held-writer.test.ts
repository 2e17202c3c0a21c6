// A node's links, streams and router together, on a fake clock. The leader node is `c`, and the standby is `a`.
import { EventEmitter } from 'node:events';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Operation } from '../../chat/writer/forwarding/operation.js';
import type { Outcome, RemoteWriter } from '../../chat/writer/forwarding/remote-writer.js';
import { OperationRouter } from '../../chat/writer/operation-router.js';
import { ForwardingHandler } from './forwarding-handler.js';
import type { Supervise } from './forwarding-writer.js';
import { LeaderLink, type LeaderAddress } from './leader-link.js';
import { WriterLinks } from './writer-links.js';

const commitSecret = 'secret';
const ids = ['a', 'b', 'c'];

const supervise: Supervise = async (request) =>
  request({ expires: performance.now() + 3_000, signal: new AbortController().signal });

class TestNode {
  /** Text and epoch of each operation that was forwarded to this node. */
  readonly received: string[] = [];
  outcome: Promise<Outcome>;
  readonly toLeader: LeaderLink;
  readonly links: WriterLinks;
  private readonly router: OperationRouter;
  /** What waits until the node wakes up; undefined while it runs. */
  private backlog: (() => void)[] | undefined;

  constructor(nodeId: string, nodes: ReadonlyMap<string, TestNode>) {
    this.outcome = Promise.resolve({ status: 'done', result: nodeId });
    const calls = { commits: (to: { nodeId: string }) => nodes.get(to.nodeId)?.accept() as never };
    this.toLeader = new LeaderLink(calls);
    this.links = new WriterLinks({
      nodeId,
      toLeader: this.toLeader,
      toStandby: new LeaderLink(calls),
      peers: () => ids.filter((id) => id !== nodeId),
      addressOf: (id) => ({ nodeId: id, address: id, commitSecret }) as LeaderAddress,
    });
    const log = {
      epoch: 0,
      raiseEpoch: (epoch: number) => void (log.epoch = Math.max(log.epoch, epoch)),
      invalidate: () => undefined,
    };
    const remote = (failed?: readonly RemoteWriter[]) => this.links.writer(supervise, failed);
    this.router = new OperationRouter('channel', log, { remote, options: {} } as never);
  }

  /** Resolves with the node that has written the message, or with `itself`. */
  async send(text: string): Promise<unknown> {
    const operation = { type: 'append', sender: { accountId: 'ann' }, text } as Operation;
    return this.router.route(operation, () => Promise.resolve('itself'));
  }

  hold(): void {
    this.backlog = [];
  }

  wake(): void {
    const { backlog = [] } = this;
    this.backlog = undefined;
    for (const act of backlog) act();
  }

  private accept() {
    const stream = new EventEmitter();
    const handler = new ForwardingHandler(
      {
        commit: () => Promise.resolve({ ok: true, revision: 1 }),
        onOperations: () => this.links.noteForwarded(),
        writer:
          () =>
          async ({ operation, epoch }) => {
            this.received.push(`${'text' in operation ? operation.text : ''} ${epoch}`);
            return { ...(await this.outcome), epoch, revision: 1 };
          },
      },
      commitSecret,
      (bytes) => stream.emit('data', bytes),
    );
    const write = (bytes: Buffer) => {
      const take = () => handler.take(bytes);
      if (this.backlog) this.backlog.push(take);
      else setImmediate(take);
    };
    return Object.assign(stream, { write, end: () => undefined, cancel: () => undefined });
  }
}

async function start() {
  vi.useFakeTimers();
  const nodes = new Map<string, TestNode>();
  const [standby, follower, leader] = ids.map((id) => new TestNode(id, nodes)) as [
    TestNode,
    TestNode,
    TestNode,
  ];
  nodes.set('a', standby).set('b', follower).set('c', leader);
  onTestFinished(() => {
    for (const { links } of nodes.values()) links.close();
    vi.useRealTimers();
  });
  for (const { links } of [standby, follower]) links.follow('c');
  await pass(10);
  return { standby, follower, leader };
}

async function pass(milliseconds: number): Promise<void> {
  await vi.advanceTimersByTimeAsync(milliseconds);
}

/** The result of a call after this time, or `waiting`. */
async function after(milliseconds: number, call: Promise<unknown>): Promise<unknown> {
  await pass(milliseconds);
  return Promise.race([call, Promise.resolve('waiting')]);
}

it('moves waiting sends to the standby after a second, in order and fenced, and never races for the head', async () => {
  const { standby, follower, leader } = await start();
  leader.hold();
  const sends = Promise.all([follower.send('first'), follower.send('second')]);
  expect(await after(900, sends)).toBe('waiting');
  expect(await after(200, sends)).toEqual(['a', 'a']);
  expect(standby.received).toEqual(['first 1', 'second 1']);

  leader.wake();
  await pass(10);
  expect(await after(10, follower.send('third'))).toBe('c');
  expect(leader.received).toEqual(['first 0', 'second 0', 'third 1']);
});

it('keeps the stream to the standby open while the leader node is late', async () => {
  const { follower, leader } = await start();
  leader.hold();
  const send = follower.send('first');
  await pass(990);
  follower.links.follow('c');
  expect(await after(20, send)).toBe('a');
});

it("forwards none of an idle standby's commits to the held leader node", async () => {
  const { standby, follower, leader } = await start();
  leader.hold();
  const send = follower.send('first');
  await pass(900);
  expect(standby.toLeader.taking).toBe(true);
  expect(await after(200, send)).toBe('a');
  expect(standby.toLeader.taking).toBe(false);
  leader.wake();
  expect(standby.toLeader.taking).toBe(true);
});

it('tries the standby if the leader node wakes up and declines, and commits by itself if both decline', async () => {
  const { standby, follower, leader } = await start();
  leader.hold();
  await after(1_100, follower.send('first'));
  leader.outcome = Promise.resolve({ status: 'declined' });
  leader.wake();
  expect(await after(20, follower.send('second'))).toBe('a');
  standby.outcome = leader.outcome;
  expect(await after(20, follower.send('third'))).toBe('itself');
});

it('stays with a leader node that is slow but responds', async () => {
  const { standby, follower, leader } = await start();
  leader.outcome = new Promise((resolve) => setTimeout(resolve, 2_500, { status: 'done', result: 'c' }));
  expect(await after(2_600, follower.send('first'))).toBe('c');
  expect(standby.received).toEqual([]);
});

it('does not blame the leader node for a time in which this node has not run', async () => {
  const { follower, leader } = await start();
  leader.hold();
  const send = follower.send('first');
  await pass(10);
  const clock = vi.spyOn(performance, 'now').mockReturnValue(performance.now() + 2_000);
  await pass(250);
  expect(follower.toLeader.taking).toBe(true);
  leader.wake();
  expect(await after(10, send)).toBe('c');
  clock.mockRestore();
});

it('has no timer running while nothing is forwarded', async () => {
  const { follower } = await start();
  expect(await after(500, follower.send('first'))).toBe('c');
  expect(vi.getTimerCount()).toBe(0);
});
