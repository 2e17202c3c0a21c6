import { serverMessages } from '../../../model/i18n/server-messages.js';
import { oneLine } from '../../messaging/notifications/content/one-line.js';
import type { Email } from '../../messaging/notifications/email/mail-service.js';
import type { InviteeRecord } from './tables.js';

type Details = {
  /** '': the workspace has no name. */
  readonly workspace: string;
  readonly name: string;
  /** Of the account to claim; '': there is none. */
  readonly username: string;
  readonly link: string;
  readonly days: number;
};

export function invitationEmail({ address, inviter, language }: InviteeRecord, details: Details): Email {
  const { t } = serverMessages[language];
  const { name, username, link, days } = details;
  const place = oneLine(details.workspace);
  const about = { inviter: oneLine(inviter), hasInviter: inviter !== '', place, hasPlace: place !== '' };
  const paragraphs = [
    name === '' ? t('invitation.greeting') : t('mail.greeting', { name: oneLine(name) }),
    t('invitation.intro', about),
    `${username === '' ? t('invitation.create') : t('invitation.claim', { username })}\n${link}`,
    t('invitation.validity', { count: days }),
    t('invitation.ignore'),
  ];
  return { to: address, subject: t('invitation.subject', about), text: paragraphs.join('\n\n') };
}
