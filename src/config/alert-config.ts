import type { ConfigFile } from './config-file.js';
import { filled, trimmed } from './config-values.js';
import { findSecret } from './secret-file.js';

/** Both URLs are secrets, so no message may contain them. */
export type AlertConfig = {
  /** Receives a POST when this server cannot report its trouble in the system channel. */
  readonly alertWebhook?: string | undefined;
  /** Receives a GET every minute while the store can commit. */
  readonly heartbeatUrl?: string | undefined;
};

/** Top-level keys of the configuration file. */
export const alertKeys = {
  alert_webhook: trimmed
    .optional()
    .describe(
      'URL that receives [outage alerts](outage-alerts.md#add-a-webhook). Variable: `HOLDFAST_ALERT_WEBHOOK`',
    ),
  alert_webhook_file: filled.optional(),
  heartbeat_url: trimmed
    .optional()
    .describe(
      'URL that is [requested every minute](outage-alerts.md#set-up-a-heartbeat) while messages can be saved. Variable: `HOLDFAST_HEARTBEAT_URL`',
    ),
  heartbeat_url_file: filled.optional(),
};

/** Throws ConfigError. */
export function readAlerts(
  source: ConfigFile,
  file: { readonly [Key in keyof typeof alertKeys]?: string | undefined },
  env: Readonly<Record<string, string | undefined>>,
): AlertConfig {
  const read = (key: 'alert_webhook' | 'heartbeat_url'): string | undefined => {
    const variable = `HOLDFAST_${key.toUpperCase()}`;
    const url = findSecret(source, {
      environment: env[variable],
      written: file[key],
      path: file[`${key}_file`],
      at: [`${key}_file`],
    });
    if (url === undefined || (/^https?:\/\/\S+$/i.test(url) && URL.canParse(url))) return url;
    throw source.error(
      [key],
      `must be an http or https URL, also if it comes from ${key}_file or ${variable}`,
    );
  };
  return { alertWebhook: read('alert_webhook'), heartbeatUrl: read('heartbeat_url') };
}
