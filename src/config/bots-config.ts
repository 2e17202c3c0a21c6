import { flag, section } from './config-values.js';
import { proxiesSchema } from './limits-config.js';

export type BotsConfig = {
  /** Whether hooks and slash commands may call anybody. */
  readonly outgoing: boolean;
  /** Addresses and networks that are not public but may be called. */
  readonly allowed: readonly string[];
};

export const botsSchema = section(
  {
    outgoing: flag
      .default(true)
      .describe('allow [outgoing webhooks](../api/bots.md#outgoing-webhooks) and slash commands'),
    allowed_addresses: proxiesSchema
      .default([])
      .describe(
        'private addresses or networks that outgoing webhooks may connect to, even without TLS. Every channel owner can then send requests to those addresses',
      ),
  },
  'must be a JSON object',
);
