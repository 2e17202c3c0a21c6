import type { ConfigFile } from './config-file.js';
import { filled, trimmed } from './config-values.js';
import { findSecret } from './secret-file.js';

/** Guesses are not limited, so the length has to protect the token. */
const tokenForm = /^[\x21-\x7e]{16,}$/;

/** Top-level keys of the configuration file. */
export const metricsKeys = {
  metrics_token: trimmed
    .optional()
    .describe(
      'bearer token that [Prometheus](monitoring.md#prometheus) sends to read `/metrics`. Variable: `HOLDFAST_METRICS_TOKEN`',
    ),
  metrics_token_file: filled.optional(),
};

/** Throws ConfigError. */
export function readMetricsToken(
  source: ConfigFile,
  file: { readonly [Key in keyof typeof metricsKeys]?: string | undefined },
  env: Readonly<Record<string, string | undefined>>,
): string | undefined {
  const token = findSecret(source, {
    environment: env.HOLDFAST_METRICS_TOKEN,
    written: file.metrics_token,
    path: file.metrics_token_file,
    at: ['metrics_token_file'],
  });
  if (token === undefined || tokenForm.test(token)) return token;
  throw source.error(
    ['metrics_token'],
    'must have at least 16 characters and no spaces, also if it comes from metrics_token_file or HOLDFAST_METRICS_TOKEN',
  );
}
