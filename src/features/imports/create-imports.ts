import type { FileOptions } from '../files/create-files.js';
import { Uploads } from '../files/uploads.js';
import { ImportStore } from './import-store.js';
import type { ImportStoreDependencies } from './import-store.js';

type ImportsDependencies = Omit<ImportStoreDependencies, 'uploads' | 'maxFileBytes'>;

export function createImports(
  dependencies: ImportsDependencies,
  { contents, pictures, limits }: FileOptions,
): ImportStore {
  const uploads = new Uploads(dependencies.context, contents, pictures);
  return new ImportStore({ ...dependencies, uploads, maxFileBytes: limits.file });
}
