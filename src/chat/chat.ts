import type { BotAdministration } from './bots/bot-administration.js';
import type { Drills } from './drills/create-drills.js';
import type { UrgentMessages } from './urgent/urgent-messages.js';
import type { AcknowledgeTokens } from './escalation/acknowledge-tokens.js';
import type { Reachability } from './escalation/reachability.js';
import type { Escalations } from './urgent/escalations.js';
import type { Rewind } from '../model/rewind.js';
import type { AccountFiles } from './account-export/account-file.js';
import type { Accounts } from './accounts/accounts.js';
import type { ActivityList } from './activity/activity-list.js';
import type { Administration } from './admin/administration.js';
import type { AuditLog } from './admin/audit-log.js';
import type { GroupAdministration } from './admin/group-administration.js';
import type { GroupList } from './admin/group-list.js';
import type { LastBackup } from './admin/last-backup.js';
import type { PasswordResets } from './admin/password-resets.js';
import type { ServiceInvitations } from './admin/service-invitations.js';
import type { SetupStore } from './admin/setup-store.js';
import type { SecondFactors } from './auth/second-factor/second-factors.js';
import type { Sessions } from './auth/sessions/sessions.js';
import type { Blocks } from './blocking/blocks.js';
import type { BotGuard } from './bots/accounts/bot-guard.js';
import type { BotReads } from './bots/accounts/bot-reads.js';
import type { Bots } from './bots/accounts/bots.js';
import type { BotEvents } from './bots/event-queue/bot-events.js';
import type { StormJob } from './bots/incoming-webhooks/storm-job.js';
import type { Webhooks } from './bots/incoming-webhooks/webhooks.js';
import type { ButtonPresses } from './bots/interactions/button-presses.js';
import type { EphemeralReplies } from './bots/interactions/ephemeral-replies.js';
import type { SlashCommands } from './bots/interactions/slash-commands.js';
import type { EscalationHooks } from './bots/outgoing-hooks/escalation-hooks.js';
import type { Calls } from './calls/calls.js';
import type { Conversations } from './conversations/conversations.js';
import type { Delivery } from './delivery/delivery.js';
import type { Drafts } from './drafts/drafts.js';
import type { EmojiStore } from './emoji/emoji-store.js';
import type { Files } from './files/files.js';
import type { Folders } from './folders/folder-store.js';
import type { EscalationPolicies } from './groups/escalation-policies.js';
import type { Groups } from './groups/groups.js';
import type { ImportStore } from './imports/import-store.js';
import type { KeywordStore } from './keywords/keyword-store.js';
import type { LinkPreviews } from './link-previews/link-previews.js';
import type { MessageChanges } from './messages/message-changes.js';
import type { Messages } from './messages/messages.js';
import type { Moderation } from './moderation/moderation.js';
import type { Reports } from './moderation/reports.js';
import type { ServiceReports } from './moderation/service-reports.js';
import type { Notices } from './notices/notices.js';
import type { Mail } from './notifications/email/mail.js';
import type { Push } from './notifications/push/push.js';
import type { Quiet } from './notifications/quiet-hours/quiet.js';
import type { Packer } from './packs/packer.js';
import type { PreferenceStore } from './people/preference-store.js';
import type { Profiles } from './people/profiles.js';
import type { PolicyPreviews } from './policy-reach/policy-previews.js';
import type { PolicyWatch } from './policy-reach/policy-watch.js';
import type { LiveSignals } from './presence/live-signals.js';
import type { ReminderJob } from './reminders/reminder-job.js';
import type { ReminderStore } from './reminders/reminder-store.js';
import type { LegalHolds } from './retention/legal-holds.js';
import type { RowMerger } from './row-merging/row-merger.js';
import type { SavedMessages } from './saved-messages/saved-messages.js';
import type { ScheduledJob } from './scheduled-messages/scheduled-job.js';
import type { ScheduledStore } from './scheduled-messages/scheduled-store.js';
import type { IndexResponse, IndexQuery } from './search/search-index.js';
import type { Search } from './search/search.js';
import type { SecretRotation } from './secret-rotation/secret-rotation.js';
import type { SettingsStore } from './service/service-settings.js';
import type { BreakGlass } from './single-sign-on/break-glass/break-glass.js';
import type { OutageMonitor } from './single-sign-on/break-glass/outage-monitor.js';
import type { GroupSync } from './single-sign-on/identities/group-sync.js';
import type { DirectoryLinking } from './single-sign-on/ldap/directory-linking.js';
import type { SignIns } from './single-sign-on/oidc/sign-ins.js';
import type { Stickers } from './stickers/stickers.js';
import type { TeamStore } from './teams/team-store.js';
import type { Threads } from './threads/threads.js';
import type { ReadReceiptStore } from './unread/read-receipt-store.js';
import type { ExecuteForwarded } from './writer/forwarding/remote-writer.js';
import type { JoinAuditLog } from './admin/join-audit-log.js';

/**
 * Everything that clients can do, without transport and encoding. Every method throws `ChatError` for a refusal and
 * `StoreError` when the store fails.
 */
