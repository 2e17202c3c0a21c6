import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { replaceFile } from '../../platform/folder/replace-file.js';
import { nodeRecordSchema } from '../peers/node-directory.js';
import { secretPairSchema } from '../peers/node-secrets.js';
import type { StoredCluster } from '../survivor/stored-cluster.js';
import { progressSchema, spanSchema } from './testimony.js';

export const witnessFileName = 'witness.json';
const header = { format: 'holdfast-witness', version: 1 } as const;

/** Enough to call the other nodes before etcd has started, without reading its whole database. */
const contactsSchema = z.object({
  clusterId: z.string(),
  members: z.array(
    z.object({
      id: z.string(),
      name: z.string(),
      address: z.string(),
      learner: z.boolean(),
      started: z.boolean(),
      tls: z.boolean(),
    }),
  ),
  records: z.record(z.string(), nodeRecordSchema),
  /** The one in use comes first. */
  secrets: z.array(secretPairSchema),
  retired: z.array(secretPairSchema).optional(),
});

const recordSchema = z.object({
  own: progressSchema.optional(),
  spans: z.array(spanSchema),
  /** Of the data that a repair has set aside. */
  formerSpans: z.array(spanSchema).optional(),
  /** By node id. */
  seen: z.record(z.string(), progressSchema),
  contacts: contactsSchema.optional(),
});

export type Contacts = z.infer<typeof contactsSchema>;

/** What a node remembers about its own progress and that of the others. */
export type WitnessRecord = z.infer<typeof recordSchema>;

/**
 * A node whose record is missing or damaged knows nothing, so the other nodes take its folder for an old copy. Throws other
 * errors of the file system.
 */
export async function readWitnessRecord(nodeFolder: string): Promise<WitnessRecord> {
  try {
    return recordSchema.parse(JSON.parse(await readFile(join(nodeFolder, witnessFileName), 'utf8')));
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code !== undefined && code !== 'ENOENT' && code !== 'EIO') throw error;
    return { spans: [], seen: {} };
  }
}

export async function writeWitnessRecord(nodeFolder: string, record: WitnessRecord): Promise<void> {
  await replaceFile(join(nodeFolder, witnessFileName), `${JSON.stringify({ ...header, ...record })}\n`);
}

export function clusterOf({ clusterId, members, records, secrets, retired = [] }: Contacts): StoredCluster {
  const [current, next, previous] = secrets;
  return {
    clusterId,
    members,
    records: new Map(Object.entries(records)),
    secrets: current && { current, next, previous, retired, holders: [], revision: 0n, requestRevision: 0n },
  };
}
