import type { EtcdClient } from '../../cluster/etcd-client/etcd-client.js';
import { EtcdError } from '../../cluster/etcd-client/etcd-error.js';
import { HistoryHold } from '../../cluster/etcd-client/history-hold.js';
import { limits } from '../kv/limits.js';
import type { Moment } from '../kv/moment.js';
import type { KeyRange, ReadRequest, Snapshot } from '../kv/store.js';
import { validateRange, validateRead } from '../kv/validate.js';
import { verifySnapshot, type VerifyOptions } from '../kv/value-checksum.js';
import { budgets } from './budgets.js';
import { dataPrefix } from './etcd-store.js';
import { Keyspace } from './keyspace.js';
import { NarrowPages, type CountedPage } from './narrow-pages.js';
import { readError } from './store-errors.js';

export type EtcdMomentOptions = VerifyOptions & {
  /** Not closed by the moment. */
  readonly client: EtcdClient;
  /** As in EtcdStoreOptions. */
  readonly prefix?: string;
};

/** The replicated store as it was at one revision. A hold keeps etcd from compacting this revision. */
export class EtcdMoment implements Moment {
  private closing: Promise<void> | undefined;
  private readonly keyspace: Keyspace;
  private readonly pages = new NarrowPages(async (range, limit) => {
    const [page = { entries: [], count: 0 }] = await this.fetch([{ ...range, limit }]);
    return page;
  });

  private constructor(
    private readonly client: EtcdClient,
    private readonly hold: HistoryHold,
    prefix: string,
    private readonly options: VerifyOptions,
  ) {
    this.keyspace = new Keyspace(prefix);
  }

  /** Throws StoreError. */
  static async open({ client, prefix = dataPrefix, ...options }: EtcdMomentOptions): Promise<EtcdMoment> {
    try {
      const hold =
        (await HistoryHold.take(client).catch(whileFull)) ??
        HistoryHold.later(client, await currentRevision(client));
      return new EtcdMoment(client, hold, prefix, options);
    } catch (cause) {
      throw readError(cause);
    }
  }

  /** Does not support `reverse`. */
  async read(requests: readonly ReadRequest[]): Promise<Snapshot> {
    validateRead(requests);
    return verifySnapshot(requests, await this.readStored(requests), this.options);
  }

  private async readStored(requests: readonly ReadRequest[]): Promise<Snapshot> {
    const revision = Number(this.hold.revision);
    const entriesOf = async (some: readonly ReadRequest[]) =>
      (await this.fetch(some)).map(({ entries }) => entries);
    const [first, ...rest] = requests;
    // A page of a long range comes first, with at most one request beside it.
    if (!first || 'key' in first || rest.length > 1) return { revision, results: await entriesOf(requests) };
    const page = await this.pages.page(first, first.limit ?? limits.readEntries);
    return { revision, results: [page, ...(await entriesOf(rest))] };
  }

  async count(range: KeyRange): Promise<number> {
    validateRange(range);
    const request = { ...this.keyspace.rangeToEtcd(range), countOnly: true, revision: this.hold.revision };
    try {
      return Number((await this.client.range(request, call)).count);
    } catch (cause) {
      throw readError(cause);
    }
  }

  async close(): Promise<void> {
    this.closing ??= this.hold.release();
    await this.closing;
  }

  private async fetch(requests: readonly ReadRequest[]): Promise<CountedPage[]> {
    const success = requests.map((request) => {
      const range =
        'key' in request
          ? { key: this.keyspace.toEtcd(request.key) }
          : {
              ...this.keyspace.rangeToEtcd(request),
              limit: BigInt(request.limit ?? limits.readEntries),
            };
      return {
        request: { case: 'requestRange' as const, value: { ...range, revision: this.hold.revision } },
      };
    });
    try {
      const { responses } = success.length > 0 ? await this.client.txn({ success }, call) : { responses: [] };
      return responses.map(({ response }) => {
        const { kvs, count } = response.case === 'responseRange' ? response.value : { kvs: [], count: 0n };
        const entries = kvs.map(({ key, value, modRevision }) => ({
          key: this.keyspace.fromEtcd(key),
          value,
          revision: Number(modRevision),
        }));
        return { entries, count: Number(count) };
      });
    } catch (cause) {
      throw readError(cause);
    }
  }
}

const call = { deadline: budgets.read };

/** A cluster that has reached its quota can't store the hold yet. */
function whileFull(error: unknown): undefined {
  if (!(error instanceof EtcdError) || error.code !== 'NO_SPACE') throw error;
}

async function currentRevision(client: EtcdClient): Promise<bigint> {
  const { header } = await client.range({ key: Buffer.from(dataPrefix), countOnly: true }, call);
  if (!header) throw new EtcdError('OUTCOME_UNKNOWN', 'etcd Range: no header');
  return header.revision;
}
