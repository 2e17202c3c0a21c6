import { isUtf8 } from 'node:buffer';
import { normalized } from '../../../platform/text/normalized.js';
import { SourceError } from './source-error.js';

/** The files by their names. `passedOver`: those whose name a later file has, too. */
export type Listing<T> = { readonly files: ReadonlyMap<string, T>; readonly passedOver: readonly string[] };

/**
 * Decodes a path in a zip file or a folder. Slack and macOS write UTF-8 without the zip flag that says so. Windows can
 * write its own code page, and nothing says which one. Throws SourceError.
 */
export function decodeName(bytes: Buffer): string {
  const name = bytes.toString();
  if (isUtf8(bytes)) return name;
  throw new SourceError(
    `${name}: the name is not encoded as UTF-8. Import the original zip file, rename this file, or zip the folder with UTF-8 names. See docs/admin/importing.md#file-names`,
  );
}

/** Gives the files the names that an `Archive` has. */
export function listFiles<T>(stored: readonly (readonly [path: string, file: T])[]): Listing<T> {
  const [files, passedOver] = [new Map<string, T>(), [] as string[]];
  for (const [path, file] of stored) {
    const name = normalized(path.replaceAll('\\', '/')).replace(/^\.?\//, '');
    if (name.endsWith('/')) continue;
    if (files.has(name)) passedOver.push(name);
    files.set(name, file);
  }
  return { files, passedOver };
}