export interface Chat {
  readonly accounts: Accounts;
  readonly setup: Pick<SetupStore, 'info' | 'get' | 'update'>;
  readonly accountFiles: AccountFiles;
  readonly profiles: Profiles;
  readonly administration: Administration;
  readonly settings: Pick<SettingsStore, 'current' | 'get' | 'update'>;
  readonly invitations: Pick<
    ServiceInvitations,
    'create' | 'list' | 'revoke' | 'look' | 'accept' | 'hasOwner' | 'offerOwnership'
  >;
  readonly resets: Pick<PasswordResets, 'create' | 'look' | 'use'>;
  readonly auditLog: Pick<AuditLog, 'list'>;
  readonly backups: Pick<LastBackup, 'get' | 'note'>;
  readonly joinAuditLog: Pick<JoinAuditLog, 'write' | 'writeRotation'>;
  readonly secretRotation: Pick<SecretRotation, 'writeAuditLog' | 'run'>;
  readonly holds: Pick<LegalHolds, 'list' | 'begin' | 'end' | 'setRetention'>;
  readonly allGroups: Pick<GroupList, 'list'>;
  readonly groupAdministration: Pick<GroupAdministration, 'setReadOnly' | 'assignOwner'>;
  readonly moderation: Pick<Moderation, 'erase'>;
  /** Takes in the history of other chats. */
  readonly imports: Pick<ImportStore, 'as'>;
  readonly sessions: Sessions;
  /** Roles and groups that people have through a provider or a directory. */
  readonly outsideGroups: Pick<GroupSync, 'refresh' | 'withdraw'>;
  readonly signIns: SignIns;
  readonly breakGlass: Pick<BreakGlass, 'hasProvider' | 'list' | 'set' | 'needsTest' | 'testPasskey'>;
  readonly drills: Drills;
  readonly outageMonitor: Pick<OutageMonitor, 'hasOutage' | 'round'>;
  readonly directory: Pick<DirectoryLinking, 'connect'>;
  readonly secondFactors: SecondFactors;
  readonly conversations: Conversations;
  readonly groups: Groups;
  readonly messages: Messages;
  readonly changes: MessageChanges;
  readonly threads: Threads;
  readonly files: Files;
  /** Packs old messages now. A started node does this by itself. */
  readonly packer: Pick<Packer, 'survey' | 'follow'>;
  /** Merges read positions and change logs now. A started node does this by itself. */
  readonly rowMerger: Pick<RowMerger, 'round'>;
  /** Copies the files and packs that this node is known to lack, without waiting for the next attempt. */
  repairCopies(): void;
  readonly executeForwarded: ExecuteForwarded;
  readonly search: Search;
  /** Asks only this node's search index, for another node. */
  readonly askIndex: (query: IndexQuery) => Promise<IndexResponse>;
  readonly readers: Pick<ReadReceiptStore, 'list'>;
  readonly blocks: Blocks;
  readonly reports: Reports;
  readonly drafts: Drafts;
  readonly saved: SavedMessages;
  readonly activity: Pick<ActivityList, 'list'>;
  readonly keywords: Pick<KeywordStore, 'list' | 'update'>;
  readonly teams: TeamStore;
  readonly escalationPolicies: EscalationPolicies;
  readonly policyPreviews: PolicyPreviews;
  /** Warns of escalation steps that reach nobody. A started node does this by itself. */
  readonly policyWatch: Pick<PolicyWatch, 'round'>;
  readonly stickers: Stickers;
  readonly preferences: Pick<PreferenceStore, 'get' | 'setLayout'>;
  readonly folders: Folders;
  readonly scheduled: Pick<ScheduledStore, 'schedule' | 'update' | 'cancel' | 'list'>;
  /** Sends the scheduled messages that are due. A started node does this by itself. */
  readonly scheduler: Pick<ScheduledJob, 'round'>;
  readonly reminders: Pick<ReminderStore, 'set' | 'list' | 'remove'>;
  /** Delivers the reminders that are due. A started node does this by itself. */
  readonly reminderJob: Pick<ReminderJob, 'round'>;
  readonly notices: Notices;
  readonly urgent: UrgentMessages;
  readonly reachability: Reachability;
  readonly acknowledgeTokens: AcknowledgeTokens;
  readonly escalations: Escalations;
  readonly emoji: Pick<EmojiStore, 'add' | 'list' | 'remove'>;
  readonly calls: Pick<Calls, 'settings' | 'signal'>;
  readonly linkPreviews: Pick<LinkPreviews, 'get'>;
  readonly push: Push;
  readonly mail: Mail;
  readonly quiet: Quiet;
  readonly bots: Bots;
  readonly botAdmin: BotAdministration;
  readonly botEvents: BotEvents;
  readonly presses: ButtonPresses;
  readonly ephemeral: EphemeralReplies;
  readonly commands: SlashCommands;
  readonly escalationHooks: EscalationHooks;
  readonly botGuard: Pick<BotGuard, 'count' | 'countPost' | 'requireNoLoop'>;
  readonly stormJob: Pick<StormJob, 'advance'>;
  readonly botReads: Pick<BotReads, 'note' | 'follow'>;
  readonly webhooks: Pick<Webhooks, 'post' | 'enqueue' | 'inspect' | 'edit' | 'delete'>;
  /** The reports for the service's administrators. */
  readonly serviceReports: Pick<ServiceReports, 'list' | 'count' | 'dismiss'>;
  readonly delivery: Delivery;
  readonly live: LiveSignals;
  /** The restore or recovery that has filled the store, if any. Throws STORE_UNAVAILABLE. */
  rewind(): Rewind | undefined;
  /** Follows the store's change feed and resumes unfinished tasks. */
  start(): Promise<void>;
  /** Ends subscriptions with SHUTTING_DOWN and waits for running work. Idempotent. */
  close(): Promise<void>;
}
