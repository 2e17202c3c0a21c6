import { realpath } from 'node:fs/promises';
import { join } from 'node:path';
import { NodeFolder, type FolderRecord } from '../../cluster/etcd-supervisor/node-folder.js';
import { listFolder } from '../../platform/folder/system-entries.js';

/** The record of a node that has had data, even if that is gone. */
export async function readMemberRecord(folder: string): Promise<FolderRecord | undefined> {
  const record = await NodeFolder.readRecord(folder);
  return record?.clusterId === undefined ? NodeFolder.look(folder) : record;
}

/** The nodes' folders among `parent` and its children, by their real paths. */
export async function nodeFoldersIn(parent: string): Promise<Map<string, FolderRecord>> {
  const found = new Map<string, FolderRecord>();
  for (const name of ['', ...(await listFolder(parent).catch(() => []))]) {
    const record = await NodeFolder.readRecord(join(parent, name));
    if (record) found.set(await realpath(join(parent, name)), record);
  }
  return found;
}
