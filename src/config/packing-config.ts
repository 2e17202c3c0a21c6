import { z } from 'zod';
import type { PackingOptions } from '../chat/packs/packing-options.js';
import { bare, section } from './config-values.js';

export type PackingConfig = Required<
  Pick<PackingOptions, 'enabled' | 'keep' | 'interval' | 'keepReplaced' | 'gentleness'>
>;

const between = (least: number, most: number) => {
  const form = { error: `must be a number from ${least} to ${most}` };
  return z.number(form).min(least, form).max(most, form);
};

export const packingSchema = section(
  {
    enabled: bare(z.boolean({ error: 'must be true or false' })).default(true),
    keep_messages: bare(between(1, 1_000_000).int({ error: 'must be a whole number' })).default(2_000),
    // With these limits, deleted text leaves the packs within a day.
    interval_seconds: bare(between(1, 7_200)).default(3_600),
    keep_replaced_hours: bare(between(0.01, 18)).default(6),
    rest_ratio: bare(between(0, 9)).default(9),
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
