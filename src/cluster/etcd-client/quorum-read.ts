import type { EtcdClient, EtcdRequestOptions } from './etcd-client.js';

/** The cheapest read that needs a majority. Throws like `EtcdClient.range`. */
export async function quorumRead(
  client: Pick<EtcdClient, 'range'>,
  options: EtcdRequestOptions,
): Promise<void> {
  await client.range({ key: Buffer.of(0) }, options);
}
