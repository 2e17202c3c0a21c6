export const teamActions = {
  'team.create': 'a team was created',
  'team.add': 'people were added to a team',
  'team.remove': 'people were removed from a team',
  'team.delete': 'a team was deleted',
} as const;

declare module '../../../chat/service/audit-actions.js' {
  interface AuditActions {
    teams: keyof typeof teamActions;
  }
}
