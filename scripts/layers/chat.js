/** @type {import('../import-rules.js').Layers} */
export const layers = {
  'src/chat': [
    // Foundations. The keys and records of features are here too, so that any folder can read them in its own snapshot.
    ['errors', 'store-keys'],
    ['context'],
    ['concurrency', 'records'],
    ['paging', 'store-access'],

    // The core. First: stored messages, who people are, and what they may see.
    ['attachments', 'message-log', 'tasks'],
    ['people'],
    ['keywords', 'membership', 'service'],
    ['auth'],
    // Writing: `commits` turns operations into checks and writes; `writer` queues, forwards and commits them.
    ['commits'],
    ['writer'],
    // What one person sees of conversations, and does in them.
    ['blocking'],
    ['message-views'],
    ['threads'],
    ['unread'],
    ['conversations'],
    ['delivery', 'groups'],
    ['presence', 'urgent'],
    ['messages'],

    // Features. The core calls them only through `CoreHooks` in create-chat.ts.
    [
      'admin',
      'calls',
      'drafts',
      'files',
      'folders',
      'link-previews',
      'notifications',
      'saved-messages',
      'scheduled-messages',
      'search',
      'teams',
    ],
    ['emoji', 'notices', 'reminders', 'secret-rotation', 'stickers'],
    ['drills'],
    ['account-export', 'activity', 'bots', 'imports', 'moderation', 'packs', 'retention', 'single-sign-on'],
    // Creating an account needs invitations, and deleting one clears the data of other features.
    ['accounts', 'blob-replication', 'escalation', 'policy-reach', 'row-merging'],

    ['.'],
  ],
  'src/chat/auth': [['passwords', 'secrets'], ['second-factor'], ['sessions'], ['.']],
  'src/chat/bots': [
    ['accounts'],
    ['incoming-webhooks', 'interactions'],
    ['outgoing-hooks'],
    ['event-queue'],
    ['.'],
  ],
  'src/chat/commits': [['messages'], ['direct', 'threads'], ['groups']],
  'src/chat/notifications': [['content', 'quiet-hours'], ['email', 'push'], ['.']],
  'src/chat/single-sign-on': [['identities'], ['break-glass', 'ldap', 'oidc'], ['.']],
  'src/chat/writer': [['forwarding'], ['.']],
};
