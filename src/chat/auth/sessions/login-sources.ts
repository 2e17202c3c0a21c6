// What logins need from single sign-on, which is built on top of sessions.
import type { OpenedSession } from './session-opening.js';

/** A login with a passkey that is not verified yet. `open` creates the break-glass session. */
export type BreakGlassAttempt = {
  readonly accountId: string;
  readonly passkey: string;
  readonly address: string;
  readonly open: () => Promise<OpenedSession>;
};

/** Decides who may log in with a password or a passkey. */
export interface LocalLoginRule {
  /** Throws PASSWORDS_OFF. */
  require(accountId: string): Promise<void>;
  /** Whether the account is linked to a provider or a directory. */
  hasProvider(accountId: string): Promise<boolean>;
  /** For each use of an on-call token. Throws ON_CALL_TOKEN_PAUSED. */
  requireTokenOwner?(accountId: string): Promise<void>;
  /** For people whom `require` refuses. Undefined if no provider is down. Throws ChatError. */
  breakGlass?(attempt: BreakGlassAttempt): Promise<OpenedSession | undefined>;
}

/** A person as an organisation's directory describes it. */
export type DirectoryPerson = {
  /** Identifies the entry for ever, whatever its name becomes. */
  readonly subject: string;
  /** The name that the person signs in with. */
  readonly name: string;
  readonly displayName: string;
  /** Those groups for which there are rules, by the names that the rules use. Undefined: unknown. */
  readonly groups: readonly string[] | undefined;
};

/** Checks passwords against an organisation's directory. */
export interface DirectoryAuthenticator {
  /** Undefined if the name or the password is wrong. Throws ChatError. */
  prove(name: string, password: string): Promise<DirectoryPerson | undefined>;
  /** Finds or creates the person's account. Throws ChatError. */
  enter(
    person: DirectoryPerson,
    address: string,
  ): Promise<{ readonly accountId: string; readonly folded: string }>;
}

/** A person whom a provider has proven, and who has no account here yet. */
export type AccountClaim = {
  /** Identifies the person at the provider. */
  readonly claimant: string;
  /** An email address that the provider has verified; '': none. */
  readonly verifiedAddress: string;
  /** The code of an email invitation; '': none. */
  readonly invitation: string;
  /** For a new account; '': the best of `names`. */
  readonly username: string;
  readonly names: readonly string[];
  readonly displayName: string;
  /** For the audit log. */
  readonly ip: string;
};

/** Undefined: the person is not expected. `taken`: the new account needs another username than this. */
export type ClaimOutcome = { readonly accountId: string } | { readonly taken: string } | undefined;
