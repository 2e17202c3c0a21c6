import type { DescMethod } from '@bufbuild/protobuf';

/** An overloaded node refuses calls in this order, and never those that are `exempt`. */
export type Priority = 'signal' | 'subscription' | 'background' | 'ordinary' | 'send' | 'exempt';

export type RequestClass = {
  readonly priority: Priority;
  /** The work is small and waits for no helper service, so its duration shows the load. */
  readonly timed: boolean;
};

/** Nodes, health checks, operators, logins and voice calls. The last two have limits of their own. */
const exemptServices: ReadonlySet<string> = new Set([
  'NodeService',
  'JoinService',
  'ClusterService',
  'AdminService',
  'AuthorityService',
  'BackupService',
  'CertificateService',
  'ImportService',
  'JoinTokenService',
  'SecretService',
  'SessionService',
  'SignInService',
  'CallService',
]);

const classes: Readonly<Record<string, RequestClass>> = {
  SignalTyping: { priority: 'signal', timed: true },
  SignalPresence: { priority: 'signal', timed: false },
  GetPresence: { priority: 'signal', timed: false },
  Subscribe: { priority: 'subscription', timed: false },
  MarkRead: { priority: 'background', timed: true },
  MarkThreadRead: { priority: 'background', timed: true },
  SaveDraft: { priority: 'background', timed: true },
  GetLinkPreview: { priority: 'background', timed: false },
  ListConversations: { priority: 'ordinary', timed: true },
  GetConversation: { priority: 'ordinary', timed: true },
  ListMessages: { priority: 'ordinary', timed: true },
  ListAnswers: { priority: 'ordinary', timed: true },
  ListChanges: { priority: 'ordinary', timed: true },
  GetMessages: { priority: 'ordinary', timed: true },
  GetProfiles: { priority: 'ordinary', timed: true },
  EditMessage: { priority: 'ordinary', timed: true },
  React: { priority: 'ordinary', timed: true },
  Vote: { priority: 'ordinary', timed: true },
  SendMessage: { priority: 'send', timed: true },
  AcknowledgeMessage: { priority: 'send', timed: false },
  CancelUrgent: { priority: 'send', timed: false },
  // The block scheduler already makes the contents of files give way.
  Download: { priority: 'exempt', timed: false },
};

export function classOf({ parent, name }: DescMethod): RequestClass {
  if (exemptServices.has(parent.name)) return { priority: 'exempt', timed: false };
  return classes[name] ?? { priority: 'ordinary', timed: false };
}
