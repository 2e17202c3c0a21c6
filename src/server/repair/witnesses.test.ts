import { pino } from 'pino';
import { expect, it, vi } from 'vitest';
import { temporaryFolder } from '../../../test/testkit/temporary-folder.js';
import type { MemberStatus } from '../../cluster/etcd-supervisor/member-status.js';
import type { LogSummary } from '../../storage/etcd-files/log-check.js';
import type { NodeClient } from '../peers/node-client.js';
import { standings } from './testimony.js';
import { Witnesses } from './witnesses.js';

it.each([
  [true, 1],
  [false, 0],
])('a working node stops on the word of a caller that is proven: %s', async (isProven, stops) => {
  const condemn = vi.fn(() => Promise.resolve());
  const member = { memberId: 'a', hasLeader: true, appliedIndex: 5, term: 1 } as MemberStatus;
  const witnesses = new Witnesses({
    ...{ nodeFolder: await temporaryFolder(), condemn, logger: pino({ level: 'silent' }) },
    ...{ calls: {} as NodeClient, addresses: () => [], contacts: () => undefined, jobObserver: undefined },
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
