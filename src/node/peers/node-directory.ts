import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { newestSchema } from '../../chat/store-access/schema.js';
import type { KeyValue } from '../../cluster/etcd-client/api/mvccpb/kv_pb.js';
import type { EtcdClient } from '../../cluster/etcd-client/etcd-client.js';
import { prefixRange } from '../../cluster/etcd-client/prefix-range.js';
import { put } from '../../cluster/etcd-client/txn-operations.js';
import { NodeSecrets, randomSecret } from './node-secrets.js';

// These keys are separate from those of the store (src/storage/etcd).
export const nodePrefix = 'n/';
const deadline = 3_000;

/** An operator keeps the data at `schema`, since `time` (milliseconds since 1970). */
const holdSchema = z.object({ schema: z.int().min(1), time: z.number() });

export type Hold = z.infer<typeof holdSchema>;

/** What a node adds to the chat's DNS zone. */
export const zoneRecordSchema = z.object({
  /** Its public IP addresses. */
  addresses: z.array(z.union([z.ipv4(), z.ipv6()])),
  /** The operator has named them. */
  isConfigured: z.boolean().optional(),
  servesDns: z.boolean().optional(),
  /** The CAA domain of the only authority that it needs. */
  authority: z.string().optional(),
  /** For the other nodes, if `server` is a name in the zone. */
  directServer: z.string().optional(),
});

export type ZoneRecord = z.infer<typeof zoneRecordSchema>;

export const nodeRecordSchema = z.object({
  server: z.string(),
  web: z.string(),
  /** Its port for other nodes, if that is not the one of `server`. */
  peer: z.object({ port: z.int(), raftTls: z.boolean() }).optional(),
  /** Whether its ports accept TLS with the nodes' pre-shared key. */
  psk: z.boolean().optional(),
  /** The fingerprint of a managed node's key. */
  key: z.string().optional(),
  /** Of the process token of a node with `peers` (process-tokens.ts). */
  tokenHash: z.string().optional(),
  site: z.string().optional(),
  /** An address that cannot be read must not cost the node its links. */
  zone: zoneRecordSchema.optional().catch(undefined),
  /** The newest schema that the node's program knows. Records of 0.1.0 may lack it. */
  schema: z.int().min(1).default(1),
  /**
   * A held node must not announce an older `schema` instead. `upgrade finalize` could not tell it from a node
   * that has gone back to the previous release.
   */
  hold: holdSchema.optional(),
});

/** The addresses of one server. */
export type OwnAddresses = {
  /** HOST:PORT of the gRPC port. */
  readonly server: string;
  /** URL of the web port. */
  readonly web: string;
  /** A further port for the other nodes, at the Raft address. `raftTls`: it shows the certificate of the Raft port. */
  readonly peer?: { readonly port: number; readonly raftTls: boolean };
  readonly zone?: ZoneRecord | undefined;
};

export type NodeRecord = z.infer<typeof nodeRecordSchema>;

/** Returns undefined for records that no node has written. */
export function decodeNodeRecord(value: Uint8Array): NodeRecord | undefined {
  return nodeRecordSchema.safeParse(parse(value)).data;
}

/** What the program that last ran under this node's id has announced. Needs a majority. Throws EtcdError. */
export async function readNodeRecord(
  client: Pick<EtcdClient, 'range'>,
  nodeId: string,
): Promise<NodeRecord | undefined> {
  const { kvs } = await client.range({ key: Buffer.from(`${nodePrefix}${nodeId}`) }, { deadline });
  return kvs[0] && decodeNodeRecord(kvs[0].value);
}

export function hashOfToken(processToken: string): string {
  return createHash('sha256').update(processToken).digest('base64url');
}

/** By node id. `entries`: those with `nodePrefix`. */
export function decodeNodeRecords(entries: readonly KeyValue[]): ReadonlyMap<string, NodeRecord> {
  const records = new Map<string, NodeRecord>();
  for (const { key: stored, value } of entries) {
    const record = decodeNodeRecord(value);
    const nodeId = Buffer.from(stored).toString().slice(nodePrefix.length);
    if (record) records.set(nodeId, record);
  }
  return records;
}

