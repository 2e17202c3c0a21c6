import type { DeviceInUse } from '../../../../chat/auth/sessions/known-devices.js';
import type { OpenedSession } from '../../../../chat/auth/sessions/session-opening.js';
import type { SessionStore } from '../../../../chat/auth/sessions/session-store.js';
import type { Time } from '../../../../chat/context/types.js';
import type { ChatError } from '../../../../chat/errors/chat-error.js';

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
  /** The code of an email invitation. Default: none. */
  readonly invitation?: string;
  /** Logs in to an account that the person has, to link it. */
  readonly existing?: Parameters<SessionStore['login']>[0] | undefined;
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
