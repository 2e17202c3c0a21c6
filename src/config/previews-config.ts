import { z } from 'zod';
import { bare, section } from './config-values.js';
import { proxiesSchema } from './limits-config.js';

/** `allowed`: addresses and networks that are not public but may be called. */
export type PreviewsConfig = { readonly allowed: readonly string[] };

export const previewsSchema = section(
  {
    enabled: bare(z.boolean({ error: 'must be true or false' })),
    allowed_addresses: proxiesSchema.default([]),
  },
  'must be {"enabled": true} or {"enabled": false}',
);
