import { SchemaError } from '../chat/store-access/schema.js';
import { EngineError } from '../cluster/etcd-supervisor/engine-error.js';
import { FolderError } from '../platform/folder/folder-error.js';
import { ConfigError } from '../config/config-file.js';
import { StartError } from './start-error.js';

/**
 * The exit status for an expected error, whose message is complete; undefined for a bug. Service managers do not
 * restart the server after 2.
 */
export function serveExitStatus(error: unknown): 1 | 2 | undefined {
  if (error instanceof ConfigError) return 2;
  if (error instanceof EngineError && error.code === 'REMOVED') return 2;
  const expected = [StartError, FolderError, EngineError, SchemaError].some((kind) => error instanceof kind);
  return expected ? 1 : undefined;
}
