export const encryptionActions = {
  'encryption.replace': 'someone replaced their encryption keys, after a reset or a stolen device',
} as const;

declare module '../../../chat/service/audit-actions.js' {
  interface AuditActions {
    encryptionKeys: keyof typeof encryptionActions;
  }
}
