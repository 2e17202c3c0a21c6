import type { UrgentMessages } from './urgent/urgent-messages.js';
import type { Rewind } from '../model/rewind.js';
import type { SecondFactors } from './auth/second-factor/second-factors.js';
import type { Sessions } from './auth/sessions/sessions.js';
import type { Blocks } from './blocking/blocks.js';
import type { Conversations } from './conversations/conversations.js';
import type { Delivery } from './delivery/delivery.js';
import type { Groups } from './groups/groups.js';
import type { KeywordStore } from './keywords/keyword-store.js';
import type { MessageChanges } from './messages/message-changes.js';
import type { Messages } from './messages/messages.js';
import type { Packer } from './packs/packer.js';
import type { PreferenceStore } from './people/preference-store.js';
import type { Profiles } from './people/profiles.js';
import type { LiveSignals } from './presence/live-signals.js';
import type { RowMerger } from './row-merging/row-merger.js';
import type { SettingsStore } from './service/service-settings.js';
import type { Threads } from './threads/threads.js';
import type { ReadReceiptStore } from './unread/read-receipt-store.js';
import type { ExecuteForwarded } from './writer/forwarding/remote-writer.js';

/**
 * What clients can do with the core, without transport and encoding. Every method throws `ChatError` for a refusal and
 * `StoreError` when the store fails.
 */
export interface CoreChat {
  readonly profiles: Profiles;
  readonly settings: Pick<SettingsStore, 'current' | 'get' | 'update'>;
  readonly sessions: Sessions;
  readonly secondFactors: SecondFactors;
  readonly conversations: Conversations;
  readonly groups: Groups;
  readonly messages: Messages;
  readonly changes: MessageChanges;
  readonly threads: Threads;
  /** Packs old messages now. A started node does this by itself. */
  readonly packer: Pick<Packer, 'survey' | 'follow'>;
  /** Merges read positions and change logs now. A started node does this by itself. */
  readonly rowMerger: Pick<RowMerger, 'round'>;
  /** Copies the files and packs that this node is known to lack, without waiting for the next attempt. */
  repairCopies(): void;
  readonly executeForwarded: ExecuteForwarded;
  readonly readers: Pick<ReadReceiptStore, 'list'>;
  readonly blocks: Blocks;
  readonly keywords: Pick<KeywordStore, 'list' | 'update'>;
  readonly preferences: Pick<PreferenceStore, 'get' | 'setLayout'>;
  readonly urgent: UrgentMessages;
  readonly delivery: Delivery;
  readonly live: LiveSignals;
  /** The restore or recovery that has filled the store, if any. Throws STORE_UNAVAILABLE. */
  rewind(): Rewind | undefined;
  /** Follows the store's change feed and resumes unfinished tasks. */
  start(): Promise<void>;
  /** Ends subscriptions with SHUTTING_DOWN and waits for running work. Idempotent. */
  close(): Promise<void>;
}
