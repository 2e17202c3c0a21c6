import { manifestPath, parseObjectPath } from './layout.js';
import { manifestNames } from './list-snapshots.js';
import { readManifest } from './manifest.js';
import { isUnreadable } from './repository-error.js';
import type { Target } from './target.js';

/**
 * Removes these snapshots, those whose manifest is damaged, and all files that the others don't use. Unlike a rotation, it
 * spares neither the newest snapshot nor a running backup, so nothing else may write to the target. Throws TARGET.
 */
export async function expireSnapshots(target: Target, expired: readonly string[]): Promise<void> {
  for (const name of expired) await target.remove(manifestPath(name));
  const used = new Set<string>();
  for (const name of await manifestNames(target)) {
    try {
      for (const { path } of (await readManifest(target, name)).objects) used.add(path);
    } catch (error) {
      if (!isUnreadable(error)) throw error;
      await target.remove(manifestPath(name));
    }
  }
  for await (const { name } of target.list('objects'))
    if (parseObjectPath(name) && !used.has(name)) await target.remove(name);
  for await (const { name } of target.list('runs')) await target.remove(name);
}
