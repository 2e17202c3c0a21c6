import type { Caller } from '../../../chat/context/types.js';
import type { MailLanguage } from './mail-tables.js';

/** What a person wants to be sent. */
export type MailSettingsUpdate = {
  readonly address: string;
  /** Letters contain the beginnings of messages. */
  readonly withText: boolean;
  readonly language: MailLanguage;
};

export type MailState = {
  /** Whether the server sends mail. */
  readonly available: boolean;
  /** The confirmed address; '': none. */
  readonly address: string;
  readonly withText: boolean;
  /** An address to which a code was sent that has not been entered yet; '': none. */
  readonly unconfirmed: string;
  /** The last address was forgotten, because its mail server refused it for good. */
  readonly refused: boolean;
};

/** Mail about unread messages, for people who have not been there for a while. */
export interface Mail {
  state(caller: Caller): Promise<MailState>;
  /**
   * Sends a code to a new address. Throws MAIL_OFF, MAIL_ADDRESS_INVALID, MAIL_ADDRESS_REFUSED, MAIL_CODES_TOO_MANY,
   * MAIL_NOT_SENT or UPGRADE_UNFINISHED.
   */
  set(caller: Caller, wish: MailSettingsUpdate): Promise<MailState>;
  /** Uses the address from now on. Throws MAIL_CODE_WRONG. */
  confirm(caller: Caller, code: string): Promise<MailState>;
  /** Idempotent. */
  remove(caller: Pick<Caller, 'accountId'>): Promise<void>;
  /** For the link in letters, without a login. Returns false if the link is no longer valid. */
  stop(link: string): Promise<boolean>;
  /** Sends a letter for a test. Returns what the mail server has answered. Throws MAIL_OFF, MAIL_ADDRESS_INVALID. */
  test(address: string): Promise<{ readonly sent: boolean; readonly answer: string }>;
}
