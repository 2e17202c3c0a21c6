import { rm, stat, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { exists } from '../../platform/folder/exists.js';
import { FolderError } from '../../platform/folder/folder-error.js';
import {
  MarkedFolder,
  isUnused,
  markerName,
  singleServerFormat,
  type FolderKind,
} from '../../platform/folder/marked-folder.js';
import { StoreError } from '../kv/store-error.js';
import { DamagedDatabase } from './damaged-database.js';
import { checkFile, emptySum, findDamage, type FileReport } from './file-check.js';
import { orDamaged } from './lmdb-errors.js';

/** If fewer bytes than this are free, a failed write counts as caused by a full disk. */
const fullBelow = 1_024 * 1_024;
const missing = 'it is missing';

/**
 * `data`: whether the database was created. False during the first start. Missing in folders of versions that
 * did not record it.
 */
type Content = { readonly data?: boolean | undefined };

const kind: FolderKind<Content> = {
  format: singleServerFormat,
  version: 1,
  content: z.object({ data: z.boolean().optional() }),
  noun: 'a Holdfast database',
};

/** The folder that contains a store. */
export class DataFolder {
  /** The checksum of the entries when the folder was opened. Undefined on machines that cannot check it. */
  sum: number | undefined;
  /** As in `FileReport`, when the folder was opened. */
  damagedKeys: readonly Buffer[] = [];

  private constructor(private readonly folder: MarkedFolder<Content>) {}

  /**
   * If `create` is set, creates a missing folder. Call `made` once the database exists. Throws FolderError,
   * and then has changed nothing.
   */
  static async open(path: string, create: boolean): Promise<DataFolder> {
    if (!create && (await isEmpty(path))) throw new FolderError('MISSING', `there is no data in ${path}`);
    const marked = await MarkedFolder.open(path, kind).catch(async (cause: unknown) => {
      throw await explainMarker(path, cause);
    });
    const folder = new DataFolder(marked);
    try {
      await folder.prepare();
    } catch (error) {
      await folder.close();
      throw error;
    }
    return folder;
  }

  /** Returns the path of a folder's database, for a process that only reads. Throws FolderError. */
  static async find(path: string): Promise<string> {
    const content = (await isEmpty(path)) ? undefined : await MarkedFolder.look(path, kind);
    if (content?.data === false || !content) throw new FolderError('MISSING', `there is no data in ${path}`);
    const database = databaseIn(path);
    // Records that differ from the checksum are accepted, so that a backup can save the others.
    const damage = (await exists(database)) ? await orDamaged(database, () => findDamage(database)) : missing;
    if (damage !== undefined) throw new DamagedDatabase(database, damage);
    return database;
  }

  /** Checks the database of a stopped server as its start would, and changes nothing. Throws FolderError. */
  static async check(path: string): Promise<FileReport> {
    const content = (await isEmpty(path)) ? undefined : await MarkedFolder.look(path, kind);
    return content?.data ? requireWhole(databaseIn(path)) : {};
  }

  private async prepare(): Promise<void> {
    const { folder, database } = this;
    if (!folder.content) await folder.write({ data: false });
    // An interrupted first start leaves a database without data.
    if (folder.content?.data === false) await rm(database, { force: true });
    const report =
      (await exists(database)) || folder.content?.data ? await requireWhole(database) : undefined;
    this.sum = report ? report.sum : emptySum;
    this.damagedKeys = report?.damagedKeys ?? [];
  }

  /** Records durably that the database exists. Also syncs its directory entry. */
  async made(): Promise<void> {
    if (this.folder.content?.data) return;
    const isNew = this.folder.content?.data === false;
    try {
      await this.folder.write({ data: true });
    } catch (error) {
      // A full disk must not keep a server from starting with existing data.
      if (isNew) throw error;
    }
  }

  get database(): string {
    return databaseIn(this.folder.path);
  }

  async size(): Promise<{ readonly bytes: number; readonly bytesAvailable: number }> {
    const [{ size: bytes }, disk] = await Promise.all([stat(this.database), statfs(this.folder.path)]);
    return { bytes, bytesAvailable: disk.bavail * disk.bsize };
  }

  /**
   * LMDB reports a full disk as an input/output error. This tells the two apart. Only call it if nothing was
   * written.
   */
  async explain(error: StoreError): Promise<StoreError> {
    const { path } = this.folder;
    const { bavail, bsize } = await statfs(path);
    if (error.code !== 'UNKNOWN_OUTCOME' || bavail * bsize >= fullBelow) return error;
    return new StoreError('OUT_OF_SPACE', `no space is left in ${path}`, { cause: error });
  }

  async close(): Promise<void> {
    await this.folder.close();
  }
}

export function databaseIn(folder: string): string {
  return join(folder, 'data.mdb');
}

/** Throws DamagedDatabase. */
async function requireWhole(database: string): Promise<FileReport> {
  if (!(await exists(database))) throw new DamagedDatabase(database, missing);
  const report = await orDamaged(database, () => checkFile(database));
  const { damage, sum } = report;
  if (damage !== undefined) throw new DamagedDatabase(database, damage, sum !== undefined);
  return report;
}

/** Without this, a damaged marker would advise choosing another folder, although the data may be intact. */
async function explainMarker(path: string, cause: unknown): Promise<unknown> {
  if (!(cause instanceof FolderError) || cause.code !== 'FOREIGN') return cause;
  if ((await MarkedFolder.formatOf(path)) !== undefined || !(await exists(databaseIn(path)))) return cause;
  const marker = JSON.stringify({ format: kind.format, version: kind.version });
  const message =
    `${join(path, markerName)} is missing or damaged. ` +
    `If this folder contains a Holdfast server's data, write ${marker} into that file. Otherwise, choose another folder.`;
  return new FolderError('FOREIGN', message, { cause });
}

/** Whether a folder is missing or unused. Other problems appear when the folder is opened. */
async function isEmpty(path: string): Promise<boolean> {
  try {
    return await isUnused(path);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ENOENT';
  }
}
