export type HelpTopic = {
  /** For `holdfast help NAME`. No command may have this name. */
  readonly name: string;
  readonly summary: string;
  readonly commands: readonly string[];
};

/** The commands that `holdfast --help` shows. Each is also in a topic. */
export const everydayCommands: readonly string[] = ['login', 'chat', 'send', 'read', 'search', 'channel'];

/** Every top-level command is in exactly one topic. The command reference in the manual has the same sections. */
export const helpTopics: readonly HelpTopic[] = [
  {
    name: 'messages',
    summary: 'live updates, editing, threads, polls, files and scheduling',
    commands: [
      ...['chat', 'send', 'read', 'watch', 'search', 'thread'],
      ...['edit', 'delete', 'react', 'pin', 'forward', 'readers', 'poll', 'emoji'],
      ...['files', 'download', 'transcript'],
      ...['schedule', 'scheduled', 'reschedule', 'unschedule', 'outbox'],
    ],
  },
  {
    name: 'inbox',
    summary: 'conversations, folders, saved messages, drafts and reminders',
    commands: [
      ...['conversations', 'activity', 'mark-read', 'mark-unread', 'pin-conversation', 'archive', 'folder'],
      ...['save', 'saved', 'draft', 'drafts', 'remind', 'reminders'],
    ],
  },
  {
    name: 'channels',
    summary: 'channels, teams, bots, webhooks, integrations and monitors',
    commands: ['channel', 'team', 'bot', 'press', 'ephemeral', 'integration', 'heartbeat', 'maintenance'],
  },
  {
    name: 'notifications',
    summary: 'muting, quiet hours, urgent messages, on-call and incidents',
    commands: [
      'mute',
      'unmute',
      'quiet',
      'keywords',
      'urgent',
      'ack',
      'escalation',
      'oncall',
      'incident',
      'contact',
      'drill',
      'notices',
    ],
  },
  {
    name: 'accounts',
    summary: 'your account, devices and encryption, blocking and reporting',
    commands: [
      'login',
      'logout',
      'whoami',
      'account',
      'devices',
      'encryption',
      'block',
      'unblock',
      'blocked',
      'report',
    ],
  },
  {
    name: 'workspace',
    summary: 'admin commands, backups, import and export',
    commands: ['admin', 'backup', 'restore', 'export', 'import'],
  },
  {
    name: 'servers',
    summary: 'run, check and repair a server or cluster',
    commands: [
      ...['serve', 'status', 'doctor', 'support-bundle', 'upgrade'],
      ...['init', 'join', 'node', 'certs', 'recover', 'cluster'],
    ],
  },
  {
    name: 'scripting',
    summary: 'global options, exit statuses and tab completion',
    commands: ['completion'],
  },
];
