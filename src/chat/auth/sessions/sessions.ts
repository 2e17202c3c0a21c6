import { ChatError } from '../../errors/chat-error.js';
import type { SecondStepResponse } from '../second-factor/second-step.js';
import type { DeviceInUse } from './known-devices.js';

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

export type AuthenticateOptions = {
  readonly patient?: boolean | undefined;
  readonly current?: boolean | undefined;
  readonly address?: (() => string) | undefined;
};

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
