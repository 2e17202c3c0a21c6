import type { z } from 'zod';
import type {
  NtfySettings,
  PagingSettings,
  PushoverSettings,
  TwilioSettings,
} from '../adapters/phones/paging-settings.js';
import {
  accountSidPattern,
  isExposed,
  isProviderUrl,
  senderPattern,
  trimProviderUrl,
  usualProviderUrls,
} from '../model/content/provider-setup.js';
import type { ConfigFile } from './config-file.js';
import { filled, flag, section, trimmed, webAddress } from './config-values.js';
import { findSecret } from './secret-file.js';

type Environment = Readonly<Record<string, string | undefined>>;

const serviceUrl = trimmed.refine(isProviderUrl, {
  error: 'must be an http or https URL without a password or query',
});

const ntfySchema = section(
  {
    url: serviceUrl.describe(
      'URL of the ntfy server. Using `http://` for another machine requires `"insecure": true`',
    ),
    token: filled.optional().describe('access token. Variable: `HOLDFAST_NTFY_TOKEN`'),
    token_file: filled.optional(),
    user: filled.optional().describe('username, instead of a token'),
    password: filled.optional().describe("the user's password. Variable: `HOLDFAST_NTFY_PASSWORD`"),
    password_file: filled.optional(),
  },
  'must specify a server, as in {"url": "https://ntfy.example.org", "token": "…"}',
);

const pushoverSchema = section(
  {
    token: filled
      .optional()
      .describe("the application's API token, which is required. Variable: `HOLDFAST_PUSHOVER_TOKEN`"),
    token_file: filled.optional(),
    url: serviceUrl.default(usualProviderUrls.pushover).describe("URL of Pushover's API"),
  },
  'must be {"token": "…"}',
);

const twilioSchema = section(
  {
    account_sid: trimmed
      .regex(accountSidPattern, { error: 'must be "AC" and 32 hexadecimal digits' })
      .describe('the account SID'),
    auth_token: filled
      .optional()
      .describe(
        "the account's primary auth token, which is required. Variable: `HOLDFAST_TWILIO_AUTH_TOKEN`",
      ),
    auth_token_file: filled.optional(),
    from: trimmed
      .regex(senderPattern, {
        error: 'must be a phone number with its country code and no spaces, such as +15551234567',
      })
      .describe('the Twilio number that SMS and calls come from'),
    sms: flag.default(true).describe('offer SMS'),
    voice: flag.default(true).describe('offer calls'),
    url: serviceUrl.default(usualProviderUrls.twilio).describe("URL of Twilio's API"),
  },
  'must be {"account_sid": "AC…", "auth_token": "…", "from": "+15551234567"}',
);

export const pagingSchema = section(
  {
    ntfy: ntfySchema.optional().meta({ description: 'an [ntfy server](paging.md#ntfy)', fallback: 'off' }),
    pushover: pushoverSchema
      .optional()
      .meta({ description: 'a [Pushover application](paging.md#pushover)', fallback: 'off' }),
    twilio: twilioSchema
      .optional()
      .meta({ description: 'a [Twilio account](paging.md#twilio) for SMS and calls', fallback: 'off' }),
    callbacks: flag.default(true).describe('whether Pushover and Twilio can reach the workspace'),
    callback_url: webAddress.optional().meta({
      description: 'URL for all callbacks, without a path',
      fallback: '`url`, then the web addresses',
    }),
  },
  'must be an object with "ntfy", "pushover" or "twilio"',
);

/** `insecure`: allows plain text to other machines. Throws ConfigError. */
export function readPaging(
  source: ConfigFile,
  given: z.infer<typeof pagingSchema>,
  insecure: boolean,
  env: Environment,
): PagingSettings {
  const reader = (name: string) => new ProviderReader(source, name, insecure, env);
  return {
    ntfy: given.ntfy && readNtfy(reader('ntfy'), given.ntfy),
    pushover: given.pushover && readPushover(reader('pushover'), given.pushover),
    twilio: given.twilio && readTwilio(reader('twilio'), given.twilio),
    callbacks: given.callbacks,
    callbackUrl: given.callback_url,
  };
}

function readNtfy(reader: ProviderReader, given: z.infer<typeof ntfySchema>): NtfySettings {
  const { user } = given;
  const token = reader.secret('token', given.token, given.token_file);
  const password = reader.secret('password', given.password, given.password_file);
  if (token !== undefined && user !== undefined)
    reader.refuse('user', 'cannot be used together with a token. Remove one of the two.');
  if (user !== undefined && password === undefined) reader.missing('password');
  if (user === undefined && password !== undefined) reader.refuse('user', 'is missing. A password needs it.');
  return { url: reader.url(given.url), token, user, password };
}

function readPushover(reader: ProviderReader, given: z.infer<typeof pushoverSchema>): PushoverSettings {
  const token = reader.secret('token', given.token, given.token_file) ?? reader.missing('token');
  return { url: reader.url(given.url), token };
}

function readTwilio(reader: ProviderReader, given: z.infer<typeof twilioSchema>): TwilioSettings {
  const { account_sid: accountSid, from, sms, voice } = given;
  const authToken =
    reader.secret('auth_token', given.auth_token, given.auth_token_file) ?? reader.missing('auth_token');
  return { url: reader.url(given.url), accountSid, authToken, from, sms, voice };
}

/** Reads the keys that all providers' sections have in common. */
class ProviderReader {
  constructor(
    private readonly source: ConfigFile,
    private readonly name: string,
    private readonly insecure: boolean,
    private readonly env: Environment,
  ) {}

  url(text: string): string {
    if (isExposed(text) && !this.insecure)
      this.refuse('url', 'must use https, unless it is on this machine or "insecure" is true');
    return trimProviderUrl(text);
  }

  secret(key: string, written: string | undefined, path: string | undefined): string | undefined {
    const at = ['paging', this.name, `${key}_file`];
    return findSecret(this.source, { environment: this.env[this.variableOf(key)], written, path, at });
  }

  missing(key: string): never {
    const places = `here, in a file named by ${key}_file, or in the environment variable ${this.variableOf(key)}`;
    this.refuse(key, `is missing. Set it ${places}.`);
  }

  refuse(key: string, message: string): never {
    throw this.source.error(['paging', this.name, key], message);
  }

  private variableOf(key: string): string {
    return `HOLDFAST_${this.name}_${key}`.toUpperCase();
  }
}
