export const monitorActions = {
  'monitor.create': 'a heartbeat monitor was created',
  'monitor.edit': "a heartbeat monitor's name or times were changed",
  'monitor.pause': 'a heartbeat monitor was paused',
  'monitor.resume': 'a heartbeat monitor was resumed',
  'monitor.replace-url': "a heartbeat monitor's URL was replaced",
  'monitor.delete': 'a heartbeat monitor was deleted',
  'window.start': "a maintenance window for a channel's alerts was started or scheduled",
  'window.end': "a maintenance window for a channel's alerts was ended early or canceled",
} as const;

declare module '../../../chat/service/audit-actions.js' {
  interface AuditActions {
    monitors: keyof typeof monitorActions;
  }
}
