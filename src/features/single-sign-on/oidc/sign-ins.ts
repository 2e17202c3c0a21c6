import type { DeviceInUse } from '../../../chat/auth/sessions/known-devices.js';
import type { OpenedSession } from '../../../chat/auth/sessions/session-opening.js';
import type { Sessions } from '../../../chat/auth/sessions/sessions.js';
import type { Caller, Time } from '../../../chat/context/types.js';
import type { ChatError } from '../../../chat/errors/chat-error.js';

export type SignInWays = {
  readonly providers: readonly { readonly id: string; readonly name: string }[];
  readonly passwords: 'everybody' | 'owners';
};

export type BeginRequest = {
  readonly provider: string;
  readonly deviceName: string;
  /** IP address of the caller. */
  readonly address: string;
  /** Origin of the service's address to which the provider sends the browser back. */
  readonly origin: string;
};

/** `ticket`: a secret of the beginner, which needs it to finish. */
export type Begun = { readonly ticket: string; readonly expireTime: Time };

/**
 * 'waiting': the browser is not done yet. 'choice': the person is new here and its username is taken: another one is
 * needed, or a login to the account that it has.
 */
export type Finished =
  | ({ readonly state: 'done' } & OpenedSession)
  | { readonly state: 'waiting' }
  | { readonly state: 'choice'; readonly username: string };

export type FinishRequest = {
  readonly ticket: string;
  /** What the browser got; '' for a program. */
  readonly code: string;
  /** For a new account; '': one that the provider suggests. */
  readonly username: string;
  /** Logs in to an account that the person has, to link it. */
  readonly existing?: Parameters<Sessions['login']>[0] | undefined;
  /** What the beginner uses. Default: unknown. */
  readonly device?: DeviceInUse | undefined;
};

/** The end of a sign-in in the browser. `code`: for the page that began it; undefined for a program. */
export type CameBack = {
  /** With `code`: the origin of the page that began. */
  readonly origin?: string;
  readonly code?: string;
  readonly error?: ChatError;
};

/** A provider that an account can be used with. */
export type OwnLink = {
  readonly id: string;
  readonly provider: string;
  readonly label: string;
  readonly createTime: Time;
};

/** Signs people in through their organisation (OpenID Connect). Every step can be made through any node. */
export interface SignIns {
  ways(): SignInWays;
  /** For a page: returns the provider's address. Throws SIGN_IN_PROVIDER_UNKNOWN or SIGN_IN_PROVIDER_DOWN. */
  begin(request: BeginRequest, caller?: Caller): Promise<Begun & { readonly url: string }>;
  /** For a program that has no browser of its own: returns a code that a person types in one. */
  beginElsewhere(request: BeginRequest): Promise<Begun & { readonly typed: string }>;
  /** Who waits for this code. Throws SIGN_IN_CODE_WRONG. */
  look(
    typed: string,
  ): Promise<{ readonly deviceName: string; readonly address: string; readonly provider: string }>;
  /**
   * The person wants to sign a program in. Returns the provider's address. `browser`: a secret of the browser, which has to
   * come back with it. `origin`: the address that it uses; undefined: unknown.
   */
  confirm(typed: string, browser: string, origin: string | undefined): Promise<string>;
  /** The provider has sent a browser back. Throws SIGN_IN_ENDED if that is nobody's sign-in, or another browser's. */
  back(provider: string, answer: URLSearchParams, browser: string): Promise<CameBack>;
  finish(request: FinishRequest): Promise<Finished>;
  /** Adds the provider to the caller's account. Throws LINK_TAKEN. */
  link(caller: Caller, request: Pick<FinishRequest, 'ticket' | 'code'>): Promise<void>;
  links(caller: Caller): Promise<{
    readonly links: readonly OwnLink[];
    readonly hasPassword: boolean;
    readonly mayHavePassword: boolean;
  }>;
  /** Throws LAST_WAY_IN and LINK_REQUIRED. */
  unlink(caller: Caller, id: string): Promise<void>;
  /** The provider says that somebody has signed out there. Throws SIGN_IN_FAILED for anybody else's message. */
  notice(provider: string, message: string): Promise<void>;
}
