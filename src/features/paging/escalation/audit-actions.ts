export const sharedPolicyActions = {
  'shared-policy.create': 'a shared escalation policy was created',
  'shared-policy.edit': 'a shared escalation policy was edited',
  'shared-policy.delete': 'a shared escalation policy was deleted',
} as const;

declare module '../../../chat/service/audit-actions.js' {
  interface AuditActions {
    escalation: keyof typeof sharedPolicyActions;
  }
}
