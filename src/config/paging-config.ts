import { z } from 'zod';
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
import { bare, filled, section, webAddress } from './config-values.js';
import { findSecret } from './secret-file.js';

type Environment = Readonly<Record<string, string | undefined>>;

const flag = bare(z.boolean({ error: 'must be true or false' }));
const serviceUrl = filled.trim().refine(isProviderUrl, {
  error: 'must be an http or https URL without a password or query',
});

const ntfySchema = section(
  {
    url: serviceUrl,
    token: filled.optional(),
    token_file: filled.optional(),
    user: filled.optional(),
    password: filled.optional(),
    password_file: filled.optional(),
  },
  'must specify a server, as in {"url": "https://ntfy.example.org", "token": "…"}',
);

const pushoverSchema = section(
  {
    token: filled.optional(),
    token_file: filled.optional(),
    url: serviceUrl.default(usualProviderUrls.pushover),
  },
  'must be {"token": "…"}',
);

const twilioSchema = section(
  {
    account_sid: filled.trim().regex(accountSidPattern, { error: 'must be "AC" and 32 hexadecimal digits' }),
    auth_token: filled.optional(),
    auth_token_file: filled.optional(),
    from: filled.trim().regex(senderPattern, {
      error: 'must be a phone number with its country code and no spaces, such as +15551234567',
    }),
    sms: flag.default(true),
    voice: flag.default(true),
    url: serviceUrl.default(usualProviderUrls.twilio),
  },
  'must be {"account_sid": "AC…", "auth_token": "…", "from": "+15551234567"}',
);

export const pagingSchema = section(
  {
    ntfy: ntfySchema.optional(),
    pushover: pushoverSchema.optional(),
    twilio: twilioSchema.optional(),
    callbacks: flag.default(true),
    callback_url: webAddress.optional(),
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
