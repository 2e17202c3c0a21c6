export const emojiActions = {
  'emoji.remove': "someone removed another person's custom emoji",
} as const;

declare module '../../../chat/service/audit-actions.js' {
  interface AuditActions {
    emoji: keyof typeof emojiActions;
  }
}
