import { readFileSync } from 'node:fs';
import { whyUnreadable } from '../platform/text/why-unreadable.js';
import type { ConfigFile, KeyPath } from './config-file.js';

/** Where a key or password can be. `at`: the setting that names the file `path`. */
type Places = {
  readonly environment: string | undefined;
  readonly written: string | undefined;
  readonly path: string | undefined;
  readonly at: KeyPath;
};

/** The environment comes first, then the setting itself, then a file. Undefined if none has it. Throws ConfigError. */
export function findSecret(
  source: ConfigFile,
  { environment = '', written, path, at }: Places,
): string | undefined {
  // An empty variable counts as unset.
  if (environment.trim() !== '') return environment.trim();
  return written ?? (path === undefined ? undefined : readSecret(source, at, path));
}

function readSecret(source: ConfigFile, at: KeyPath, path: string): string {
  let text: string;
  try {
    text = readFileSync(path, 'utf8').trim();
  } catch (cause) {
    throw source.error(at, `points to ${path}, which cannot be read: ${whyUnreadable(cause)}`);
  }
  // The message must not show what is in the file.
  if (/^[\x20-\x7e]+$/.test(text)) return text;
  throw source.error(at, `points to ${path}, which must contain only the secret`);
}
