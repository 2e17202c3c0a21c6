import type { ChatContext } from '../../../../chat/context/chat-context.js';
import { read, readRow } from '../../../../chat/store-access/read-rows.js';
import { tryTransact } from '../../../../chat/store-access/transaction.js';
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
    const place = breakGlassTables.vote.at(this.electorate.nodeId);
    await tryTransact(store, async (tx) => {
      if (sources.length > 0) tx.put(place, { sources, time });
      else if (await readRow(store, place)) tx.delete(place);
      tx.useReserve();
    });
  }

  /** The sources that a majority of the voters has freshly found down. */
  async outages(): Promise<readonly string[]> {
    const { store, now } = this.context;
    const [all] = await read(store, [breakGlassTables.vote.range()]);
    const fresh = all.filter(({ record }) => Math.abs(now() - record.time) < voteLifetime);
    if (fresh.length === 0) return [];
    const voters = await this.electorate.voters();
    const votes = fresh.filter(({ parts: [nodeId] }) => voters.has(nodeId));
    return [...this.sources.keys()].filter(
      (id) => votes.filter(({ record }) => record.sources.includes(id)).length > voters.size / 2,
    );
  }
}
