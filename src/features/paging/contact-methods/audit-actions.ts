export const pagingActions = {
  'paging.change': 'a paging setting was changed',
} as const;

declare module '../../../chat/service/audit-actions.js' {
  interface AuditActions {
    contactMethods: keyof typeof pagingActions;
  }
}
