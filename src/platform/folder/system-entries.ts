import { readdir } from 'node:fs/promises';

const systemNames: ReadonlySet<string> = new Set([
  // File systems, their quotas and their snapshots
  ...['lost+found', 'aquota.user', 'aquota.group', 'quota.user', 'quota.group', '.sujournal'],
  ...['.snap', '.snapshot', '.snapshots', '~snapshot', '.zfs', '.ckpt', '.trashcan'],
  // Network storage
  ...['@eaDir', '#recycle', '#snapshot', '@Recycle', '@Recently-Snapshot', '.recycle', '.AppleDouble'],
  // macOS
  ...['.DS_Store', '.fseventsd', '.Spotlight-V100', '.Trashes', '.TemporaryItems', '.localized'],
  ...['.DocumentRevisions-V100', '.VolumeIcon.icns', '.metadata_never_index'],
  // Windows and Linux desktops
  ...['System Volume Information', '$RECYCLE.BIN', 'Thumbs.db', 'desktop.ini', '.directory'],
  // Placeholders for empty folders
  ...['.keep', '.gitkeep'],
]);

/** AppleDouble files, the trash of a desktop's user, and deleted files that are still open on NFS. */
const systemPattern = /^(\._.*|\.Trash(-\d+)?|\.nfs[0-9a-f]+)$/;

/** Whether a file system or a desktop creates this name by itself. Such an entry is never opened or changed. */
function isSystemEntry(name: string): boolean {
  return systemNames.has(name) || systemPattern.test(name);
}

/** The names in a folder without system entries, so that the root of a new volume is empty. */
export async function listFolder(path: string): Promise<string[]> {
  return (await readdir(path)).filter((name) => !isSystemEntry(name));
}
