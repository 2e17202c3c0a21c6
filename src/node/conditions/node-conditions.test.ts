import { expect, it } from 'vitest';
import { ClockState, NodeFault, NodeHealth, NodeRole, SpaceLevel } from '../../api/holdfast/v1/cluster_pb.js';
import { nodeConditions } from './node-conditions.js';

type Fields = Omit<Parameters<typeof nodeConditions>[0], 'id' | '$typeName'>;

const alone = { role: NodeRole.STANDALONE, health: NodeHealth.HEALTHY };

it.each<[Fields, string[]]>([
  [{ diskFreeBytes: 0n, clockState: ClockState.CONFIRMED, space: SpaceLevel.FULL }, []],
  [{ diskFreeBytes: 500_000_000n }, ['DISK_LOW']],
  [{ diskFreeBytes: 100_000_000n }, ['DISK_FULL', 'DISK_LOW']],
  [{ ...alone, space: SpaceLevel.FULL }, ['DISK_FULL', 'DISK_LOW']],
  [{ ...alone, health: NodeHealth.NO_QUORUM }, ['STORE_UNAVAILABLE']],
  [{ fault: NodeFault.DISK_FAILING }, ['DISK_FAILING']],
  [{ clockState: ClockState.UNCONFIRMED }, ['CLOCK_UNCONFIRMED']],
  [{ clockState: ClockState.JUMPED }, ['CLOCK_JUMPED']],
  [{ underReplicatedPacks: 1 }, ['COPIES_MISSING']],
  [{ differingSettings: [{ key: 'url' }] }, ['SETTING_DIFFERS']],
])('finds the conditions in status %#', (fields, ids) => {
  expect(nodeConditions({ ...fields, id: 'beta' }).map(({ id }) => id)).toEqual(ids);
});

it('keeps its message while a wrong clock drifts', () => {
  const at = (clockOffsetMs: bigint) =>
    nodeConditions({ id: 'beta', clockState: ClockState.OUTVOTED, clockOffsetMs });
  expect(at(-70_000n)).toEqual(at(-95_000n));
  expect(at(-70_000n)[0]?.message).toContain('The clock on beta is more than a minute behind');
});
