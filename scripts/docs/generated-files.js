import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Writes files that are generated as a whole. Returns the paths that were missing, different or left over.
 * @param {ReadonlyMap<string, string>} files Texts by path.
 * @param {{ folder: string, check?: boolean }} options Other pages in `folder` are removed. `check` changes nothing.
 */
export function syncFiles(files, { folder, check = false }) {
  const pages = existsSync(folder) ? readdirSync(folder).filter((name) => name.endsWith('.md')) : [];
  const leftOver = pages.map((name) => join(folder, name)).filter((path) => !files.has(path));
  const changed = [...files].filter(
    ([path, text]) => !existsSync(path) || readFileSync(path, 'utf8') !== text,
  );
  if (!check) {
    mkdirSync(folder, { recursive: true });
    for (const [path, text] of changed) writeFileSync(path, text);
    for (const path of leftOver) rmSync(path);
  }
  return [...changed.map(([path]) => path), ...leftOver];
}
