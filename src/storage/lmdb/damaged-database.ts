import { dirname } from 'node:path';
import { FolderError } from '../../platform/folder/folder-error.js';

export class DamagedDatabase extends FolderError {
  /** The message without its advice. */
  readonly finding: string;

  /** `isReadable`: only the content of records is damaged, so a backup can still be made. */
  constructor(
    database: string,
    damage: string,
    readonly isReadable = false,
  ) {
    const finding = `the database ${database} is damaged: ${damage}`;
    const advice = `Move everything in ${dirname(database)} to another folder, then restore a backup with "holdfast restore"`;
    super('DAMAGED', `${finding}. ${advice} (docs/admin/storage.md#damaged-database).`);
    this.finding = finding;
  }
}
