export const signInActions = {
  'account.newcomer': 'a first sign-in through a provider or directory created an account',
  'account.link': 'an account was linked to a provider or directory',
  'account.unlink': 'an account was unlinked from a provider or directory',
  'account.suspend': 'an account was suspended because its provider denied access',
  'account.resume': 'a suspension ended',
  'break-glass.grant': 'an owner gave someone emergency access',
  'break-glass.withdraw': 'emergency access was withdrawn',
  'break-glass.login': 'someone signed in with emergency access while the provider was down',
  'break-glass.end': 'an emergency session ended',
} as const;

declare module '../../../chat/service/audit-actions.js' {
  interface AuditActions {
    singleSignOn: keyof typeof signInActions;
  }
}
