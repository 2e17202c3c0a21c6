import { newestSchema, oldestServedSchema } from '../../chat/store-access/schema.js';
import { ConfigFile } from '../../config/config-file.js';
import { localConfigPath, type LocalConfigRequest } from '../../config/local-config.js';
import { rejectedKeys } from './previous-config.js';
import type { UpgradeState } from './upgrade-state.js';

/** As in docs/api/cli-json.md. */
export type UpgradeReport = {
  readonly state: 'pending' | 'held' | 'finished';
  readonly schema: number;
  readonly supported_schema: number;
  readonly hold_time: string | null;
  readonly nodes:
    | readonly { readonly id: string; readonly supported_schema: number | null; readonly held: boolean }[]
    | null;
  readonly rejected_keys: readonly string[];
};

/** Throws ConfigError. */
export function reportUpgrade(
  { configPath }: LocalConfigRequest,
  { schema, hold, nodes }: UpgradeState,
): UpgradeReport {
  const isFinished = schema >= newestSchema;
  return {
    state: isFinished ? 'finished' : hold ? 'held' : 'pending',
    schema,
    supported_schema: newestSchema,
    hold_time: hold ? new Date(hold.time).toISOString() : null,
    nodes:
      nodes?.map((node) => ({
        id: node.id,
        supported_schema: node.supportedSchema ?? null,
        held: node.hold !== undefined,
      })) ?? null,
    rejected_keys: isFinished ? [] : rejectedKeys(ConfigFile.read(localConfigPath(configPath)).content),
  };
}

/** Whether this version runs on data with that schema. */
export function isServed(schema: number): boolean {
  return schema >= oldestServedSchema;
}
