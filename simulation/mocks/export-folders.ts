import type { FileHandle } from 'node:fs/promises';
import { ExportFolder } from '../../src/features/integrations/import-jobs/export-folder.js';

/** Gives all nodes empty folders in memory, which survive crashes and store no content. Returns the exports by path. */
export function mockExportFolders(): ReadonlyMap<string, string> {
  const names = new Map<string, string>();
  const done = (): Promise<void> => Promise.resolve();
  const write = (bytes: Uint8Array) => Promise.resolve({ bytesWritten: bytes.length });
  const methods: Partial<ExportFolder> & ThisType<ExportFolder> = {
    hasRoom: () => Promise.resolve(true),
    names() {
      return Promise.resolve([...names.values()].filter((name) => names.has(this.pathOf(name))));
    },
    create(name) {
      names.set(this.pathOf(name), name);
      return Promise.resolve({ write, read: done, sync: done, close: done } as unknown as FileHandle);
    },
    remove(name) {
      names.delete(this.pathOf(name));
      return done();
    },
  };
  Object.assign(ExportFolder.prototype, methods);
  return names;
}
