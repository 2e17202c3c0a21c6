export const scimActions = {
  'scim.token': 'a SCIM token was created',
  'scim.token-revoke': 'the SCIM token was revoked',
  'scim.adopt': 'the identity provider took over an existing account through SCIM',
  'scim.match': 'an owner chose the account for a person that SCIM provisions',
} as const;

declare module '../../../chat/service/audit-actions.js' {
  interface AuditActions {
    scim: keyof typeof scimActions;
  }
}
