import { realpath } from 'node:fs/promises';
import type { Config } from '../../config/config.js';
import { ownFolder } from '../../config/own-folder.js';
import { StartError } from '../../process/start-error.js';
import { compareCopies } from './copy-position.js';
import { UnsalvageableError } from './folder-copy.js';
import { nodeFoldersIn, readMemberRecord } from './node-folders.js';
import { Survivor, incarnationOf } from './survivor.js';

/** The configured node's data. If that is damaged, an intact folder beside it that is at least as new. Throws StartError. */
export async function openBestSurvivor(
  config: Config,
  signal: AbortSignal,
  salvage = false,
): Promise<Survivor> {
  const own = await Survivor.open(config, { signal, salvage }).catch((error: unknown) => {
    if (error instanceof UnsalvageableError) return error;
    throw error;
  });
  if (own instanceof Survivor && !own.salvaged) return own;
  let best = own instanceof Survivor ? own : undefined;
  try {
    for (const folder of await siblingFolders(config)) {
      let other = await Survivor.open(config, { signal, folder }).catch((error: unknown) => {
        if (!(error instanceof StartError)) throw error;
      });
      if (other && (await isBetter(other, best))) [best, other] = [other, best];
      await other?.close();
    }
  } catch (error) {
    await best?.close();
    throw error;
  }
  if (!best) throw own as UnsalvageableError;
  return best;
}

async function siblingFolders(config: Config): Promise<string[]> {
  const own = await realpath(ownFolder(config));
  const { clusterId } = (await readMemberRecord(own)) ?? {};
  return [...(await nodeFoldersIn(config.serverData))]
    .filter(([folder, record]) => folder !== own && record.clusterId === clusterId)
    .map(([folder]) => folder);
}

async function isBetter(other: Survivor, best: Survivor | undefined): Promise<boolean> {
  if (other.salvaged) return false;
  if (!best) return true;
  if ((await incarnationOf(other)) !== (await incarnationOf(best))) return false;
  return compareCopies(other.position, best.position) >= 0;
}
