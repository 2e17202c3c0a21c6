export const pagingActions = {
  'paging.change': 'a paging setting was changed',
  'paging-provider.change': 'an owner set up or changed a paging provider',
  'paging-provider.remove': 'an owner removed a paging provider',
} as const;

declare module '../../../chat/service/audit-actions.js' {
  interface AuditActions {
    contactMethods: keyof typeof pagingActions;
  }
}
