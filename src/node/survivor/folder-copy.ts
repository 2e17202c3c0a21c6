import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readRow } from '../../chat/store-access/read-rows.js';
import { tables } from '../../chat/tables/tables.js';
import { etcdFolder } from '../../cluster/etcd-supervisor/member-flags.js';
import type { FolderRecord } from '../../cluster/etcd-supervisor/node-folder.js';
import { damagedRecord, readDamage, setAsideName, type Damage } from '../../cluster/repair/repair-record.js';
import { checkMemberFiles } from '../../storage/etcd-files/file-check.js';
import { MemberCopy } from '../../storage/etcd-files/member-copy.js';
import { isDamage, salvageMember, type Salvage } from '../../storage/etcd-files/salvage.js';
import { StartError } from '../../process/start-error.js';

/** `loss`: sentences about what was saved, and what is or may be lost. */
export type Salvaged = Damage & { readonly basis: Salvage['basis']; readonly loss: string };

export type FolderCopy = { readonly copy: MemberCopy; readonly salvaged?: Salvaged };

export type FolderCopyOptions = {
  readonly signal?: AbortSignal | undefined;
  /** Also reads records that don't match their checksums. Default: reading one throws DamagedValue. */
  readonly salvage?: boolean | undefined;
};

/** Nothing consistent is left in a folder. */
export class UnsalvageableError extends StartError {
  constructor(
    folder: string,
    readonly damage: Damage,
  ) {
    const aside = join(folder, etcdFolder, setAsideName);
    const advice = existsSync(aside)
      ? ` An unfinished repair left older data in ${aside}. To try that data, stop the node and rename that folder to "member".`
      : '';
    super(
      `the data in ${folder} is damaged (${damage.detail}), and no consistent state can be read from its database or its log. ` +
        `Use another node or a backup.${advice}`,
    );
  }
}

const saved: Readonly<Record<Salvage['basis'], string>> = {
  'database-and-log': 'Its database and the readable part of its log will be used.',
  database: 'Only its database will be used, so any writes that it had not applied yet are lost.',
  log: 'Its data will be rebuilt from its log.',
  'part-of-database': 'Its database will be used up to the point of damage, so all later writes are lost.',
};

const doubts: Partial<Readonly<Record<Damage['kind'], string>>> = {
  'rolled-back': 'It is an old copy, and is missing writes that the node acknowledged.',
  conflict: "Its history has forked from the cluster's, so it is missing the cluster's later writes.",
};

/** Reads a node's folder, and salvages it if it is damaged. Throws UnsalvageableError, and like `MemberCopy.open`. */
export async function readFolderCopy(
  folder: string,
  record: FolderRecord,
  { signal, salvage = false }: FolderCopyOptions,
): Promise<FolderCopy> {
  const dataFolder = join(folder, etcdFolder);
  const verdict: Damage | undefined =
    (await readDamage(folder)) ??
    (record.diverged ? { kind: 'diverged', detail: "it differs from the other nodes' data" } : undefined);
  let damage = verdict ?? (await checkFiles(dataFolder));
  if (!damage) {
    try {
      const copy = await MemberCopy.open(dataFolder, signal);
      if (!(await copy.hasDamagedValue())) return { copy };
      await copy.close();
      damage = damagedRecord;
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
  copy.salvage = salvage;
  // The state from before the first start is consistent, but saves nothing.
  if (!(await readRow(copy, tables.incarnation.at()))) {
    await copy.close();
    throw new UnsalvageableError(folder, damage);
  }
  const values =
    suspectsValues && basis !== 'log'
      ? `Some values may be wrong, because ${salvage ? '--salvage ignores checksums' : 'older records have no checksums'}.`
      : '';
  const loss = [saved[basis], values, doubts[damage.kind]].filter(Boolean).join(' ');
  return { copy, salvaged: { ...damage, basis, loss } };
}

/** A member that writes during the check can seem damaged once. */
async function checkFiles(dataFolder: string): Promise<Damage | undefined> {
  const check = async () => (await checkMemberFiles(dataFolder, 'quick')).damage;
  return (await check()) && check();
}
