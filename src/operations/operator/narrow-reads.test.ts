import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { MemoryStore } from '../../../test/testkit/store/memory-store.js';
import { partitions } from '../../chat/tables/partitions.js';
import { tables } from '../../chat/tables/tables.js';
import { MomentReader } from '../../data/store-io/moment-reader.js';
import type { Moment } from '../../storage/kv/moment.js';
import { withNarrowReads } from './narrow-reads.js';

it('returns the same pages from much smaller ranges', async () => {
  const store = new MemoryStore();
  for (let i = 0; i < 12; i += 1) {
    const id =
      ['', 'g', 'gA'][i % 3]?.concat(createHash('sha256').update(String(i)).digest('base64url')) ?? '';
    const writes = Array.from({ length: 100 + i }, (_, seq) => ({
      type: 'put' as const,
      key: tables.message.key(id, seq),
      value: Uint8Array.of(seq),
    }));
    await store.commit({ checks: [], writes });
  }
  const readAll = async (wrap: (moment: Moment) => Moment) => {
    let counted = 0;
    const moment = wrap({
      count: async (range) => store.count(range),
      close: async () => store.close(),
      read: async (requests) => {
        for (const request of requests) if ('start' in request) counted += await store.count(request);
        return store.read(requests);
      },
    });
    const pages = [];
    for await (const page of new MomentReader(moment, async () => Promise.resolve(), 7).pages(
      partitions.conversation.all(),
    ))
      pages.push(page);
    return { pages, counted };
  };
  const [plain, narrow] = [await readAll((moment) => moment), await readAll(withNarrowReads)];
  expect(narrow.pages).toEqual(plain.pages);
  expect(narrow.counted).toBeLessThan(plain.counted / 4);
});
