import { newPrivateKey } from '../../adapters/acme/certificate-authority.js';
import { read } from '../../chat/store-access/read-rows.js';
import { transact, tryTransact } from '../../chat/store-access/transaction.js';
import type { Revision, Store } from '../../storage/kv/store.js';
import { acmeTables, noOrder, type CertificateRecord, type OrderRecord } from './acme-tables.js';

export type NameState = {
  readonly certificate: CertificateRecord | undefined;
  readonly order: OrderRecord;
  /** Of the order, which every change of the certificate rewrites too. */
  readonly revision: Revision | null;
};

/**
 * What the nodes share. Writes use the reserve, because people need HTTPS to free a full store. Throws StoreError.
 */
export class AcmeStore {
  constructor(private readonly store: Store) {}

  async read(name: string): Promise<NameState> {
    const [certificate, order] = await read(this.store, [
      acmeTables.certificate.at(name),
      acmeTables.order.at(name),
    ]);
    return {
      certificate: certificate?.record,
      order: order?.record ?? noOrder,
      revision: order?.revision ?? null,
    };
  }

  async readOrder(name: string): Promise<OrderRecord> {
    const [order] = await read(this.store, [acmeTables.order.at(name)]);
    return order?.record ?? noOrder;
  }

  /** Changes fields of the order, and stores `certificate` with them. Returns false if `change` declines with undefined. */
  async update(
    name: string,
    change: (state: NameState) => Partial<OrderRecord> | undefined,
    certificate?: CertificateRecord,
  ): Promise<boolean> {
    return transact(this.store, async (tx) => {
      const state = await this.read(name);
      const fields = change(state);
      if (!fields) return false;
      const { order, revision } = state;
      tx.check(acmeTables.order.at(name), revision === null ? undefined : { revision });
      tx.put(acmeTables.order.at(name), { ...order, ...fields });
      if (certificate) tx.put(acmeTables.certificate.at(name), certificate, { erase: true });
      tx.useReserve();
      return true;
    });
  }

  /** Undefined unless some node's order waits for this challenge. */
  async keyAuthorization(token: string): Promise<string | undefined> {
    const [orders] = await read(this.store, [acmeTables.order.range()]);
    return orders.find(({ record }) => record.token === token)?.record.keyAuthorization;
  }

  /** Creates the key if there is none. */
  async accountKey(directory: string): Promise<string> {
    return transact(this.store, async (tx) => {
      const stored = await tx.readRow(acmeTables.account.at(directory));
      if (stored) return stored.record.key;
      const key = newPrivateKey();
      tx.put(acmeTables.account.at(directory), { key });
      tx.useReserve();
      return key;
    });
  }

  /** Does nothing if another node has replaced the key already. */
  async deleteAccount(directory: string, accountKey: string): Promise<void> {
    await tryTransact(this.store, async (tx) => {
      const stored = await tx.readRow(acmeTables.account.at(directory));
      if (stored?.record.key === accountKey) tx.delete(stored);
      tx.useReserve();
    });
  }
}
