import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { replaceFile } from '../../platform/folder/replace-file.js';
import { outageSchema, type Outage } from './outage.js';

/** The last outage on this server's disk. The outage may be that disk's failure, so the runtime folder has a copy. */
export class OutageFile {
  private readonly paths: readonly string[];

  constructor(folder: string, runtimeFolder: string | undefined) {
    // Servers that one service starts share its runtime folder.
    const id = createHash('sha256').update(folder).digest('hex').slice(0, 16);
    const copies = runtimeFolder ? [join(runtimeFolder, `outage-${id}.json`)] : [];
    this.paths = [...copies, join(folder, 'outage.json')];
  }

  /** The newest readable copy. Never throws. */
  async load(): Promise<Outage | undefined> {
    let newest: Outage | undefined;
    for (const path of this.paths) {
      const outage = await readFile(path, 'utf8')
        .then((text) => outageSchema.parse(JSON.parse(text)))
        .catch(() => undefined);
      if (outage && (!newest || outage.alert.seq > newest.alert.seq)) newest = outage;
    }
    return newest;
  }

  /** Throws if no copy could be written. */
  async save(outage: Outage): Promise<void> {
    const writes = this.paths.map(async (path) => replaceFile(path, `${JSON.stringify(outage)}\n`));
    await Promise.allSettled(writes);
    await Promise.any(writes);
  }
}
