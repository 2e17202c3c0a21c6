import type { Route } from '../rpc/route.js';
import { authorityRoutes } from './authority-routes.js';
import { backupRoutes } from './backup-routes.js';
import { certificateRoutes } from './certificate-routes.js';
import { clusterRoutes } from './cluster-routes.js';
import { conversationRoutes } from './conversation-routes.js';
import { accountExportRoutes } from './features/account-export/routes.js';
import { accountRoutes } from './features/accounts/routes.js';
import { activityRoutes } from './features/activity/routes.js';
import { adminAccountRoutes } from './features/admin/account-routes.js';
import { adminGroupRoutes } from './features/admin/group-routes.js';
import { adminInvitationRoutes } from './features/admin/invitation-routes.js';
import { adminSettingsRoutes } from './features/admin/settings-routes.js';
import { botAdminRoutes } from './features/bots/admin-routes.js';
import { botRoutes } from './features/bots/bot-routes.js';
import { interactionRoutes } from './features/bots/interaction-routes.js';
import { callRoutes } from './features/calls/routes.js';
import { draftRoutes } from './features/drafts/routes.js';
import { drillRoutes } from './features/drills/routes.js';
import { emojiRoutes } from './features/emoji/routes.js';
import { escalationRoutes } from './features/escalation/routes.js';
import { fileRoutes } from './features/files/routes.js';
import { folderRoutes } from './features/folders/routes.js';
import { importRoutes } from './features/imports/routes.js';
import { linkPreviewRoutes } from './features/link-previews/routes.js';
import { moderationRoutes } from './features/moderation/routes.js';
import { noticeRoutes } from './features/notices/routes.js';
import { mailRoutes } from './features/notifications/mail-routes.js';
import { pushRoutes } from './features/notifications/push-routes.js';
import { quietHoursRoutes } from './features/notifications/quiet-hours-routes.js';
import { policyReachRoutes } from './features/policy-reach/routes.js';
import { reminderRoutes } from './features/reminders/routes.js';
import { retentionRoutes } from './features/retention/routes.js';
import { savedMessageRoutes } from './features/saved-messages/routes.js';
import { scheduledMessageRoutes } from './features/scheduled-messages/routes.js';
import { searchRoutes } from './features/search/routes.js';
import { secretRotationRoutes } from './features/secret-rotation/routes.js';
import { breakGlassRoutes } from './features/single-sign-on/break-glass-routes.js';
import { signInRoutes } from './features/single-sign-on/sign-in-routes.js';
import { stickerRoutes } from './features/stickers/routes.js';
import { teamRoutes } from './features/teams/routes.js';
import { groupRoutes } from './group-routes.js';
import { joinTokenRoutes } from './join-token-routes.js';
import { keywordRoutes } from './keyword-routes.js';
import { messageChangeRoutes } from './message-change-routes.js';
import { messageRoutes } from './message-routes.js';
import { coreNodeRoutes } from './node-routes.js';
import { peopleRoutes } from './people-routes.js';
import { personalRoutes } from './personal-routes.js';
import { preferenceRoutes } from './preference-routes.js';
import { securityRoutes } from './security-routes.js';
import { sessionRoutes } from './session-routes.js';
import { streamRoutes } from './stream-routes.js';
import { threadRoutes } from './thread-routes.js';
import { urgentRoutes } from './urgent-routes.js';

const coreRoutes: readonly Route[] = [
  ...authorityRoutes,
  ...backupRoutes,
  ...certificateRoutes,
  ...clusterRoutes,
  ...conversationRoutes,
  ...groupRoutes,
  ...joinTokenRoutes,
  ...keywordRoutes,
  ...messageChangeRoutes,
  ...messageRoutes,
  ...coreNodeRoutes,
  ...peopleRoutes,
  ...personalRoutes,
  ...preferenceRoutes,
  ...securityRoutes,
  ...sessionRoutes,
  ...streamRoutes,
  ...threadRoutes,
  ...urgentRoutes,
];

const featureRoutes: readonly Route[] = [
  ...accountExportRoutes,
  ...accountRoutes,
  ...activityRoutes,
  ...adminAccountRoutes,
  ...adminGroupRoutes,
  ...adminInvitationRoutes,
  ...adminSettingsRoutes,
  ...botAdminRoutes,
  ...botRoutes,
  ...interactionRoutes,
  ...callRoutes,
  ...draftRoutes,
  ...drillRoutes,
  ...emojiRoutes,
  ...escalationRoutes,
  ...fileRoutes,
  ...folderRoutes,
  ...importRoutes,
  ...linkPreviewRoutes,
  ...moderationRoutes,
  ...noticeRoutes,
  ...mailRoutes,
  ...pushRoutes,
  ...quietHoursRoutes,
  ...policyReachRoutes,
  ...reminderRoutes,
  ...retentionRoutes,
  ...savedMessageRoutes,
  ...scheduledMessageRoutes,
  ...searchRoutes,
  ...secretRotationRoutes,
  ...breakGlassRoutes,
  ...signInRoutes,
  ...stickerRoutes,
  ...teamRoutes,
];

/** Without `joinRoutes`, which only the peer port of a managed node serves. */
const allRoutes = [...coreRoutes, ...featureRoutes];

/** The routes on the clients' ports. */
export const routes: readonly Route[] = allRoutes.filter(
  ({ policy }) => policy.credential !== 'operator' && policy.credential !== 'node',
);

/** The routes on the socket in the data folder. */
export const operatorRoutes: readonly Route[] = allRoutes.filter(({ policy }) => policy.operator);

/** The requests that the nodes of a cluster send each other. */
export const nodeRoutes: readonly Route[] = allRoutes.filter(({ policy }) => policy.credential === 'node');
