import type { Time } from '../../context/types.js';

export type Passkey = {
  readonly id: string;
  readonly name: string;
  /** The page's domain, or one above it, where browsers offer the passkey. */
  readonly domain: string;
  readonly createTime: Time;
  readonly useTime: Time;
  readonly synced: boolean;
};

export type SecondFactorState = {
  /** When the authenticator app was set up; 0: there is none. */
  readonly codesTime: Time;
  readonly passkeys: readonly Passkey[];
  /** Number of recovery codes that are left. */
  readonly recoveryCodes: number;
  readonly recoveryTime: Time;
  /** The service requires a second factor of this account, for logins from `requiredTime` on. */
  readonly isRequired: boolean;
  readonly requiredTime: Time;
  /** When an administrator has removed the second factor; 0: never, or the person has read it. */
  readonly resetTime: Time;
};

/** How a person can prove again who they are. */
export type ProofWays = {
  readonly password: boolean;
  /** There is an authenticator app. Without `password`, recovery codes work in any case. */
  readonly codes: boolean;
  /** Options for the browser; '': no passkey works on this page. */
  readonly passkey: string;
  /** The account has neither a password nor a second factor: only a new login proves it. */
  readonly loginOnly: boolean;
};

/** New recovery codes; empty if the account has some already. */
export type NewCodes = { readonly recoveryCodes: readonly string[] };
