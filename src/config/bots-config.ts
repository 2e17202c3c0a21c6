import { z } from 'zod';
import { bare, section } from './config-values.js';
import { proxiesSchema } from './limits-config.js';

export type BotsConfig = {
  /** Whether hooks and slash commands may call anybody. */
  readonly outgoing: boolean;
  /** Addresses and networks that are not public but may be called. */
  readonly allowed: readonly string[];
};

export const botsSchema = section(
  {
    outgoing: bare(z.boolean({ error: 'must be true or false' })).default(true),
    allowed_addresses: proxiesSchema.default([]),
  },
  'must be a JSON object',
);
