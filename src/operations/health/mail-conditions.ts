import type { Chat } from '../../features/create-chat.js';
import { nodeName, type Condition } from '../../node/conditions/conditions.js';

/** Failures of email that no sender sees. They name no account. */
export function mailConditions(
  nodeId: string,
  {
    mailer,
    resetRequests,
    invitationFailures,
  }: Pick<Chat, 'mailer' | 'resetRequests' | 'invitationFailures'>,
): Condition[] {
  const conditions: Condition[] = [];
  if (mailer.isPasswordMissing)
    conditions.push({
      id: 'MAIL_PASSWORD_MISSING',
      severity: 'warning',
      nodeId: '',
      message: "No email is sent, because the mail server's password is missing. Backups don't include it.",
      remedy: 'Ask an owner to enter the password again under Admin → Email.',
    });
  if (resetRequests.isFailing)
    conditions.push({
      id: 'RESET_MAIL_FAILING',
      severity: 'warning',
      nodeId,
      message: `A password reset email could not be sent from ${nodeName(nodeId)}, so someone may be locked out.`,
      remedy:
        'The server\'s log has the reason, and the audit log names the account. To create a link yourself, run "holdfast admin reset NAME".',
    });
  if (invitationFailures.isFailing)
    conditions.push({
      id: 'INVITATION_FAILED',
      severity: 'warning',
      nodeId: '',
      message: 'An invitation email could not be sent.',
      remedy:
        'Ask an admin to check the list of invited people, and to resend or revoke the invitation (docs/admin/invitations.md).',
    });
  return conditions;
}
