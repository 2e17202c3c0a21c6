import type { MailLogin } from '../../features/messaging/notifications/email/mail-service.js';
import type { Detour } from '../outbound-http/dial.js';

export type OAuth2Settings = {
  readonly tokenUrl: string;
  readonly clientId: string;
  readonly clientSecret: string | undefined;
  /** Undefined: the client credentials grant. */
  readonly refreshToken: string | undefined;
  readonly scope: string | undefined;
};

export type SmtpSettings = MailLogin & {
  /** `user` logs in with access tokens instead of a password. */
  readonly oauth2?: OAuth2Settings | undefined;
  /** As in `MailService`. */
  readonly digestsPerMinute?: number | undefined;
  /** Milliseconds that the server has for each answer. Default: 60,000. */
  readonly patience?: number;
  /** Default: only this node connects. */
  readonly detour?: Detour | undefined;
};
