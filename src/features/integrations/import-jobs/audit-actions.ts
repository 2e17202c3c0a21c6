export const importJobActions = {
  'import.upload': 'an owner began to upload an export from another chat app',
  'import.start': 'the import of an uploaded export was started or resumed',
  'import.finish': 'the import of an uploaded export finished',
  'import.fail': 'the import of an uploaded export failed',
  'import.cancel': 'the upload or import of an export was canceled',
} as const;

declare module '../../../chat/service/audit-actions.js' {
  interface AuditActions {
    importJobs: keyof typeof importJobActions;
  }
}
