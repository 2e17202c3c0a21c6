export const maintenanceActions = {
  'maintenance.begin': "a node's maintenance began or was extended",
  'maintenance.end': "a node's maintenance was ended early",
} as const;

declare module '../../../chat/service/audit-actions.js' {
  interface AuditActions {
    maintenance: keyof typeof maintenanceActions;
  }
}
