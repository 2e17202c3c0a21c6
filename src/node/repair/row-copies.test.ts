import { expect, it, onTestFinished, vi } from 'vitest';
import { CheckRowsResponseSchema } from '../../api/holdfast/internal/v1/node_pb.js';
import { encodeBinary } from '../../platform/protobuf/binary.js';
import { DamagedValue } from '../../storage/kv/damaged-value.js';
import type { NodeAddress } from '../peers/node-client.js';
import { RowCopies } from './row-copies.js';

const request = { key: Buffer.from('a') };
const digest = Buffer.from('digest');
const responses = {
  intact: { digest },
  different: { digest: Buffer.from('other') },
  damaged: { hasDamage: true },
  damagedElsewhere: { digest, hasDamage: true },
  down: undefined,
};
type Peer = keyof typeof responses;

function nodeBeside(peers: readonly Peer[]) {
  const repair = vi.fn(async () => Promise.resolve());
  const read = vi.fn().mockRejectedValue(new DamagedValue());
  const ask = async (_: unknown, { nodeId }: NodeAddress) => {
    const response = responses[nodeId as Peer];
    if (!response) throw new Error('down');
    return Promise.resolve(encodeBinary(CheckRowsResponseSchema, response));
  };
  const copies = new RowCopies({
    nodeId: 'own',
    calls: { ask },
    voters: () => ['own', ...peers],
    addressOf: (nodeId) => ({ nodeId }) as NodeAddress,
    repair,
  });
  copies.start({ read, digest: read });
  onTestFinished(async () => copies.close());
  return { copies, damaged: copies.damaged, repair, read };
}

it.each<{ peers: Peer[]; repairs: boolean; redirects: boolean }>([
  { peers: ['intact', 'intact'], repairs: true, redirects: true },
  { peers: ['intact', 'intact', 'intact', 'down'], repairs: true, redirects: true },
  { peers: ['intact'], repairs: false, redirects: true },
  { peers: ['intact', 'down'], repairs: false, redirects: true },
  { peers: ['intact', 'damagedElsewhere'], repairs: false, redirects: true },
  { peers: ['damaged', 'damaged'], repairs: false, redirects: false },
  { peers: [], repairs: false, redirects: false },
])(
  'beside $peers: repairs $repairs, sends clients away $redirects',
  async ({ peers, repairs, redirects }) => {
    const { damaged, repair } = nodeBeside(peers);
    damaged.note(request);
    await damaged.review();
    expect(repair.mock.calls.length > 0).toBe(repairs);
    expect(damaged.note(request)).toBe(redirects);
    expect(damaged.conditions).toMatchObject([{ id: 'RECORD_DAMAGED', severity: 'critical' }]);
  },
);

it('needs no repair once the row has been replaced', async () => {
  const { damaged, repair, read } = nodeBeside(['intact', 'intact']);
  damaged.note(request);
  read.mockResolvedValue({});
  await damaged.review();
  expect(repair).not.toHaveBeenCalled();
  expect(damaged.conditions).toEqual([]);
});

it.each<[Peer[], boolean]>([
  [['different', 'down', 'intact'], true],
  [['different', 'down', 'damaged'], false],
  [[], true],
])('a read beside %j is confirmed: %s', async (peers, isConfirmed) => {
  expect(await nodeBeside(peers).copies.confirm([request], 1, digest)).toBe(isConfirmed);
});
