export const importActions = {
  'import.run': 'an import from another chat app began',
  'import.person': 'an import assigned a person to an existing account',
} as const;

declare module '../../../chat/service/audit-actions.js' {
  interface AuditActions {
    imports: keyof typeof importActions;
  }
}
