import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { replaceFile } from '../../platform/folder/replace-file.js';

/** Where a repair puts the old data: in etcd's folder, and in the node's if it has writes that the cluster has lost. */
export const setAsideName = 'damaged';
export const conflictsFolder = 'conflicts';

const fileName = 'repair.json';
const header = { format: 'holdfast-repair', version: 1 } as const;

export const damageSchema = z.object({
  kind: z.enum(['log', 'database', 'missing', 'crash', 'rolled-back', 'conflict', 'diverged', 'requested']),
  /** A clause that says what was found. */
  detail: z.string(),
});

/** Why a node's member must not run on its data. */
export type Damage = z.infer<typeof damageSchema>;

export const damagedRecord: Damage = { kind: 'database', detail: 'a record does not match its checksum' };

const recordSchema = z.object({
  /** The verdict, until the data has been set aside. */
  damage: damageSchema.optional(),
  /** The member that the damaged data belongs to. During `rejoining`, the learner that has replaced it. */
  memberId: z.string().optional(),
  /** When the verdict was reached, in milliseconds since 1970, and a random id of that run of the program. */
  time: z.number().optional(),
  run: z.string().optional(),
  /** A voter has taken on the repair, so it may have removed the member. */
  accepted: z.boolean().optional(),
  /** The data has been set aside, and the new member does not vote yet. */
  rejoining: z.boolean().optional(),
  /** When the recent repairs of damaged or old data took place, in milliseconds since 1970. */
  repairs: z.array(z.number()).default([]),
});

export type RepairRecord = z.infer<typeof recordSchema>;

/** An unreadable record may have held a verdict, so it counts as one. Throws errors of the file system. */
export async function readRepairRecord(nodeFolder: string): Promise<RepairRecord> {
  try {
    return recordSchema.parse(JSON.parse(await readFile(join(nodeFolder, fileName), 'utf8')));
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') return { repairs: [] };
    if (code !== undefined && code !== 'EIO') throw error;
    return { damage: { kind: 'log', detail: `${fileName} is unreadable` }, repairs: [] };
  }
}

export async function writeRepairRecord(nodeFolder: string, record: RepairRecord): Promise<void> {
  await replaceFile(join(nodeFolder, fileName), `${JSON.stringify({ ...header, ...record })}\n`);
}

/** The stored verdict of a node, running or stopped. Throws errors of the file system. */
export async function readDamage(nodeFolder: string): Promise<Damage | undefined> {
  return (await readRepairRecord(nodeFolder)).damage;
}
