export const holdActions = {
  'hold.begin': 'a legal hold was placed',
  'hold.end': 'a legal hold was released',
} as const;

declare module '../../../chat/service/audit-actions.js' {
  interface AuditActions {
    retention: keyof typeof holdActions;
  }
}
