import { tables } from '../../../src/chat/tables/tables.js';
import type { Store } from '../../../src/storage/kv/store.js';

export async function setSchema(store: Store, version: number): Promise<void> {
  const value = tables.schema.encode({ version });
  await store.commit({ checks: [], writes: [{ type: 'put', key: tables.schema.key(), value }] });
}
