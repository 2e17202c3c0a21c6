import type { MailLogin } from '../../features/messaging/notifications/email/mail-service.js';
import type { Detour } from '../outbound-http/dial.js';
import type { SavedTokens } from './token-file.js';

export type SmtpSettings = MailLogin & {
  /** As in `MailService`. */
  readonly digestsPerMinute?: number | undefined;
  /** Milliseconds that the server has for each answer. Default: 60,000. */
  readonly patience?: number;
  /** Default: only this node connects. */
  readonly detour?: Detour | undefined;
  /** Default: a new refresh token is kept only in memory. */
  readonly savedTokens?: SavedTokens | undefined;
};
