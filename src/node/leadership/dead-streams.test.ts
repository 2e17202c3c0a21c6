import { expect, it } from 'vitest';
import { silentLogger } from '../../../test/testkit/domain/test-chat.js';
import { DeadStreams, type VoterContact } from './dead-streams.js';

const all = (contact: VoterContact) => Array<VoterContact>(4).fill(contact);

/** A member of five. Like etcd, it gives no status between a restart and its next leader. */
function member({ version = '3.5.30', startDuration = 0 } = {}) {
  const state = { now: 0, hasLeader: true, isFresh: false, voters: all('responds'), probes: 0 };
  let restarts: number[] = [];
  const streams = new DeadStreams({
    member: () => (state.isFresh ? undefined : { hasLeader: state.hasLeader, version }),
    probeVoters: () => {
      state.probes += 1;
      return Promise.resolve(state.voters);
    },
    startDuration: () => startDuration,
    restartMember: () => {
      restarts.push(state.now);
      state.isFresh = true;
    },
    now: () => state.now,
    logger: silentLogger,
  });
  /** Returns the seconds after which the member was restarted. */
  const pass = async (seconds: number, hasLeader: boolean, voters: VoterContact[]) => {
    const began = state.now;
    restarts = [];
    Object.assign(state, { hasLeader, voters, isFresh: state.isFresh && !hasLeader });
    for (; state.now < began + seconds * 1_000; state.now += 500) await streams.step();
    return restarts.map((time) => (time - began) / 1_000);
  };
  return { state, pass };
}

it('restarts once in an outage, and not while it catches up afterward', async () => {
  const { pass } = member();
  expect(await pass(300, false, all('silent'))).toEqual([3]);
  expect(await pass(120, false, all('responds'))).toEqual([]);
  expect(await pass(60, true, all('responds'))).toEqual([]);
  expect(await pass(300, false, all('silent'))).toEqual([3]);
});

it('restarts again, with more patience, if the network fails again before an election', async () => {
  const { pass } = member();
  await pass(30, false, all('silent'));
  await pass(1, false, all('responds'));
  expect(await pass(30, false, all('silent'))).toEqual([6]);
});

it.each<[string, VoterContact[], number[]]>([
  ['only the link to the leader is lost', ['silent', 'responds', 'responds', 'responds'], [3]],
  ['a firewall has forgotten the streams', all('responds'), [3]],
  ['most members are stopped', ['down', 'down', 'down', 'responds'], []],
])('without a leader because %s', async (_, voters, restarts) => {
  expect(await member().pass(120, false, voters)).toEqual(restarts);
});

it('neither probes nor restarts while there is a leader', async () => {
  const { state, pass } = member();
  expect(await pass(60, true, ['silent', 'silent', 'responds', 'responds'])).toEqual([]);
  expect(state.probes).toBe(0);
});

it('waits longer if the member is slow to start', async () => {
  expect(await member({ startDuration: 20_000 }).pass(60, false, all('silent'))).toEqual([23]);
});

it.each(['3.4.45', '3.5.37', '3.6.18', '3.7.5'])('leaves etcd %s to its own timeouts', async (version) => {
  expect(await member({ version }).pass(60, false, all('silent'))).toEqual([]);
});
