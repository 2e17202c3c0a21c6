import { pino } from 'pino';
import { expect, it, onTestFinished, vi } from 'vitest';
import { temporaryFolder } from '../../../test/testkit/temporary-folder.js';
import type { MemberStatus } from '../../cluster/etcd-supervisor/member-status.js';
import type { LogSummary } from '../../storage/etcd-files/log-check.js';
import type { NodeClient } from '../peers/node-client.js';
import { SelfRepair, type SelfRepairDependencies } from './self-repair.js';
import { standings } from './testimony.js';
import { writeWitnessRecord } from './witness-record.js';
import { Witnesses } from './witnesses.js';

function repairOf(record: object, witnesses?: Witnesses): SelfRepair {
  const folder = { record: { peers: {}, ...record }, path: 'missing', hasData: false };
  const engine = { folder, divergence: { disputedBy: [] } };
  return new SelfRepair({ engine, witnesses } as unknown as SelfRepairDependencies);
}

it('joins again if the members have changed meanwhile', async () => {
  const exit = { status: 1, signal: null, reason: 'error validating peerURLs {}: member count is unequal' };
  const joined = repairOf({ origin: { command: 'join' } });
  expect(await joined.inspect(exit, true)).toMatchObject({ code: 'MEMBERS_CHANGED' });
  expect(await joined.inspect({ ...exit, reason: 'permission denied' }, true)).toBeUndefined();
  expect(await repairOf({}).inspect(exit, true)).toBeUndefined();
});

it.each([
  [true, /with an old copy of its data folder\. b detected/],
  [false, /with a missing or damaged witness\.json/],
])('claims an old copy only of a folder that has its record: %s', async (hasRecord, message) => {
  const nodeFolder = await temporaryFolder();
  const own = { memberId: 'a', starts: 1, startId: 'first', index: 5 };
  if (hasRecord) await writeWitnessRecord(nodeFolder, { own, spans: [], seen: {} });
  const witnesses = new Witnesses({
    nodeFolder,
    condemn: vi.fn(),
    logger: pino({ level: 'silent' }),
    jobObserver: undefined,
    calls: {} as NodeClient,
    addresses: () => [],
    contacts: () => undefined,
    memberRuns: () => Promise.resolve(true),
    member: () => ({ memberId: 'a', hasLeader: true, appliedIndex: 5, term: 1 }) as MemberStatus,
  });
  onTestFinished(async () => witnesses.close());
  await witnesses.load();
  const log = { memberId: 'a', commitIndex: 5, endIndex: 5, spans: [] };
  await witnesses.consult(log as unknown as LogSummary, 5);
  for (const id of ['b', 'c']) {
    const testimony = { progress: { ...own, memberId: id }, startIndex: 5, standing: standings.leads };
    const seen = { ...own, starts: 7, startId: 'later' };
    await witnesses.respond(id, JSON.stringify({ ...testimony, spans: [], seen }), () =>
      Promise.resolve(true),
    );
  }
  expect(repairOf({ nodeId: 'a' }, witnesses).conditions[0]?.message).toMatch(message);
});
