export const rotationActions = {
  'secrets.rotate': 'a rotation of the secrets began',
  'secrets.end-sessions': 'a rotation of the secrets signed everyone out',
  'secrets.reset-two-factor': 'a rotation of the secrets reset all authenticator apps',
} as const;

declare module '../../chat/service/audit-actions.js' {
  interface AuditActions {
    secrets: keyof typeof rotationActions;
  }
}