/**
 * The nodes' addresses for clients, and the secrets for calls between nodes. All of them are stored in etcd.
 */
export class NodeDirectory {
  private records: ReadonlyMap<string, NodeRecord> = new Map();
  readonly secrets: NodeSecrets;
  /** It must never be stored. Undefined for a managed node. */
  readonly processToken: string | undefined;
  private readonly tokenHash: string | undefined;
  /** Whether etcd has refused the last announcement, or has not responded to it. */
  hasFailedToAnnounce = false;
  /** This node's hold on the upgrade, for its next announcement. */
  hold: Hold | undefined;

  /** `configuredSites`: by node id, from this node's configuration. `ownKey`: the fingerprint of a managed node's key. */
  constructor(
    private readonly client: EtcdClient,
    private readonly configuredSites?: ReadonlyMap<string, string>,
    private readonly ownKey?: string,
  ) {
    this.secrets = new NodeSecrets(client);
    this.processToken = ownKey === undefined ? randomSecret() : undefined;
    this.tokenHash = this.processToken && hashOfToken(this.processToken);
  }

  /** The site that a node has announced, or else the configured one. Empty if unknown. */
  siteOf(nodeId: string): string {
    return this.records.get(nodeId)?.site ?? this.configuredSites?.get(nodeId) ?? '';
  }

  /** The state of the last `refresh`. */
  get(nodeId: string): NodeRecord | undefined {
    return this.records.get(nodeId);
  }

  get all(): ReadonlyMap<string, NodeRecord> {
    return this.records;
  }

  /** Undefined until `secrets.read` has succeeded. */
  get secret(): string | undefined {
    return this.secrets.current?.secret;
  }

  /** Undefined until `secrets.read` has succeeded. It must never be sent. */
  get commitSecret(): string | undefined {
    return this.secrets.current?.commitSecret;
  }

  /** Whether the last `refresh` has found this process's token under the id. An announcement can be lost in a conflict. */
  hasOwnToken(nodeId: string): boolean {
    return this.records.get(nodeId)?.tokenHash === this.tokenHash;
  }

  /** Whether the last `refresh` has found this node's hold under the id, or none if the node has none. */
  hasOwnHold(nodeId: string): boolean {
    return isDeepStrictEqual(this.records.get(nodeId)?.hold, this.hold);
  }

  /** Announces this node's addresses, its site, its credentials and the newest schema that its program knows. Throws EtcdError. */
  async announce(nodeId: string, addresses: OwnAddresses): Promise<void> {
    const site = this.configuredSites?.get(nodeId);
    const own = {
      ...addresses,
      ...(site !== undefined && { site }),
      ...(this.ownKey === undefined ? { psk: true, tokenHash: this.tokenHash } : { key: this.ownKey }),
      schema: newestSchema,
      ...(this.hold && { hold: this.hold }),
    };
    try {
      if (!isDeepStrictEqual(this.records.get(nodeId), own))
        await this.client.txn({ success: [put(nodePrefix + nodeId, JSON.stringify(own))] }, { deadline });
      this.hasFailedToAnnounce = false;
    } catch (error) {
      this.hasFailedToAnnounce = true;
      throw error;
    }
  }

  /**
   * Reads the addresses from this node's own member, which also answers without a majority, but may be behind. Throws
   * EtcdError.
   */
  async refresh(): Promise<void> {
    const request = { ...prefixRange(nodePrefix), serializable: true };
    const { kvs } = await this.client.range(request, { deadline });
    this.records = decodeNodeRecords(kvs);
  }

  /** Uses these records until the next `refresh`. */
  adopt(records: ReadonlyMap<string, NodeRecord>): void {
    this.records = records;
  }
}

function parse(bytes: Uint8Array): unknown {
  try {
    return JSON.parse(Buffer.from(bytes).toString());
  } catch {
    return undefined;
  }
}
