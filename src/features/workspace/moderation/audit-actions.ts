export const moderationActions = {
  'message.delete': 'an admin deleted messages',
  'report.dismiss': 'an admin dismissed a report',
} as const;

declare module '../../../chat/service/audit-actions.js' {
  interface AuditActions {
    moderation: keyof typeof moderationActions;
  }
}
