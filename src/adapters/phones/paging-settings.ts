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
