export const mailServerActions = {
  'mail-server.change': 'an owner set up or changed the mail server',
  'mail-server.remove': 'an owner removed the mail server',
} as const;

declare module '../../../chat/service/audit-actions.js' {
  interface AuditActions {
    notifications: keyof typeof mailServerActions;
  }
}
