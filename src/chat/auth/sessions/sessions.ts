import type { Caller, Session, Time } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import type { SecondStepResponse } from '../second-factor/second-step.js';
import type { DeviceInUse } from './known-devices.js';
import type { OpenedSession } from './session-opening.js';

export type LoginRequest = {
  /** '': a ticket or a passkey says who it is. */
  readonly username: string;
  readonly password: string;
  readonly deviceName: string;
  /** Where the login comes from. Wrong passwords are counted per origin. Default: ''. */
  readonly origin?: string;
  /** IP address of the caller, for the audit log. */
  readonly address?: string;
  /** Stands for the password in the second step (`NeededStep.ticket`). */
  readonly ticket?: string;
  readonly second?: SecondStepResponse;
  /** The person has also signed in through a provider. Then a password counts even where it alone does not. */
  readonly alsoProven?: boolean;
  /** What the caller uses. Default: unknown. */
  readonly device?: DeviceInUse;
};

export interface SessionWatcher {
  /** `sessionId`: undefined if any may have ended. */
  onSessionEnded(sessionId: string | undefined): void;
}

export interface Sessions {
  /** Throws SecondStepNeeded if the first proof is right and there has to be another one. */
  login(request: LoginRequest): Promise<OpenedSession>;
  /**
   * Returns the session's account. Throws TOKEN_MALFORMED, SESSION_ENDED, SESSION_EXPIRED or
   * IMPORT_UNFINISHED. `address`: IP address of the caller. `current`: without the cache of logins, so that a
   * session that another node has ended is refused at once.
   */
  authenticate(
    token: string,
    options?: {
      readonly patient?: boolean | undefined;
      readonly current?: boolean | undefined;
      readonly address?: (() => string) | undefined;
    },
  ): Promise<Caller>;
  /** Reads a session within 0.1 s, without extending it. Throws SESSION_ENDED, SESSION_EXPIRED or IMPORT_UNFINISHED. */
  expiryOf(caller: Caller): Promise<Time>;
  /** Reports the sessions that any node ends from now on. Idempotent. */
  watchEndings(watcher: SessionWatcher): void;
  logout(caller: Caller): Promise<void>;
  list(caller: Caller): Promise<readonly Session[]>;
  revoke(caller: Caller, sessionId: string): Promise<void>;
  /** Ends all sessions of the account but the caller's. */
  revokeOthers(caller: Caller): Promise<void>;
  /** Names a device, or confirms that a new one is the caller's. */
  update(caller: Caller, update: SessionUpdate): Promise<Session>;
}

export type SessionUpdate = {
  readonly sessionId: string;
  /** Undefined: it stays. */
  readonly deviceName: string | undefined;
  /** A session can't confirm itself: then nothing changes. */
  readonly confirm: boolean;
};

/** Throws DEVICE_NAME_TOO_LONG. */
export function requireDeviceName(name: string): void {
  if (Array.from(name).length > 64) throw new ChatError('DEVICE_NAME_TOO_LONG');
}
