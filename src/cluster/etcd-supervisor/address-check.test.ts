import { expect, it } from 'vitest';
import { addressLost, checkAddresses } from './address-check.js';
import type { FolderRecord } from './node-folder.js';
import type { Peers } from './peers.js';

const before = { a: 'a.test:1', b: 'b.test:1', c: 'c.test:1' };
const after = { ...before, b: 'new.test:1' };
const ignore = (): void => undefined;

/** The folder of b, and a start of it at `address`. The members at the addresses in `up` list `members`. */
function folderOf(peers: Peers = before) {
  const folder = {
    path: '/data/b',
    record: { nodeId: 'b', memberId: 'b', clusterId: 'one', peers } as FolderRecord,
    noteMove: (change: Partial<FolderRecord>) => {
      folder.record = { ...folder.record, ...change };
      return Promise.resolve();
    },
  };
  const start = async (address: string, members: Peers, up: readonly string[]) => {
    const view = {
      clusterId: 'one',
      members: Object.entries(members).map(([id, at]) => ({
        id,
        name: id,
        address: at,
        urls: [],
        learner: false,
        started: true,
      })),
    };
    return checkAddresses({
      folder,
      configured: { b: address },
      client: { cluster: (at) => Promise.resolve(up.includes(at) ? view : undefined) },
      logger: { debug: ignore, info: ignore, warn: ignore, error: ignore },
    });
  };
  return { folder, start };
}

it('starts at a new address beside a majority only once the cluster has been told', async () => {
  const { start } = folderOf();
  await expect(start(after.b, before, [before.a, before.c])).rejects.toThrow('node move b new.test:1');
  expect(await start(after.b, after, [before.a, before.c])).toBe(true);
  // It is not taken for an old copy afterwards, whoever responds.
  expect(await start(after.b, after, [before.a])).toBe(true);
});

it('lets no copy start while the node runs at its old or its new address', async () => {
  for (const members of [before, after])
    await expect(folderOf().start(after.b, members, Object.values(before))).rejects.toThrow(
      /already running|old copy/,
    );
  await expect(folderOf().start(after.b, after, Object.values(after))).rejects.toThrow('old copy');
});

it('accepts no move of which only a minority knows', async () => {
  await expect(folderOf().start(after.b, after, [before.a])).rejects.toThrow('old copy');
});

it('forgives a start at the old address, but never runs there again', async () => {
  const { start } = folderOf();
  await expect(start(before.b, after, [before.a, before.c])).rejects.toThrow('b has moved to new.test:1');
  await expect(start(before.b, before, [])).rejects.toThrow('b has moved to new.test:1');
  expect(await start(after.b, after, [])).toBe(false);
  expect(await start(after.b, after, [before.a, before.c])).toBe(true);
});

it('lets the only member move by itself, unless its original runs', async () => {
  const alone = { b: before.b };
  await expect(folderOf(alone).start(after.b, alone, [before.b])).rejects.toThrow('already running');
  expect(await folderOf(alone).start(after.b, alone, [])).toBe(true);
});

it('names the remedy for a machine that has lost its address', () => {
  expect(addressLost(folderOf().folder.record, '10.0.0.2').message).toContain('node move b NEW_ADDRESS');
  expect(addressLost(folderOf({ b: before.b }).folder.record, '10.0.0.2').message).not.toContain('node move');
});
