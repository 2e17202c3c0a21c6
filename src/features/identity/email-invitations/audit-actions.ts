export const inviteeActions = {
  'invitation.email': 'someone was invited by email to create an account',
  'invitation.claim': 'someone was invited by email to claim an unused account',
  'invitation.address': 'an unused account was given an email address',
  'invitation.email-revoke': 'an email invitation was revoked, and its address was removed',
  'invitation.fail': 'an email invitation could not be sent',
  'account.claim': 'someone claimed an unused account with an invitation or a verified address',
} as const;

declare module '../../../chat/service/audit-actions.js' {
  interface AuditActions {
    emailInvitations: keyof typeof inviteeActions;
  }
}
