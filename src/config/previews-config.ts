import { flag, section } from './config-values.js';
import { proxiesSchema } from './limits-config.js';

/** `allowed`: addresses and networks that are not public but may be called. */
export type PreviewsConfig = { readonly allowed: readonly string[] };

export const previewsSchema = section(
  {
    enabled: flag.describe('fetch link previews'),
    allowed_addresses: proxiesSchema
      .default([])
      .describe(
        'private addresses or networks that previews may be fetched from. Every user can then see the titles of pages at those addresses',
      ),
  },
  'must be {"enabled": true} or {"enabled": false}',
);
