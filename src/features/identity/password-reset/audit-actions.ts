export const passwordResetActions = {
  'account.reset-request': 'someone requested a password reset email for an account',
  'password-reset.on': 'password reset by email was turned on',
  'password-reset.off': 'password reset by email was turned off',
} as const;

declare module '../../../chat/service/audit-actions.js' {
  interface AuditActions {
    passwordReset: keyof typeof passwordResetActions;
  }
}
