import type { Route } from '../rpc/route.js';
import { accountRoutes } from './account/routes.js';
import { activityRoutes } from './activity/routes.js';
import { adminRoutes } from './admin/routes.js';
import { authorityRoutes } from './authority/routes.js';
import { backupRoutes } from './backup/routes.js';
import { botAdminRoutes } from './bot-admin/routes.js';
import { botRoutes } from './bot/routes.js';
import { listBreakGlass } from './break-glass/list-break-glass.js';
import { breakGlassRoutes } from './break-glass/routes.js';
import { setBreakGlass } from './break-glass/set-break-glass.js';
import { callRoutes } from './call/routes.js';
import { certificateRoutes } from './certificate/routes.js';
import { getStatus } from './cluster/get-status.js';
import { clusterRoutes } from './cluster/routes.js';
import { conversationRoutes } from './conversation/routes.js';
import { drillAdminRoutes } from './drill/admin-routes.js';
import { drillRoutes } from './drill/routes.js';
import { emojiRoutes } from './emoji/routes.js';
import { fileRoutes } from './file/routes.js';
import { folderRoutes } from './folder/routes.js';
import { importRoutes } from './import/routes.js';
import { mailRoutes } from './mail/routes.js';
import { messageRoutes } from './message/routes.js';
import { noticeRoutes } from './notice/routes.js';
import { peopleRoutes } from './people/routes.js';
import { personalRoutes } from './personal/routes.js';
import { preferenceRoutes } from './preference/routes.js';
import { previewRoutes } from './preview/routes.js';
import { pushRoutes } from './push/routes.js';
import { quietRoutes } from './quiet/routes.js';
import { interactionRoutes } from './interaction/routes.js';
import { reminderRoutes } from './reminder/routes.js';
import { scheduledRoutes } from './scheduled/routes.js';
import { secretRoutes } from './secret/routes.js';
import { securityRoutes } from './security/routes.js';
import { sessionRoutes } from './session/routes.js';
import { signInRoutes } from './sign-in/routes.js';
import { stickerRoutes } from './sticker/routes.js';
import { streamRoutes } from './stream/routes.js';
import { teamRoutes } from './team/routes.js';
import { threadRoutes } from './thread/routes.js';
import { urgentRoutes } from './urgent/routes.js';
import { joinTokenRoutes } from './join-token/routes.js';

/** The methods on the clients' ports. Each service has a folder that is named after its file in `proto/`. */
export const routes: readonly Route[] = [
  ...accountRoutes,
  ...activityRoutes,
  ...adminRoutes,
  ...botRoutes,
  ...breakGlassRoutes,
  ...callRoutes,
  ...clusterRoutes,
  ...conversationRoutes,
  ...drillRoutes,
  ...botAdminRoutes,
  ...fileRoutes,
  ...importRoutes,
  ...mailRoutes,
  ...messageRoutes,
  ...noticeRoutes,
  ...peopleRoutes,
  ...personalRoutes,
  ...previewRoutes,
  ...pushRoutes,
  ...quietRoutes,
  ...scheduledRoutes,
  ...stickerRoutes,
  ...reminderRoutes,
  ...interactionRoutes,
  ...emojiRoutes,
  ...preferenceRoutes,
  ...folderRoutes,
  ...securityRoutes,
  ...sessionRoutes,
  ...signInRoutes,
  ...streamRoutes,
  ...teamRoutes,
  ...threadRoutes,
  ...urgentRoutes,
];

/** What can be called through the socket in the data folder. */
export const operatorRoutes: readonly Route[] = [
  ...adminRoutes,
  ...importRoutes,
  ...joinTokenRoutes,
  ...authorityRoutes,
  ...backupRoutes,
  ...secretRoutes,
  listBreakGlass,
  setBreakGlass,
  ...certificateRoutes,
  ...drillAdminRoutes,
  ...botAdminRoutes,
  ...teamRoutes,
  getStatus,
];
