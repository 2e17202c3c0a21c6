import type { MailEncryption, MailProblem } from '../../../../model/content/mail-server.js';

export type OAuth2Settings = {
  readonly tokenUrl: string;
  readonly clientId: string;
  readonly clientSecret?: string | undefined;
  /** Undefined: the client credentials grant. */
  readonly refreshToken?: string | undefined;
  readonly scope?: string | undefined;
};

/** What it takes to hand an email to a mail server. */
export type MailLogin = {
  readonly host: string;
  readonly port: number;
  readonly tls: MailEncryption;
  readonly user?: string | undefined;
  readonly password?: string | undefined;
  /** `user` logs in with access tokens instead of a password. */
  readonly oauth2?: OAuth2Settings | undefined;
  /** ADDRESS or NAME <ADDRESS>. */
  readonly from: string;
};

export type Email = {
  /** A valid address. */
  readonly to: string;
  readonly subject: string;
  /** Plain text, in lines of any length. */
  readonly text: string;
  /**
   * The same for each attempt to send this letter, so that mail programs can recognise a second copy. Default: a new
   * one.
   */
  readonly id?: string;
  /** URL that stops these letters when it is called with POST (RFC 8058). */
  readonly stopLink?: string;
};

/**
 * 'refused': the address does not exist. 'later': the letter was not taken, but may be another time. 'down': no letter
 * can be sent at the moment.
 */
export type MailResult = 'accepted' | 'refused' | 'later' | 'down';

/** `answer`: what the mail server has said, or why it could not be reached. */
export type MailOutcome = {
  readonly result: MailResult;
  readonly answer: string;
  readonly problem?: MailProblem;
};

/** Hands letters over to a mail server. */
export interface MailService {
  /** After so many emails in a minute, invitations and emails about unread messages wait. Default: 25. */
  readonly digestsPerMinute?: number | undefined;
  /**
   * `onReady`: called when the server has accepted the address and waits for the text. If it rejects, nothing is sent,
   * and the result is 'later'. Never throws.
   */
  send(letter: Email, onReady?: () => Promise<void>): Promise<MailOutcome>;
  /** Ends what is being sent: at once, or within some seconds if the server has the text already. */
  close(): void;
}

/** Hours after which somebody who does not use a client counts as away. */
export const defaultAwayHours = 4;

export type MailOptions = {
  readonly service: MailService;
  /** URLs of the page on several servers, the best first; none: unknown. */
  readonly pages: () => readonly string[];
  /** Milliseconds after which somebody who does not use a client counts as away. */
  readonly patience: number;
  /** Milliseconds between two rounds of digests. Default: a minute. */
  readonly interval?: number | undefined;
};
