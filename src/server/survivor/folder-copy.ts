import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readRow } from '../../chat/store-access/read-rows.js';
import { tables } from '../../chat/tables/tables.js';
import { etcdFolder } from '../../cluster/etcd-supervisor/member-flags.js';
import type { FolderRecord } from '../../cluster/etcd-supervisor/node-folder.js';
import { readDamage, setAsideName } from '../../cluster/repair/repair-record.js';
import type { Damage } from '../../cluster/repair/repair-record.js';
import { checkMemberFiles } from '../../storage/etcd-files/file-check.js';
import { MemberCopy } from '../../storage/etcd-files/member-copy.js';
import { isDamage, salvageMember } from '../../storage/etcd-files/salvage.js';
import type { Salvage } from '../../storage/etcd-files/salvage.js';
import { StartError } from '../process/start-error.js';

/** `loss`: sentences about what was saved, and what is or may be lost. */
export type Salvaged = Damage & { readonly basis: Salvage['basis']; readonly loss: string };

export type FolderCopy = { readonly copy: MemberCopy; readonly salvaged?: Salvaged };

/** Nothing consistent is left in a folder. */
export class UnsalvageableError extends StartError {
  constructor(
    folder: string,
    readonly damage: Damage,
  ) {
    const aside = join(folder, etcdFolder, setAsideName);
    const advice = existsSync(aside)
      ? `. An unfinished repair has left older data in ${aside}: to try that, stop the node and move it to "member" beside it`
      : '';
    super(
      `the data in ${folder} is damaged (${damage.detail}), and neither its database nor its log gives a consistent state: use another node, or a backup${advice}`,
    );
  }
}

const saved: Readonly<Record<Salvage['basis'], string>> = {
  'database-and-log': 'Its database and the readable rest of its log are used.',
  database: "Only its database is used, so the writes that it hadn't applied yet are lost.",
  log: 'Its data is rebuilt from its log.',
  'part-of-database': 'Its database is used up to the damage, so all later writes are lost.',
};

const doubts: Partial<Readonly<Record<Damage['kind'], string>>> = {
  'rolled-back': 'It is an old copy, which lacks writes that the node has acknowledged.',
  conflict: "Its history has forked from the cluster's, so it lacks the cluster's writes since then.",
};

/** Reads a node's folder, and salvages it if it is damaged. Throws UnsalvageableError, and like `MemberCopy.open`. */
export async function readFolderCopy(
  folder: string,
  record: FolderRecord,
  signal: AbortSignal | undefined,
): Promise<FolderCopy> {
  const dataFolder = join(folder, etcdFolder);
  const verdict: Damage | undefined =
    (await readDamage(folder)) ??
    (record.diverged ? { kind: 'diverged', detail: 'it differs from that of the other nodes' } : undefined);
  let damage = verdict ?? (await checkFiles(dataFolder));
  if (!damage) {
    try {
      return { copy: await MemberCopy.open(dataFolder, signal) };
    } catch (error) {
      if (!isDamage(error)) throw error;
      const found = (await checkMemberFiles(dataFolder)).damage;
      damage = found ?? { kind: 'log', detail: (error as Error).message };
    }
  }
  const suspectsValues = damage.kind === 'database' || damage.kind === 'diverged';
  const result = await salvageMember(dataFolder, { suspectsValues, signal });
  if (!result) throw new UnsalvageableError(folder, damage);
  const { copy, basis } = result;
  // The state from before the first start is consistent, but saves nothing.
  if (!(await readRow(copy, tables.incarnation.at()))) {
    await copy.close();
    throw new UnsalvageableError(folder, damage);
  }
  const values =
    suspectsValues && basis !== 'log' ? 'Some values may be wrong, because it has no checksums.' : '';
  const loss = [saved[basis], values, doubts[damage.kind]].filter(Boolean).join(' ');
  return { copy, salvaged: { ...damage, basis, loss } };
}

/** A member that writes during the check can seem damaged once. */
async function checkFiles(dataFolder: string): Promise<Damage | undefined> {
  const check = async () => (await checkMemberFiles(dataFolder, 'quick')).damage;
  return (await check()) && check();
}
