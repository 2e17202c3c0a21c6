import { z } from 'zod';
import type { SmtpSettings } from '../adapters/smtp/smtp-settings.js';
import { isSender } from '../features/messaging/notifications/email/mail-address.js';
import {
  defaultAwayHours,
  type OAuth2Settings,
} from '../features/messaging/notifications/email/mail-service.js';
import { isLoopbackHost, isTokenUrl, usualMailPorts } from '../model/content/mail-server.js';
import type { ConfigFile } from './config-file.js';
import { bare, filled, section, trimmed, webAddress } from './config-values.js';
import { findSecret } from './secret-file.js';

export type MailConfig = SmtpSettings & {
  /** Milliseconds after which people who do not use a client are sent mail. */
  readonly awayTime: number;
  /** URL of the page to which letters lead. Undefined: those of the nodes. */
  readonly page: string | undefined;
};

const portForm = { error: 'must be a whole number from 1 to 65535' };
const countForm = { error: 'must be a whole number, at least 1' };

type Environment = Readonly<Record<string, string | undefined>>;

const oauth2Schema = section(
  {
    token_url: trimmed
      .refine(isTokenUrl, { error: 'must be an https URL' })
      .describe('URL of the token endpoint. It must use `https` unless it is on this machine'),
    client_id: trimmed.describe("the application's client ID"),
    client_secret: filled
      .optional()
      .describe("the application's client secret. Variable: `HOLDFAST_MAIL_CLIENT_SECRET`"),
    client_secret_file: filled.optional(),
    refresh_token: filled
      .optional()
      .describe(
        "the mailbox's refresh token. If it is not set, Holdfast uses the client credentials grant. Variable: `HOLDFAST_MAIL_REFRESH_TOKEN`",
      ),
    refresh_token_file: filled.optional(),
    scope: trimmed.optional().describe('the scope to request'),
  },
  'must be {"token_url": "…", "client_id": "…", …}',
);

export const mailSchema = section(
  {
    host: trimmed.describe('host name of the SMTP server. DNS takes precedence over `/etc/hosts`'),
    port: bare(z.int(portForm).min(1, portForm).max(65_535, portForm))
      .optional()
      .meta({ description: 'port of the SMTP server', fallback: '587; 465 with `tls`, 25 with `none`' }),
    tls: z
      .enum(['starttls', 'tls', 'none'], { error: 'must be "starttls", "tls" or "none"' })
      .default('starttls')
      .describe('`starttls` (never falls back to plain text), `tls`, or `none` for a server on this machine'),
    user: filled.optional().describe('SMTP username'),
    password: filled.optional().describe('SMTP password. Variable: `HOLDFAST_MAIL_PASSWORD`'),
    password_file: filled.optional(),
    oauth2: oauth2Schema
      .optional()
      .describe('authenticate with [OAuth2](notifications.md#oauth2) instead of a password'),
    from: trimmed
      .refine(isSender, {
        error: 'must be an email address, such as chat@example.org or Holdfast <chat@example.org>',
      })
      .describe('sender address. Bounces go to this address, and Holdfast does not read them'),
    after_hours: bare(
      z
        .number({ error: 'must be a number of hours' })
        .positive({ error: 'must be more than 0' })
        .max(720, { error: 'must be at most 720' }),
    )
      .default(defaultAwayHours)
      .describe('hours until a person is considered away, up to 720'),
    digests_per_minute: bare(z.int(countForm).min(1, countForm)).optional().meta({
      description:
        'emails a minute before unread-message emails and invitations wait. The default suits Exchange Online',
      fallback: '`25`',
    }),
    page: webAddress.optional().meta({
      description: 'URL for links in emails, without a path. Choose one that always leads to a running node',
      fallback: '`url` if it is set. Otherwise the first web address, with two more as fallbacks',
    }),
  },
  'must specify a mail server and a sender, as in {"host": "…", "from": "…", …}',
);

/** Throws ConfigError. */
export function readMail(
  source: ConfigFile,
  { host, tls, port, user, from, page, after_hours: hours, ...given }: z.infer<typeof mailSchema>,
  env: Environment,
): MailConfig {
  if (given.oauth2 && user === undefined)
    throw source.error(
      ['mail', 'user'],
      'is missing. With oauth2, set it to the address of the sending mailbox.',
    );
  if (given.oauth2 && (given.password ?? given.password_file) !== undefined)
    throw source.error(['mail', 'oauth2'], 'cannot be used together with a password. Remove one of the two.');
  const oauth2 = given.oauth2 && readOAuth2(source, given.oauth2, env);
  const password = findSecret(source, {
    environment: env.HOLDFAST_MAIL_PASSWORD,
    written: given.password,
    path: given.password_file,
    at: ['mail', 'password_file'],
  });
  if (user !== undefined && password === undefined && !oauth2)
    throw source.error(['mail', 'password'], missing('password'));
  if (user !== undefined && tls === 'none' && !isLoopbackHost(host)) {
    throw source.error(
      ['mail', 'tls'],
      `must not be "none", because the ${oauth2 ? 'token' : 'password'} would cross the network unencrypted`,
    );
  }
  return {
    host,
    port: port ?? usualMailPorts[tls],
    tls,
    user,
    password,
    oauth2,
    from,
    page,
    awayTime: hours * 3_600_000,
    digestsPerMinute: given.digests_per_minute,
  };
}

function readOAuth2(
  source: ConfigFile,
  given: z.infer<typeof oauth2Schema>,
  env: Environment,
): OAuth2Settings {
  const secret = (key: 'client_secret' | 'refresh_token'): string | undefined =>
    findSecret(source, {
      environment: env[variableOf(key)],
      written: given[key],
      path: given[`${key}_file`],
      at: ['mail', 'oauth2', `${key}_file`],
    });
  const [clientSecret, refreshToken] = [secret('client_secret'), secret('refresh_token')];
  if (clientSecret === undefined && refreshToken === undefined)
    throw source.error(['mail', 'oauth2', 'client_secret'], missing('client_secret'));
  return {
    tokenUrl: given.token_url,
    clientId: given.client_id,
    clientSecret,
    refreshToken,
    scope: given.scope,
  };
}

function variableOf(key: string): string {
  return `HOLDFAST_MAIL_${key.toUpperCase()}`;
}

function missing(key: string): string {
  return `is missing. Set it here, in a file named by ${key}_file, or in the environment variable ${variableOf(key)}.`;
}
