export const accountExportActions = {
  'account.export': "an admin exported an account's data",
} as const;

declare module '../../../chat/service/audit-actions.js' {
  interface AuditActions {
    accountExport: keyof typeof accountExportActions;
  }
}
