import { limits } from '../../storage/kv/limits.js';
import type { Moment } from '../../storage/kv/moment.js';
import type { Entry, Key, KeyRange } from '../../storage/kv/store.js';

/** Bytes of a key up to the third, second and first character of its partition's random id. */
const prefixLengths = [7, 6, 5];

/**
 * Reads a page from the keys near its start first. etcd counts all keys of a range, whatever the limit, so paging through
 * a large range would take quadratic time in the member that also serves the chat.
 */
export function withNarrowReads(moment: Moment): Moment {
  return {
    count: async (range) => moment.count(range),
    close: async () => moment.close(),
    async read(requests) {
      const [range] = requests;
      if (!range || requests.length > 1 || 'key' in range || range.reverse) return moment.read(requests);
      const { limit = limits.readEntries } = range;
      const entries: Entry[] = [];
      let [start, revision] = [range.start, 0];
      for (const end of [...nearEnds(range), range.end]) {
        const part = await moment.read([{ start, end, limit: limit - entries.length }]);
        entries.push(...(part.results[0] ?? []));
        [start, revision] = [end, part.revision];
        if (entries.length === limit) break;
      }
      return { revision, results: [entries] };
    },
  };
}

/** Ascending, and inside the range. */
function nearEnds({ start, end }: KeyRange): Key[] {
  return prefixLengths
    .flatMap((length) => {
      const last = start[length - 1] ?? 0xff;
      return last === 0xff ? [] : [Uint8Array.of(...start.subarray(0, length - 1), last + 1)];
    })
    .filter((near) => Buffer.compare(near, end) < 0);
}
