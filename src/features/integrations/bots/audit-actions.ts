export const botActions = {
  'bot.create': 'a bot was created',
  'bot.share': 'a bot was made available to other channels',
  'bot.unshare': 'a bot was made unavailable to other channels',
  'bot.add': 'a bot was added to another channel',
  'bot.dismiss': 'a bot was removed from another channel',
  'bot.remove': 'a bot was removed',
  'bot.token': 'a bot token was created',
  'bot.rules': "an integration's rules or its fields for JSON were changed",
  'bot.token-revoke': 'a bot token was revoked',
  'bot.revoke-all': 'all bot tokens and outgoing webhooks that a person created were revoked',
  'bot.hook': 'an outgoing webhook was created',
  'bot.hook-resume': 'a stopped outgoing webhook was resumed',
  'bot.hook-delete': 'an outgoing webhook was deleted',
} as const;

declare module '../../../chat/service/audit-actions.js' {
  interface AuditActions {
    bots: keyof typeof botActions;
  }
}
