import type { ProviderLogin } from '../../features/paging/contact-methods/paging-providers.js';
import type { Detour } from '../outbound-http/dial.js';

/** `url`: without a slash at its end. `detour`: set by a node of a cluster. */
type Service = { readonly url: string; readonly detour?: Detour | undefined };

export type NtfySettings = Service & {
  readonly token?: string | undefined;
  readonly user?: string | undefined;
  readonly password?: string | undefined;
};

export type PushoverSettings = Service & { readonly token: string };

export type TwilioSettings = Service & {
  readonly accountSid: string;
  readonly authToken: string;
  /** A phone number in E.164 form. */
  readonly from: string;
  readonly sms: boolean;
  readonly voice: boolean;
};

export type PagingSettings = {
  readonly ntfy?: NtfySettings | undefined;
  readonly pushover?: PushoverSettings | undefined;
  readonly twilio?: TwilioSettings | undefined;
  /** False: Pushover and Twilio can't reach the workspace. */
  readonly callbacks: boolean;
  /** The origin of all callbacks. Undefined: the workspace's own addresses. */
  readonly callbackUrl?: string | undefined;
};

export const noPaging: PagingSettings = { callbacks: true };

/** The file wins for each provider that it has. */
export function withStored(file: PagingSettings, stored: readonly ProviderLogin[]): PagingSettings {
  let { ntfy, pushover, twilio } = file;
  for (const { provider, url, account, sender, sms, voice, secret } of stored) {
    if (provider === 'pushover') pushover ??= { url, token: secret };
    else if (provider === 'twilio')
      twilio ??= { url, accountSid: account, authToken: secret, from: sender, sms, voice };
    else
      ntfy ??=
        account === '' ? { url, token: secret || undefined } : { url, user: account, password: secret };
  }
  return { ...file, ntfy, pushover, twilio };
}
