import type { MailState } from '../../features/notifications/email/mail.js';

export function encodeMail({ available, address, withText, unconfirmed, refused }: MailState) {
  return { available, address, withText, unconfirmedAddress: unconfirmed, refused };
}
