import { decodeKey } from '../../../storage/kv/key-codec.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { readRecord } from '../../../chat/store-access/optimistic.js';
import { breakGlassTables } from './break-glass-tables.js';

/** Milliseconds for which a vote counts: two rounds of probes that time out. */
export const voteLifetime = 30_000;

/** The nodes that decide whether a provider is down. */
export interface Electorate {
  readonly nodeId: string;
  /** The ids of all voters, including those that are down. */
  voters(): Promise<ReadonlySet<string>>;
}

const singleServer: Electorate = { nodeId: 'single', voters: () => Promise.resolve(new Set(['single'])) };

/** A provider or the directory. */
export type IdentitySource = { readonly probeOutage?: () => Promise<boolean> };

/** Each node stores which providers it finds down. A node without a quorum can neither vote nor count. */
export class OutageVotes {
  constructor(
    private readonly context: Pick<ChatContext, 'store' | 'now'>,
    /** By id. */
    readonly sources: ReadonlyMap<string, IdentitySource>,
    private readonly electorate: Electorate = singleServer,
  ) {}

  /** Probes all sources. Writes nothing while they keep answering. */
  async cast(): Promise<void> {
    const { store, now } = this.context;
    // Taken first, so that a paused process cannot store an old finding as a fresh one.
    const time = now();
    const probes = [...this.sources].map(async ([id, source]) =>
      (await source.probeOutage?.()) ? [id] : [],
    );
    const sources = (await Promise.all(probes)).flat();
    const key = breakGlassTables.vote.key(this.electorate.nodeId);
    if (sources.length > 0) {
      const value = breakGlassTables.vote.encode({ sources, time });
      await store.commit({ reserve: true, checks: [], writes: [{ type: 'put', key, value }] });
    } else if (await readRecord(store, key, breakGlassTables.vote)) {
      await store.commit({ reserve: true, checks: [], writes: [{ type: 'delete', key }] });
    }
  }

  /** The sources that a majority of the voters has freshly found down. */
  async outages(): Promise<readonly string[]> {
    const { store, now } = this.context;
    const [entries = []] = (await store.read([breakGlassTables.vote.range()])).results;
    const fresh = entries
      .map(({ key, value }) => ({
        nodeId: String(decodeKey(key).at(-1)),
        ...breakGlassTables.vote.decode(value),
      }))
      .filter(({ time }) => Math.abs(now() - time) < voteLifetime);
    if (fresh.length === 0) return [];
    const voters = await this.electorate.voters();
    const votes = fresh.filter(({ nodeId }) => voters.has(nodeId));
    return [...this.sources.keys()].filter(
      (id) => votes.filter(({ sources }) => sources.includes(id)).length > voters.size / 2,
    );
  }
}
