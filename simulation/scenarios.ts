import type { Scenario } from './stage/stage.js';
import { accountStories } from './stories/accounts.js';
import { adminStories } from './stories/admin.js';
import { botStories } from './stories/bots.js';
import { budgetStories } from './stories/budget.js';
import { channelStories } from './stories/channels.js';
import { credentialStories } from './stories/credentials.js';
import { eventQueueStory } from './stories/event-queue.js';
import { heartbeatStories } from './stories/heartbeats.js';
import { historyStories } from './stories/history.js';
import { identityStories } from './stories/identity-providers.js';
import { importStories } from './stories/imports.js';
import { incidentStories } from './stories/incidents.js';
import { messageStories } from './stories/messages.js';
import { notificationStories } from './stories/notifications.js';
import { onCallStories } from './stories/on-call.js';
import { outboxStories } from './stories/outbox.js';
import { pagingProviderStory } from './stories/paging-provider.js';
import { pagingStories } from './stories/paging.js';
import { standInStories } from './stories/stand-ins.js';
import { alerts } from './workloads/alerts.js';
import { counts } from './workloads/counts.js';
import { crowd } from './workloads/crowd.js';
import { members } from './workloads/members.js';
import { outboxes } from './workloads/outboxes.js';
import { signIns } from './workloads/sign-ins.js';
import { alertEvents } from './workloads/alert-events.js';
import { integrationStories } from './stories/integrations.js';

/** Each run of a story has one fault. */
export const stories: readonly Scenario[] = [
  ...accountStories,
  ...adminStories,
  ...botStories,
  ...budgetStories,
  ...channelStories,
  ...credentialStories,
  eventQueueStory,
  ...heartbeatStories,
  ...historyStories,
  ...identityStories,
  ...importStories,
  ...incidentStories,
  ...integrationStories,
  ...messageStories,
  ...notificationStories,
  ...onCallStories,
  ...outboxStories,
  pagingProviderStory,
  ...pagingStories,
  ...standInStories,
];

/** Each seed picks its own actions and faults. */
export const workloads: readonly Scenario[] = [
  alertEvents,
  alerts,
  counts,
  crowd,
  members,
  outboxes,
  signIns,
];
