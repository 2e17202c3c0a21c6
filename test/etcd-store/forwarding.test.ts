import { describe, expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { batchLimits } from '../../src/storage/etcd/budgets.js';
import { ForwardSupervisor } from '../../src/storage/etcd/forward-supervisor.js';
import { Forwarding } from '../../src/storage/etcd/forwarding.js';
import { bytes, put, range } from '../../src/storage/kv/contract/fixture.js';
import { StoreError } from '../../src/storage/kv/store-error.js';
import type { Commit, CommitResult } from '../../src/storage/kv/store.js';
import { commitSecret, CommitWire } from '../testkit/network/commit-wire.js';

const commit: Commit = { checks: [], writes: [put('a', '1')] };

/** What a node was asked to commit; each has to be answered. */
class Asked {
  readonly commits: Commit[] = [];
  readonly expiries: number[] = [];
  private readonly answers: ((outcome: CommitResult | StoreError) => void)[] = [];

  readonly take = (one: Commit, expires: number): Promise<CommitResult> => {
    this.commits.push(one);
    this.expiries.push(expires);
    return new Promise((resolve, reject) => {
      this.answers.push((outcome) => {
        if (outcome instanceof StoreError) reject(outcome);
        else resolve(outcome);
      });
    });
  };

  /** The oldest one that waits. */
  answer(outcome: CommitResult | StoreError): void {
    this.answers.shift()?.(outcome);
  }
}

const endless = { expires: performance.now() + 600_000, signal: new AbortController().signal };

async function open(secrets?: ConstructorParameters<typeof CommitWire>[1]) {
  const there = new Asked();
  const wire = new CommitWire(there.take, secrets);
  if (!secrets) await eventually('commits are taken', () => wire.line.taking);
  return { there, wire, line: wire.line };
}

/** A node with a line to the leader's. Its own member acknowledges everything with revision 7. */
async function openNode() {
  const { there, wire, line } = await open();
  const here: Commit[] = [];
  const controllers: AbortController[] = [];
  const group = {
    submit: (one: Commit) => {
      here.push(one);
      return Promise.resolve({ ok: true as const, revision: 7 });
    },
  };
  const leader = {
    begin: () => {
      const controller = new AbortController();
      controllers.push(controller);
      const abort = () => controller.abort('given up');
      return { signal: controller.signal, abort, answered: () => undefined, end: () => undefined };
    },
  };
  const node = new Forwarding(line, group, new ForwardSupervisor(leader));
  return { there, wire, here, node, loseLeader: () => controllers.at(-1)?.abort('the leader has changed') };
}

describe('a stream of commits between two nodes', () => {
  it('carries every kind of check and write, and each outcome', async () => {
    const { there, line } = await open();
    const all: Commit = {
      checks: [
        { key: bytes('absent'), revision: null },
        { key: bytes('held'), revision: 2 ** 40 },
      ],
      writes: [
        put('key', 'value'),
        put('empty', ''),
        { type: 'delete', key: bytes('gone') },
        { type: 'deleteRange', ...range('r', 's') },
      ],
    };
    const outcomes = [all, commit, commit].map((one) => line.commit(one, endless));
    await eventually('all have arrived', () => there.commits.length === 3);
    expect(JSON.stringify(there.commits[0])).toBe(JSON.stringify({ checks: all.checks, writes: all.writes }));
    there.answer({ ok: true, revision: 2 ** 40 });
    there.answer({ ok: false });
    there.answer(new StoreError('OUT_OF_SPACE', 'no room'));
    expect(await outcomes[0]).toEqual({ ok: true, revision: 2 ** 40 });
    expect(await outcomes[1]).toEqual({ ok: false });
    await expect(outcomes[2]).rejects.toMatchObject({ code: 'OUT_OF_SPACE', message: 'no room' });
  });

  it('sends what is asked in one turn of the event loop in one message', async () => {
    const { there, wire, line } = await open();
    const before = wire.said.length;
    const outcomes = [1, 2, 3].map(() => line.commit(commit, endless));
    await eventually('all have arrived', () => there.commits.length === 3);
    expect(wire.said.length).toBe(before + 1);
    for (const _ of outcomes) there.answer({ ok: false, revision: 7 });
    expect(await Promise.all(outcomes)).toEqual(Array(3).fill({ ok: false, revision: 7 }));
    expect(wire.said.length).toBe(before + 2);
  });

  it.each([
    { giver: commitSecret, taker: 'of another cluster' },
    { giver: 'of another cluster', taker: commitSecret },
  ])('opens only between nodes that know the secret ($giver, $taker)', async (secrets) => {
    const { there, wire, line } = await open(secrets);
    await eventually('it has ended', () => wire.outcome !== undefined);
    expect(line.taking).toBe(false);
    await expect(line.commit(commit, endless)).rejects.toMatchObject({ code: 'UNAVAILABLE' });
    expect(there.commits).toEqual([]);
  });

  it('takes nothing from who can not prove that it knows the secret, and never shows it', async () => {
    const { there, wire } = await open();
    expect(Buffer.concat(wire.said).includes(commitSecret)).toBe(false);
    // What one has listened to opens no other stream.
    const [hello, proof] = wire.said.filter((_, i) => i !== 1);
    const other = new CommitWire(there.take);
    onTestFinished(() => other.cancel());
    other.hold({ answers: true });
    expect(() => {
      other.taker.take(hello ?? Buffer.alloc(0));
      other.taker.take(proof ?? Buffer.alloc(0));
    }).toThrow(expect.objectContaining({ reason: 'TOKEN_MALFORMED' }));
  });
});

describe("a node that hands its commits to the leader's", () => {
  it('commits by itself what that node has certainly not applied, and what is large', async () => {
    const { there, here, node } = await openNode();
    for (const code of ['UNAVAILABLE', 'CLOSED'] as const) {
      const outcome = node.submit(commit);
      await eventually('it has arrived', () => there.commits.length > here.length);
      there.answer(new StoreError(code, 'not now'));
      expect(await outcome).toEqual({ ok: true, revision: 7 });
    }
    expect(here).toEqual([commit, commit]);
    const value = Buffer.alloc(batchLimits.forwarded);
    const large: Commit = { checks: [], writes: [{ type: 'put', key: bytes('large'), value }] };
    expect(await node.submit(large)).toEqual({ ok: true, revision: 7 });
    expect(there.commits).toHaveLength(2);
  });

  it.each(['its answer', 'the request'])(
    'never repeats a commit whose outcome is unknown since %s is lost with the connection',
    async (lost) => {
      const { there, wire, here, node } = await openNode();
      wire.hold(lost === 'the request' ? { requests: true } : { answers: true });
      const outcome = expect(node.submit(commit)).rejects.toMatchObject({ code: 'UNKNOWN_OUTCOME' });
      if (lost === 'its answer') {
        await eventually('it has arrived', () => there.commits.length === 1);
        there.answer({ ok: true, revision: 5 });
      } else await eventually('it is on its way', () => wire.said.length >= 4);
      wire.cut();
      await outcome;
      expect(here).toEqual([]);
      // From now on, the node commits by itself.
      expect(await node.submit(commit)).toEqual({ ok: true, revision: 7 });
    },
  );

  it('says until when its commits may be begun, in the time of the other node', async () => {
    const { there, line } = await open();
    const expires = performance.now() + 3_000;
    const outcome = line.commit(commit, { ...endless, expires });
    await eventually('it has arrived', () => there.commits.length === 1);
    const [told = NaN] = there.expiries;
    // Sooner by the time that the last answer was on its way.
    expect(told).toBeLessThanOrEqual(expires);
    expect(told).toBeGreaterThan(expires - 1_000);
    there.answer({ ok: false });
    await outcome;
  });

  it('waits for a node whose store is slow, and not for one whose program hangs', async () => {
    const { there, wire, here, node } = await openNode();
    const slow = wire.line.commit(commit, endless);
    await eventually(
      'it was asked whether it is there, again and again',
      () => wire.said.length >= 4 + 2 * 8,
    );
    there.answer({ ok: true, revision: 5 });
    expect(await slow).toEqual({ ok: true, revision: 5 });
    wire.hold({ requests: true });
    await expect(node.submit(commit)).rejects.toMatchObject({ code: 'UNKNOWN_OUTCOME' });
    expect(await node.submit(commit)).toEqual({ ok: true, revision: 7 });
    expect(here).toHaveLength(1);
  });

  it('gives up what it has handed over when another member leads, with an unknown outcome', async () => {
    const { there, here, node, loseLeader } = await openNode();
    const outcome = expect(node.submit(commit)).rejects.toMatchObject({ code: 'UNKNOWN_OUTCOME' });
    await eventually('it has arrived', () => there.commits.length === 1);
    loseLeader();
    await outcome;
    expect(here).toEqual([]);
    // An answer that comes after all changes nothing.
    there.answer({ ok: true, revision: 5 });
    await node.drain();
  });

  it('hands over nothing more while the other node does not answer', async () => {
    const { there, here, node, wire, loseLeader } = await openNode();
    const first = expect(node.submit(commit)).rejects.toMatchObject({ code: 'UNKNOWN_OUTCOME' });
    await eventually('it has arrived', () => there.commits.length === 1);
    wire.hold({ answers: true });
    await eventually('it counts as hanging', () => !wire.line.taking);
    expect(await node.submit(commit)).toEqual({ ok: true, revision: 7 });
    // Nor when the one that it has was given up.
    loseLeader();
    await first;
    expect(await node.submit(commit)).toEqual({ ok: true, revision: 7 });
    expect(here).toHaveLength(2);
    there.answer({ ok: true, revision: 5 });
    wire.hold();
    await eventually('it answers again', () => wire.line.taking);
  });

  it('gets every answer of a node that leaves, and then commits by itself', async () => {
    const { there, wire, here, node } = await openNode();
    const first = node.submit(commit);
    await eventually('it has arrived', () => there.commits.length === 1);
    wire.hold({ answers: true });
    wire.taker.leave();
    // The node has not been told yet: what it hands over now is refused, and it does it by itself.
    const second = node.submit(commit);
    await eventually('it is refused', () => wire.said.length >= 7);
    wire.hold();
    expect(await second).toEqual({ ok: true, revision: 7 });
    expect(await node.submit(commit)).toEqual({ ok: true, revision: 7 });
    expect(wire.outcome).toBeUndefined();
    there.answer({ ok: true, revision: 5 });
    expect(await first).toEqual({ ok: true, revision: 5 });
    await eventually('the stream has ended', () => wire.outcome !== undefined);
    expect(wire.outcome?.error).toBeUndefined();
    expect(here).toHaveLength(2);
    expect(there.commits).toHaveLength(1);
  });
});
