import { newestSchema } from '../../chat/store-access/schema.js';
import { tables } from '../../chat/tables/tables.js';
import {
  Compare_CompareResult,
  Compare_CompareTarget,
} from '../../cluster/etcd-client/api/etcdserverpb/rpc_pb.js';
import type { KeyValue } from '../../cluster/etcd-client/api/mvccpb/kv_pb.js';
import type { EtcdClient } from '../../cluster/etcd-client/etcd-client.js';
import { dataPrefix } from '../../storage/etcd/etcd-store.js';
import { Keyspace } from '../../storage/etcd/keyspace.js';
import { decodeNodeRecord, nodePrefix } from '../peers/node-directory.js';
import { clusterSteps } from './migrations.js';

/** The store's schema record, as etcd names it. */
export const schemaKey = new Keyspace(dataPrefix).toEtcd(tables.schema.key());
const deadline = 3_000;

/** `serializable`: asks no other member, and may be behind. Throws EtcdError. */
export async function readClusterSchema(
  client: Pick<EtcdClient, 'range'>,
  serializable = false,
): Promise<number> {
  const { kvs } = await client.range({ key: schemaKey, serializable }, { deadline });
  return kvs[0] ? tables.schema.decode(kvs[0].value).version : 1;
}

/**
 * Raises the schema of the data to the newest one that all members' programs have announced, unless an announcement
 * changes meanwhile. An older program announces itself before it reads the schema: either this prevents the change, or
 * the program sees the new schema and refuses to start. `newest`: the newest schema that this program knows. A member's
 * hold is a limit too, unless `ignoreHolds` is set. Returns the schema if it was raised. Throws EtcdError.
 */
export async function raiseClusterSchema(
  client: EtcdClient,
  members: readonly string[],
  newest = newestSchema,
  { ignoreHolds = false } = {},
): Promise<number | undefined> {
  const wanted = [schemaKey, ...members.map(keyOf)];
  const range = (key: Uint8Array) => ({ request: { case: 'requestRange' as const, value: { key } } });
  const { responses } = await client.txn({ success: wanted.map(range) }, { deadline });
  const found = responses.map(({ response }) =>
    response.case === 'responseRange' ? response.value.kvs[0] : undefined,
  );
  const [stored, ...nodes] = found;
  const current = stored ? tables.schema.decode(stored.value).version : 1;
  const records = nodes.map((entry) => entry && decodeNodeRecord(entry.value));
  // A program that doesn't know the current schema cannot start anyway, so its record has no say.
  const known = records.map((record) => record?.schema ?? current).filter((own) => own >= current);
  // A hold below the current schema is left over from an upgrade that has been finalized.
  const held = records.flatMap((record) => record?.hold?.schema ?? []).filter((limit) => limit >= current);
  const schema = Math.min(newest, ...known, ...(ignoreHolds ? [] : held));
  if (members.length === 0 || schema <= current) return undefined;
  const value = tables.schema.encode({ version: schema });
  const put = { request: { case: 'requestPut' as const, value: { key: schemaKey, value } } };
  const compare = wanted.map((key, i) => unchanged(key, found[i]));
  const { succeeded } = await client.txn(
    { compare, success: [put, ...clusterSteps(current, schema)] },
    { deadline },
  );
  return succeeded ? schema : undefined;
}

function keyOf(nodeId: string): Uint8Array {
  return Buffer.from(`${nodePrefix}${nodeId}`);
}

function unchanged(key: Uint8Array, entry: KeyValue | undefined) {
  return {
    key,
    target: Compare_CompareTarget.MOD,
    result: Compare_CompareResult.EQUAL,
    targetUnion: { case: 'modRevision' as const, value: entry?.modRevision ?? 0n },
  };
}
