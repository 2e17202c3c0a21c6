import { z } from 'zod';
import type { PackingOptions } from '../chat/packs/packing-options.js';
import { bare, flag, section } from './config-values.js';

export type PackingConfig = Required<
  Pick<PackingOptions, 'enabled' | 'keep' | 'interval' | 'keepReplaced' | 'gentleness'>
>;

const between = (least: number, most: number) => {
  const form = { error: `must be a number from ${least} to ${most}` };
  return z.number(form).min(least, form).max(most, form);
};

export const packingSchema = section(
  {
    enabled: flag
      .default(true)
      .describe(
        'compress old messages into packs. If this is off, existing packs are still read, and still rewritten after deletions',
      ),
    keep_messages: bare(between(1, 1_000_000).int({ error: 'must be a whole number' }))
      .default(2_000)
      .describe(
        'number of recent messages per conversation that stay in the database until they are a week old. After 30 seconds above 250 messages per second, a cluster keeps only an eighth as many',
      ),
    // With these limits, deleted text leaves the packs within a day.
    interval_seconds: bare(between(1, 7_200))
      .default(3_600)
      .describe(
        'time between packing runs over all conversations, up to 7200. Growing conversations are checked every 20 s',
      ),
    keep_replaced_hours: bare(between(0.01, 18))
      .default(6)
      .describe(
        'how long a replaced pack stays on disk, from 0.01 to 18. A backup or export must finish within this time',
      ),
    rest_ratio: bare(between(0, 9))
      .default(9)
      .describe(
        'while people are sending messages, packing pauses for this multiple of the time it spent working, from 0 to 9',
      ),
  },
  'must be a JSON object',
);

export function readPacking(file: z.infer<typeof packingSchema>): PackingConfig {
  return {
    enabled: file.enabled,
    keep: file.keep_messages,
    interval: file.interval_seconds * 1_000,
    keepReplaced: file.keep_replaced_hours * 3_600_000,
    gentleness: file.rest_ratio,
  };
}
