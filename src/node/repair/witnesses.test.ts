import { pino } from 'pino';
import { expect, it, onTestFinished, vi } from 'vitest';
import { temporaryFolder } from '../../../test/testkit/temporary-folder.js';
import { WitnessResponseSchema } from '../../api/holdfast/internal/v1/node_pb.js';
import type { MemberStatus } from '../../cluster/etcd-supervisor/member-status.js';
import { encodeBinary } from '../../platform/protobuf/binary.js';
import type { LogSummary } from '../../storage/etcd-files/log-check.js';
import type { NodeAddress, NodeClient } from '../peers/node-client.js';
import { standings } from './testimony.js';
import { writeWitnessRecord } from './witness-record.js';
import { Witnesses } from './witnesses.js';

it.each([
  [true, 1],
  [false, 0],
])('a working node stops on the word of a caller that is proven: %s', async (isProven, stops) => {
  const condemn = vi.fn(() => Promise.resolve());
  const member = { memberId: 'a', hasLeader: true, appliedIndex: 5, term: 1 } as MemberStatus;
  const witnesses = new Witnesses({
    nodeFolder: await temporaryFolder(),
    condemn,
    logger: pino({ level: 'silent' }),
    calls: {} as NodeClient,
    addresses: () => [],
    contacts: () => undefined,
    jobObserver: undefined,
    memberRuns: () => Promise.resolve(true),
    member: () => member,
  });
  await witnesses.consult(
    { memberId: 'a', commitIndex: 5, endIndex: 5, spans: [] } as unknown as LogSummary,
    5,
  );
  const progress = { memberId: 'b', starts: 1, startId: 'b', index: 5 };
  const testimony = { progress, startIndex: 5, standing: standings.leads, spans: [] };
  const ask = async (seen?: object) =>
    witnesses.respond('beta', JSON.stringify({ ...testimony, seen }), () => Promise.resolve(isProven));
  const own = (JSON.parse(await ask()) as { progress: object }).progress;
  await ask({ ...own, index: 1_000 });
  expect(condemn).toHaveBeenCalledTimes(stops);
  await witnesses.close();
});

it('a starting node reaches an old copy with a retired secret, but neither trusts it nor shows its token', async () => {
  const nodeFolder = await temporaryFolder();
  const pair = (secret: string) => ({ secret, commitSecret: `${secret} key` });
  const contacts = {
    clusterId: 'c',
    members: [],
    records: {},
    secrets: [pair('new')],
    retired: [pair('old')],
  };
  await writeWitnessRecord(nodeFolder, { spans: [], seen: {}, contacts });
  const progress = { memberId: 'a', starts: 9, startId: 'later', index: 1_000 };
  const accusation = { progress, startIndex: 5, standing: standings.leads, spans: [], seen: progress };
  const accepted: NodeAddress[] = [];
  const ask: NodeClient['ask'] = async (_, node) => {
    if (node.secret !== 'old') throw new Error('refused');
    accepted.push(node);
    return Promise.resolve(encodeBinary(WitnessResponseSchema, { testimony: JSON.stringify(accusation) }));
  };
  const condemn = vi.fn(() => Promise.resolve());
  const witnesses = new Witnesses({
    nodeFolder,
    condemn,
    logger: pino({ level: 'silent' }),
    calls: { ask },
    contacts: () => undefined,
    member: () => undefined,
    jobObserver: undefined,
    addresses: () => [{ nodeId: 'b', secret: 'new', pskSecret: 'new key', processToken: 't' } as NodeAddress],
    memberRuns: () => Promise.resolve(true),
  });
  await witnesses.load();
  await witnesses.consult(
    { memberId: 'a', commitIndex: 5, endIndex: 5, spans: [] } as unknown as LogSummary,
    5,
  );
  expect(accepted).toEqual([{ nodeId: 'b', secret: 'old', pskSecret: 'old key' }]);
  expect(condemn).not.toHaveBeenCalled();
  await witnesses.close();
});

it('a starting node says where its log ends, and waits for a node that is still checking its files', async () => {
  const nodeFolder = await temporaryFolder();
  const members = ['a', 'b', 'c'].map((name) => ({
    id: name,
    name,
    address: '',
    learner: false,
    started: true,
    tls: true,
  }));
  const contacts = { clusterId: 'c', members, records: {}, secrets: [] };
  await writeWitnessRecord(nodeFolder, { spans: [], seen: {}, contacts });
  const told: unknown[] = [];
  const ask: NodeClient['ask'] = async () => {
    told.push(JSON.parse(witnesses.testify('b')));
    return Promise.resolve(encodeBinary(WitnessResponseSchema, { preparing: told.length <= 4 }));
  };
  const witnesses = new Witnesses({
    nodeFolder,
    condemn: vi.fn(),
    logger: pino({ level: 'silent' }),
    calls: { ask },
    contacts: () => undefined,
    member: () => undefined,
    jobObserver: undefined,
    addresses: () => ['b', 'c'].map((nodeId) => ({ nodeId, sender: 'a' }) as NodeAddress),
    memberRuns: () => Promise.resolve(false),
  });
  await witnesses.load();
  const spans = [{ term: 3, first: 1, last: 7 }];
  await witnesses.consult({ problem: undefined, memberId: 'a', commitIndex: 5, endIndex: 7, spans }, 5);
  expect(told).toMatchObject(Array(6).fill({ startTerm: 3, startIndex: 7, isWaiting: true }));
  expect(JSON.parse(witnesses.testify('b'))).toMatchObject({ isWaiting: false });
  await witnesses.close();
});

it('leaves an exchange to a node with a lower id, for as long as that one asks', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const asked: string[] = [];
  const ask: NodeClient['ask'] = async (_, { nodeId }) => {
    asked.push(nodeId);
    return Promise.resolve(Buffer.alloc(0));
  };
  const witnesses = new Witnesses({
    nodeFolder: await temporaryFolder(),
    condemn: vi.fn(),
    logger: pino({ level: 'silent' }),
    calls: { ask },
    contacts: () => undefined,
    jobObserver: undefined,
    addresses: () => ['a', 'c'].map((nodeId) => ({ nodeId, sender: 'b' }) as NodeAddress),
    memberRuns: () => Promise.resolve(true),
    member: () => ({ memberId: 'b', hasLeader: true, appliedIndex: 0, term: 1 }) as MemberStatus,
  });
  onTestFinished(async () => witnesses.close());
  const nextRound = async (): Promise<string[]> => {
    asked.length = 0;
    while (asked.length === 0) await vi.advanceTimersByTimeAsync(100);
    return [...asked];
  };
  witnesses.start();
  expect(await nextRound()).toEqual(['a', 'c']);
  for (const id of ['a', 'c']) {
    const progress = { memberId: id, starts: 1, startId: id, index: 0 };
    const testimony = JSON.stringify({ progress, startIndex: 0, standing: standings.follows, spans: [] });
    await witnesses.respond(id, testimony, () => Promise.resolve(true));
  }
  expect(await nextRound()).toEqual(['c']);
  expect(await nextRound()).toEqual(['a', 'c']);
});
