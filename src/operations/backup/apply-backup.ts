import { randomBytes } from 'node:crypto';
import { restoreStore, type RestoreOptions } from '../../data/backup/restore-store.js';
import type { FillOutcome } from '../../data/store-io/fill-store.js';
import { recordRewind } from '../../data/store-io/record-rewind.js';
import type { Store } from '../../storage/kv/store.js';
import { withBlobs } from '../../node/blobs/with-blobs.js';
import type { Config } from '../../config/config.js';
import { awaitSchema } from './await-schema.js';
import { wait } from './export-import.js';
import { replaceLostPacksIn } from './lost-packs.js';
import { repairLostRows } from './lost-rows.js';

/** `finish`: by default, it records a rewind to the time of the backup. */
export type ApplyOptions = Pick<
  RestoreOptions,
  'open' | 'checked' | 'withoutSessions' | 'endsLinks' | 'signal' | 'finish'
>;

/** Fills a server's empty store and its folder of files. Can be repeated. Throws like `restoreStore`, or StartError. */
export async function applyBackup(store: Store, config: Config, options: ApplyOptions): Promise<FillOutcome> {
  const { schema, backup_time: time } = options.checked.header;
  const {
    signal = new AbortController().signal,
    finish = async () => recordRewind(store, { keptUntil: Date.parse(time), now: Date.now(), wait }),
  } = options;
  const prepare = async (): Promise<void> => awaitSchema(store, { alone: !config.cluster, schema, signal });
  return withBlobs(config, store, async (contents) => {
    const complete = async (): Promise<void> => {
      const { packs } = options.checked.missing;
      await replaceLostPacksIn(store, contents, packs);
      await repairLostRows(store, contents, packs);
      await finish();
    };
    return restoreStore(store, {
      ...options,
      contents,
      random: randomBytes,
      wait,
      prepare,
      finish: complete,
    });
  });
}
