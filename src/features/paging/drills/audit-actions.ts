export const drillActions = {
  'drill.start': 'an admin sent a drill',
  'drill.schedule': 'the drill schedule was changed',
} as const;

declare module '../../../chat/service/audit-actions.js' {
  interface AuditActions {
    drills: keyof typeof drillActions;
  }
}
